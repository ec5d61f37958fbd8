package io.github.dqlite4j.spring.boot.autoconfigure.health;

import java.util.Comparator;
import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.health.actuate.endpoint.AdditionalHealthEndpointPath;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroup;
import org.springframework.boot.health.actuate.endpoint.HttpCodeStatusMapper;
import org.springframework.boot.health.actuate.endpoint.StatusAggregator;
import org.springframework.boot.health.contributor.Status;

/**
 * The health group that operators alert on. It has the worst status of dqlite's
 * indicators, also a warning that the probes ignore, and HTTP 200 only if all are UP.
 *
 * @param overall the primary group, which decides who sees details
 */
record AlarmsGroup(HealthEndpointGroup overall) implements HealthEndpointGroup {

	static final String NAME = "alarms";

	private static final List<String> WORST_FIRST = List.of("DOWN", "OUT_OF_SERVICE", "BLOCKED", "WARNING", "UP");

	@Override
	public boolean isMember(String name) {
		return name.startsWith("dqlite");
	}

	@Override
	public StatusAggregator getStatusAggregator() {
		return (statuses) -> statuses.stream()
			.filter((status) -> WORST_FIRST.contains(status.getCode()))
			.min(Comparator.comparing((status) -> WORST_FIRST.indexOf(status.getCode())))
			.orElse(Status.UNKNOWN);
	}

	@Override
	public HttpCodeStatusMapper getHttpCodeStatusMapper() {
		return (status) -> Status.UP.equals(status) ? 200 : 503;
	}

	@Override
	public boolean showComponents(SecurityContext context) {
		return this.overall.showComponents(context);
	}

	@Override
	public boolean showDetails(SecurityContext context) {
		return this.overall.showDetails(context);
	}

	@Override
	public @Nullable AdditionalHealthEndpointPath getAdditionalPath() {
		return null;
	}

}
