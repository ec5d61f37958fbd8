package io.github.dqlite4j.spring.boot.autoconfigure.health;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import io.github.dqlite4j.spring.internal.health.CommitCheck;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.web.AdditionalPathsMapper;
import org.springframework.boot.actuate.endpoint.web.WebServerNamespace;
import org.springframework.boot.health.actuate.endpoint.AdditionalHealthEndpointPath;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroup;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroups;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroupsPostProcessor;
import org.springframework.boot.health.actuate.endpoint.HttpCodeStatusMapper;
import org.springframework.boot.health.actuate.endpoint.StatusAggregator;
import org.springframework.boot.health.contributor.Status;

/**
 * Makes the overall status of the application {@link CommitCheck#BLOCKED} instead of UP.
 * Boot ignores a status that its order does not list. An order that lists it would be
 * inherited by the groups, and so by the probes, which must stay UP during a migration.
 * Also adds the {@link AlarmsGroup}, unless the application has a group or an indicator
 * of that name.
 */
final class OverallStatusPostProcessor implements HealthEndpointGroupsPostProcessor {

	private final BeanFactory beans;

	OverallStatusPostProcessor(BeanFactory beans) {
		this.beans = beans;
	}

	@Override
	public HealthEndpointGroups postProcessHealthEndpointGroups(HealthEndpointGroups groups) {
		boolean isTaken = groups.getNames().contains(AlarmsGroup.NAME)
				|| Stream.of("HealthIndicator", "HealthContributor")
					.anyMatch((suffix) -> this.beans.containsBean(AlarmsGroup.NAME + suffix));
		return new Groups(groups, new Overall(groups.getPrimary()),
				isTaken ? Map.of() : Map.of(AlarmsGroup.NAME, new AlarmsGroup(groups.getPrimary())));
	}

	private record Groups(HealthEndpointGroups original, HealthEndpointGroup overall,
			Map<String, HealthEndpointGroup> added) implements HealthEndpointGroups, AdditionalPathsMapper {

		@Override
		public HealthEndpointGroup getPrimary() {
			return this.overall;
		}

		@Override
		public Set<String> getNames() {
			Set<String> names = new LinkedHashSet<>(this.original.getNames());
			names.addAll(this.added.keySet());
			return names;
		}

		@Override
		public @Nullable HealthEndpointGroup get(String name) {
			return this.added.getOrDefault(name, this.original.get(name));
		}

		@Override
		public @Nullable List<String> getAdditionalPaths(EndpointId endpoint, WebServerNamespace namespace) {
			return (this.original instanceof AdditionalPathsMapper mapper)
					? mapper.getAdditionalPaths(endpoint, namespace) : null;
		}

	}

	private record Overall(HealthEndpointGroup original) implements HealthEndpointGroup {

		@Override
		public StatusAggregator getStatusAggregator() {
			return this::aggregate;
		}

		private Status aggregate(Set<Status> statuses) {
			StatusAggregator aggregator = this.original.getStatusAggregator();
			Status status = aggregator.getAggregateStatus(statuses);
			boolean ignored = statuses.contains(CommitCheck.BLOCKED)
					&& !CommitCheck.BLOCKED.equals(aggregator.getAggregateStatus(CommitCheck.BLOCKED));
			return (ignored && (Status.UP.equals(status) || Status.UNKNOWN.equals(status))) ? CommitCheck.BLOCKED
					: status;
		}

		@Override
		public boolean isMember(String name) {
			return this.original.isMember(name);
		}

		@Override
		public boolean showComponents(SecurityContext context) {
			return this.original.showComponents(context);
		}

		@Override
		public boolean showDetails(SecurityContext context) {
			return this.original.showDetails(context);
		}

		@Override
		public HttpCodeStatusMapper getHttpCodeStatusMapper() {
			return this.original.getHttpCodeStatusMapper();
		}

		@Override
		public @Nullable AdditionalHealthEndpointPath getAdditionalPath() {
			return this.original.getAdditionalPath();
		}

	}

}
