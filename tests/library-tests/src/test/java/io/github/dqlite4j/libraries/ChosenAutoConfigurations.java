package io.github.dqlite4j.libraries;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.context.EnvironmentAware;
import org.springframework.core.env.Environment;

/**
 * Disables the auto-configurations of libraries that a test does not use.
 */
class ChosenAutoConfigurations implements AutoConfigurationImportFilter, EnvironmentAware {

	static final String PROPERTY = "libraries";

	private static final String BOOT = "org.springframework.boot.";

	/**
	 * Boot also asks about the classes that an auto-configuration imports or extends.
	 */
	private static final Set<String> ALL = Set
		.copyOf(ImportCandidates.load(AutoConfiguration.class, null).getCandidates());

	private List<String> packages = List.of();

	@Override
	public void setEnvironment(Environment environment) {
		this.packages = Stream
			.concat(Stream.of("io.github.dqlite4j", "autoconfigure", "jdbc", "sql", "transaction"),
					Stream.of(environment.getRequiredProperty(PROPERTY, String[].class)))
			.flatMap((name) -> Stream.of(name + ".", BOOT + name + "."))
			.toList();
	}

	@Override
	public boolean[] match(@Nullable String[] names, AutoConfigurationMetadata metadata) {
		boolean[] matches = new boolean[names.length];
		for (int index = 0; index < names.length; index++) {
			String name = names[index];
			matches[index] = name != null && (!ALL.contains(name) || this.packages.stream().anyMatch(name::startsWith));
		}
		return matches;
	}

}
