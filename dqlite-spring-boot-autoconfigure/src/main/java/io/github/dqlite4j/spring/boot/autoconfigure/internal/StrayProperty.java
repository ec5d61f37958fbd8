package io.github.dqlite4j.spring.boot.autoconfigure.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.github.dqlite4j.client.internal.RemovedSetting;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.core.env.CompositePropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * A variable or property that looks like one of the starter's, but is not bound. Boot
 * only reports those that are below the prefix, and none in environment variables or
 * system properties.
 *
 * @param source where it is set
 * @param name its name there
 * @param value its value, with placeholders resolved and without spaces around it
 * @param meant the property that it probably stands for, or {@code null}
 * @param belowPrefix whether its name begins with the starter's prefix; if not, it may
 * also be the application's own
 */
public record StrayProperty(PropertySource<?> source, String name, String value, @Nullable String meant,
		boolean belowPrefix) {

	/**
	 * The prefix in any spelling, also without "datasource".
	 */
	private static final Pattern PREFIX = Pattern.compile("(?i)spring[._-]?(data[._-]?(source)?[._-]?)?dqlite(?!4j)");

	private static final Pattern INDEX = Pattern.compile("([0-9]{1,9})[_\\]]?$");

	/**
	 * Find the stray properties.
	 * @param environment the environment
	 * @param names the starter's properties
	 * @return the stray ones
	 */
	public static List<StrayProperty> findAll(ConfigurableEnvironment environment, PropertyNames names) {
		List<StrayProperty> found = new ArrayList<>();
		for (EnumerablePropertySource<?> source : enumerable(environment.getPropertySources())) {
			for (String name : source.getPropertyNames()) {
				Matcher prefix = PREFIX.matcher(name);
				boolean hasPrefix = prefix.lookingAt();
				if (hasPrefix ? isBound(source, name, names) : !isJoinElsewhere(name, source)) {
					continue;
				}
				String meant = names.nearest(hasPrefix ? name.substring(prefix.end()) : "join").orElse(null);
				boolean belowPrefix = hasPrefix && prefix.group(2) != null;
				if (belowPrefix || meant != null) {
					String value = environment.resolvePlaceholders(Objects.toString(source.getProperty(name), ""));
					found.add(new StrayProperty(source, name, value.strip(), meant, belowPrefix));
				}
			}
		}
		return found;
	}

	private static List<EnumerablePropertySource<?>> enumerable(Iterable<PropertySource<?>> sources) {
		List<EnumerablePropertySource<?>> found = new ArrayList<>();
		for (PropertySource<?> source : sources) {
			if (source instanceof CompositePropertySource composite) {
				found.addAll(enumerable(composite.getPropertySources()));
			}
			else if (source instanceof EnumerablePropertySource<?> enumerable) {
				found.add(enumerable);
			}
		}
		return found;
	}

	/**
	 * Ask Boot, which knows the spellings that it accepts, whether it finds one of the
	 * properties in a source that has only this name.
	 */
	private static boolean isBound(PropertySource<?> source, String name, PropertyNames names) {
		Map<String, Object> content = Map.of(name, "");
		ConfigurationPropertySource alone = ConfigurationPropertySource
			.from((source instanceof SystemEnvironmentPropertySource)
					? new SystemEnvironmentPropertySource(source.getName(), content)
					: new MapPropertySource(source.getName(), content));
		List<String> candidates = new ArrayList<>(names.all());
		for (RemovedSetting removed : RemovedSetting.values()) {
			candidates.add(names.prefix() + "." + removed.property());
		}
		Matcher index = INDEX.matcher(name);
		if (index.find()) {
			names.lists().forEach((list) -> candidates.add(list + "[" + Integer.parseInt(index.group(1)) + "]"));
		}
		return alone != null && candidates.stream()
			.anyMatch((candidate) -> alone.getConfigurationProperty(ConfigurationPropertyName.of(candidate)) != null);
	}

	/**
	 * Return whether a name without the prefix stands for the nodes to join. A name that
	 * speaks of neither dqlite nor the data source counts only if it says nothing else
	 * and its value has a port.
	 */
	private static boolean isJoinElsewhere(String name, PropertySource<?> source) {
		if (!PropertyNames.isJoin(name)) {
			return false;
		}
		String letters = PropertyNames.letters(name);
		boolean ofDqlite = PropertyNames.words(name.replace("dqlite4j", ""))
			.stream()
			.anyMatch((word) -> word.startsWith("dqlite") || PropertyNames.editDistance(word, "dqlite") <= 1);
		String value = String.valueOf(source.getProperty(name)).strip();
		if (ofDqlite || letters.startsWith("springdatasource")) {
			return !value.matches("(?i)true|false");
		}
		return letters.matches("(spring)?(datasource)?(nodes?)?joins?") && value.matches(".*:[0-9]+.*");
	}

	/**
	 * Describe the property without its value, which may be a secret.
	 * @return the beginning of a sentence
	 */
	public String describe() {
		if (this.source instanceof SystemEnvironmentPropertySource) {
			return "The environment variable " + this.name;
		}
		return this.source.getName().equals(StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME)
				? "The system property " + this.name : "The property " + this.name + " in " + this.source.getName();
	}

	/**
	 * Spell the name of a property as it is written in the place of this one.
	 * @param property the name in canonical form
	 * @return the name of a variable with the property in parentheses, or the property
	 */
	public String spell(String property) {
		return (this.source instanceof SystemEnvironmentPropertySource)
				? property.replaceAll("[.-]", "_").toUpperCase(Locale.ROOT) + " (" + property + ")" : property;
	}

	@Override
	public String toString() {
		return describe();
	}

}
