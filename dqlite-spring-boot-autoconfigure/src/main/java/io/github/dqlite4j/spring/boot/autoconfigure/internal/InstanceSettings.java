package io.github.dqlite4j.spring.boot.autoconfigure.internal;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.client.internal.SettingText;
import io.github.dqlite4j.spring.internal.node.LocalNode;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * What the settings tell about the instances of an application. Post-processors need that
 * before the bean of the properties exists. It is no condition, because an application
 * that is compiled ahead of time may get its {@code join} afterwards.
 *
 * @param hasNode whether the application has an embedded node
 * @param joins whether that node has {@code join}
 * @param hasVersions whether versions are enabled
 * @param perInstance the names of what each instance is meant to have for itself
 */
public record InstanceSettings(boolean hasNode, boolean joins, boolean hasVersions, List<String> perInstance) {

	private static final String PREFIX = "spring.datasource.dqlite.";

	private static final String PER_INSTANCE = PREFIX + "per-instance";

	/**
	 * Read the settings, without creating a bean.
	 */
	public static InstanceSettings of(Environment environment, ListableBeanFactory beans) {
		Binder binder = Binder.get(environment);
		boolean hasNode = beans.getBeanNamesForType(LocalNode.class, true, false).length > 0;
		return new InstanceSettings(hasNode, hasNode && !entries(binder, PREFIX + "node.join").isEmpty(),
				binder.bind(PREFIX + "versions.enabled", Boolean.class).orElseGet(() -> false),
				entries(binder, PER_INSTANCE));
	}

	private static List<String> entries(Binder binder, String name) {
		return SettingText.entries(binder.bind(name, Bindable.listOf(String.class)).orElseGet(List::of));
	}

	/**
	 * Return whether other instances may use the database, provided that it is dqlite.
	 */
	public boolean mayBeSeveral() {
		return this.joins || !this.hasNode;
	}

	/**
	 * Return the line that sets {@code per-instance} to its names and some more.
	 */
	public String lineThatMarks(List<String> names) {
		return Stream.concat(this.perInstance.stream(), names.stream())
			.distinct()
			.collect(Collectors.joining(",", PER_INSTANCE + "=", ""));
	}

}
