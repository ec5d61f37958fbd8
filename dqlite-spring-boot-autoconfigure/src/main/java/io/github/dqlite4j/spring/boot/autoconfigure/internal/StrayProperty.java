package io.github.dqlite4j.spring.boot.autoconfigure.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.github.dqlite4j.client.internal.RemovedSetting;
import io.github.dqlite4j.client.internal.SettingNames;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.env.PropertySourceInfo;
import org.springframework.core.env.CompositePropertySource;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.util.StringUtils;

/**
 * A variable or property that is meant for the starter, but that neither Boot binds nor a
 * placeholder uses. A name is meant for the starter if it is below the prefix, or if it
 * is {@linkplain PropertyNames#misplaced(String) a property with a wrong prefix} and the
 * right one is not set.
 *
 * @param source where it is set
 * @param name its name there
 * @param meant the name that it probably stands for, as it is written there, or
 * {@code null}
 */
public record StrayProperty(PropertySource<?> source, String name, @Nullable String meant) {

	private static final String SECRET_VARIABLE = "DQLITE_SECRET";

	/**
	 * The prefix in any spelling, as a whole: "dqlite2" is the application's own.
	 */
	private static final Pattern PREFIX = Pattern.compile("(?i)spring[._-]?data[._-]?source[._-]?dqlite(?![a-z0-9-])");

	private static final Pattern INDEX = Pattern.compile("[_\\[.]([0-9]{1,9})[_\\]]?$");

	private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^${}:]+)");

	/**
	 * Find the stray properties.
	 * @param sources what Boot binds from
	 * @param names the starter's properties
	 * @return the stray ones
	 */
	public static List<StrayProperty> findAll(Iterable<ConfigurationPropertySource> sources, PropertyNames names) {
		List<EnumerablePropertySource<?>> listed = new ArrayList<>();
		sources.forEach((source) -> addEnumerable(source.getUnderlyingSource(), listed));
		List<StrayProperty> found = new ArrayList<>();
		for (EnumerablePropertySource<?> source : listed) {
			for (String name : source.getPropertyNames()) {
				if (StringUtils.startsWithIgnoreCase(name, ownPrefix(source))) {
					find(source, name, sources, names).ifPresent(found::add);
				}
			}
		}
		found.removeIf((stray) -> placeholders(listed).anyMatch((key) -> answers(stray.source, stray.name, key)));
		return found;
	}

	private static void addEnumerable(@Nullable Object source, List<EnumerablePropertySource<?>> listed) {
		if (source instanceof CompositePropertySource composite) {
			composite.getPropertySources().forEach((part) -> addEnumerable(part, listed));
		}
		else if (source instanceof EnumerablePropertySource<?> enumerable) {
			listed.add(enumerable);
		}
	}

	private static Optional<StrayProperty> find(PropertySource<?> source, String name,
			Iterable<ConfigurationPropertySource> sources, PropertyNames names) {
		String key = name.substring(ownPrefix(source).length());
		Matcher prefix = PREFIX.matcher(key);
		if (prefix.lookingAt()) {
			String meant = names.nearest(key.substring(prefix.end())).map((right) -> spell(source, right)).orElse(null);
			return isBound(source, name, names) ? Optional.empty()
					: Optional.of(new StrayProperty(source, name, meant));
		}
		if (source instanceof SystemEnvironmentPropertySource
				&& SettingNames.isMistypedVariable(key, SECRET_VARIABLE)) {
			String variable = ownPrefix(source) + SECRET_VARIABLE;
			return Optional.of(names.prefix() + ".secret")
				.filter((right) -> !source.containsProperty(variable) && !isSet(sources, right))
				.map((right) -> new StrayProperty(source, name, variable + " (" + right + ")"));
		}
		return names.misplaced(key)
			.filter((right) -> !isSet(sources, right))
			.map((right) -> new StrayProperty(source, name, spell(source, right)));
	}

	/**
	 * Return what an application with {@code setEnvironmentPrefix} puts before the names
	 * of its variables.
	 */
	private static String ownPrefix(PropertySource<?> source) {
		String prefix = (source instanceof PropertySourceInfo info) ? info.getPrefix() : null;
		return (prefix != null && !prefix.isBlank()) ? asVariable(prefix) + "_" : "";
	}

	private static boolean isBound(PropertySource<?> source, String name, PropertyNames names) {
		List<String> properties = new ArrayList<>(names.all());
		for (RemovedSetting removed : RemovedSetting.values()) {
			properties.add(names.prefix() + "." + removed.property());
		}
		Matcher digits = INDEX.matcher(name);
		if (digits.find()) {
			int index = Integer.parseInt(digits.group(1));
			// Boot stops at the first entry that is missing
			names.lists()
				.stream()
				.filter((list) -> index == 0 || hasEntry(source, list, index - 1))
				.forEach((list) -> properties.add(list + "[" + index + "]"));
		}
		if (Objects.toString(source.getProperty(name), "").matches("\\s*|\\{}")) {
			// "dqlite:" in YAML, with nothing below it
			properties.add(names.prefix());
		}
		PropertySource<?> alone = alone(source, name.substring(ownPrefix(source).length()));
		return properties.stream().anyMatch((property) -> has(alone, property));
	}

	private static boolean hasEntry(PropertySource<?> source, String list, int index) {
		String prefix = ownPrefix(source).toLowerCase(Locale.ROOT).replace('_', '.');
		return has(source, prefix + list + "[" + index + "]");
	}

	private static boolean isSet(Iterable<ConfigurationPropertySource> sources, String property) {
		for (ConfigurationPropertySource source : sources) {
			if (has(source, property) || has(source, property + "[0]")) {
				return true;
			}
		}
		return false;
	}

	private static Stream<String> placeholders(List<EnumerablePropertySource<?>> sources) {
		return sources.stream()
			.flatMap((source) -> Stream.of(source.getPropertyNames()).map((name) -> "" + source.getProperty(name)))
			.flatMap((value) -> PLACEHOLDER.matcher(value).results())
			.map((placeholder) -> placeholder.group(1));
	}

	/**
	 * Return whether the key of a placeholder finds a name, in any spelling.
	 */
	private static boolean answers(PropertySource<?> source, String name, String key) {
		return alone(source, name).containsProperty(key)
				|| has(alone(source, name.substring(ownPrefix(source).length())), key);
	}

	/**
	 * Return a source of the same kind that has only one name. So Boot, which knows the
	 * spellings that it accepts, can be asked about that name.
	 */
	private static PropertySource<?> alone(PropertySource<?> source, String name) {
		Map<String, Object> content = Map.of(name, "");
		return (source instanceof SystemEnvironmentPropertySource)
				? new SystemEnvironmentPropertySource(source.getName(), content)
				: new MapPropertySource(source.getName(), content);
	}

	private static boolean has(PropertySource<?> source, String property) {
		ConfigurationPropertySource relaxed = ConfigurationPropertySource.from(source);
		return relaxed != null && has(relaxed, property);
	}

	private static boolean has(ConfigurationPropertySource source, String property) {
		ConfigurationPropertyName name = ConfigurationPropertyName.ofIfValid(property);
		return name != null && source.getConfigurationProperty(name) != null;
	}

	private static String spell(PropertySource<?> source, String property) {
		return (source instanceof SystemEnvironmentPropertySource)
				? ownPrefix(source) + asVariable(property) + " (" + property + ")" : property;
	}

	private static String asVariable(String property) {
		return property.replaceAll("[.-]", "_").toUpperCase(Locale.ROOT);
	}

	/**
	 * Describe the mistake without the value, which may be a secret.
	 * @return one or more sentences
	 */
	public String describe() {
		return subject() + " is not a property of dqlite."
				+ ((this.meant != null) ? " Did you mean " + this.meant + "?" : "")
				+ (INDEX.matcher(this.name).find() ? " Only lists have entries, numbered from 0 without gaps." : "");
	}

	private String subject() {
		if (this.source instanceof SystemEnvironmentPropertySource) {
			return "The environment variable " + this.name;
		}
		return this.source.getName().equals(StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME)
				? "The system property " + this.name : "The name " + this.name + " in " + this.source.getName();
	}

	@Override
	public String toString() {
		return describe();
	}

}
