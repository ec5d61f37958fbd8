package io.github.dqlite4j.spring.boot.autoconfigure.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.DqliteDriver;
import io.github.dqlite4j.jdbc.DqliteUrl;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.container.ContainerImageMetadata;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.boot.origin.Origin;
import org.springframework.core.env.Environment;

/**
 * A setting for another database, as an application has them when it moves to dqlite.
 *
 * @param name what the user has to remove
 * @param description the name with its value, and the file and line if they are known
 */
public record Leftover(String name, String description) {

	/**
	 * Properties other than the URL that select another database. The type and the name
	 * of the pool do not select one.
	 */
	public static final List<String> OTHER_CHOICES = List.of("spring.datasource.jndi-name",
			"spring.datasource.driver-class-name", "spring.datasource.embedded-database-connection",
			"spring.datasource.xa.data-source-class-name", "spring.datasource.hikari.jdbc-url",
			"spring.datasource.hikari.data-source-class-name", "spring.datasource.hikari.data-source-j-n-d-i",
			"spring.datasource.tomcat.url", "spring.datasource.dbcp2.url", "spring.datasource.oracleucp.url");

	private static final List<String> MIGRATIONS = List.of("spring.flyway.url", "spring.flyway.driver-class-name",
			"spring.liquibase.url", "spring.liquibase.driver-class-name");

	private static final List<String> JPA_PLATFORMS = List.of("spring.jpa.database-platform", "spring.jpa.database");

	private static final List<String> DIALECTS = List.of("spring.jpa.properties.hibernate.dialect",
			"spring.data.jdbc.dialect");

	/**
	 * The name of another database, but not in that of a package.
	 */
	private static final Pattern OTHER_DIALECT = Pattern
		.compile("(?i)(postgres|mysql|maria|h2|hsql|oracle|sql_?server|db2)[^.]*$");

	/**
	 * What follows the kind of database in a URL. It can hold a password.
	 */
	private static final Pattern ADDRESS = Pattern.compile("(?s)(?<=:)[^:]*[/@;?=].*");

	/**
	 * Find the properties and containers that give the data source another database.
	 * @param environment the properties
	 * @param beans the beans, of which none is created
	 * @param ours the names of the beans with connection details of dqlite
	 * @return the settings
	 */
	public static List<Leftover> ofDataSource(Environment environment, ConfigurableListableBeanFactory beans,
			List<String> ours) {
		List<Leftover> found = find(environment, List.of("spring.datasource.url"), Leftover::isForeign);
		found.addAll(find(environment, OTHER_CHOICES, Leftover::isForeign));
		found.addAll(find(environment, List.of("spring.datasource.hikari.driver-class-name"), Leftover::isForeign));
		for (String bean : beans.getBeanNamesForType(JdbcConnectionDetails.class, true, false)) {
			ContainerImageMetadata container = beans.containsBeanDefinition(bean)
					? ContainerImageMetadata.getFrom(beans.getBeanDefinition(bean)) : null;
			if (container != null && !ours.contains(bean)) {
				String name = "the @ServiceConnection container or Docker Compose service "
						+ ((container.imageName() != null) ? container.imageName() : bean);
				found.add(new Leftover(name, name + " (bean " + bean + ")"));
			}
		}
		return found;
	}

	/**
	 * Find the properties that send Flyway or Liquibase to another database.
	 * @param environment the properties
	 * @return the settings
	 */
	public static List<Leftover> ofMigrations(Environment environment) {
		return find(environment, MIGRATIONS, Leftover::isForeign);
	}

	/**
	 * Find the properties that make a library write the SQL of another database. Of the
	 * providers of JPA, only Hibernate has a dialect for dqlite. Others need their
	 * setting.
	 * @param environment the properties
	 * @param beans the beans, of which none is created
	 * @return the settings
	 */
	public static List<Leftover> ofDialects(Environment environment, ConfigurableListableBeanFactory beans) {
		List<Leftover> found = find(environment, JpaProviders.isHibernate(beans) ? JPA_PLATFORMS : List.of(),
				OTHER_DIALECT.asPredicate());
		found.addAll(find(environment, DIALECTS, OTHER_DIALECT.asPredicate()));
		found.addAll(find(environment, List.of("spring.jooq.sql-dialect"),
				OTHER_DIALECT.asPredicate().and((dialect) -> !dialect.equalsIgnoreCase("postgres"))));
		return found;
	}

	/**
	 * Find the property by which the pool passes a key to the driver. Its value may be a
	 * secret.
	 * @param environment the properties
	 * @param key the key
	 * @return the setting, if there is one
	 */
	public static List<Leftover> ofDriver(Environment environment, String key) {
		String name = "spring.datasource.hikari.data-source-properties." + key;
		String origin = origin(environment, name);
		return origin.isEmpty() ? List.of() : List.of(new Leftover(name, name + origin));
	}

	/**
	 * Return a problem, with a line for each setting that causes it.
	 */
	public static String describe(String problem, List<Leftover> settings) {
		String lines = settings.stream().map(Leftover::description).collect(Collectors.joining("\n"));
		return String.format("%s:%n%n%s", problem, lines.indent(4));
	}

	/**
	 * Return the advice to remove settings.
	 */
	public static String remedy(List<Leftover> settings) {
		return "To use dqlite, remove " + settings.stream().map(Leftover::name).collect(Collectors.joining(", ")) + ".";
	}

	private static boolean isForeign(String value) {
		return !DqliteUrl.accepts(value) && !value.startsWith(DqliteDriver.class.getPackageName());
	}

	private static List<Leftover> find(Environment environment, List<String> names, Predicate<String> isForeign) {
		List<Leftover> found = new ArrayList<>();
		for (String name : names) {
			String value = Binder.get(environment).bind(name, String.class).orElseGet(() -> "").strip();
			if (!value.isEmpty() && isForeign.test(value)) {
				found.add(new Leftover(name,
						name + "=" + ADDRESS.matcher(value).replaceFirst("...") + origin(environment, name)));
			}
		}
		return found;
	}

	private static String origin(Environment environment, String name) {
		for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
			ConfigurationProperty property = source
				.getConfigurationProperty(ConfigurationPropertyName.adapt(name, '.'));
			if (property != null) {
				Origin origin = property.getOrigin();
				return (origin != null) ? " (" + origin + ")" : "";
			}
		}
		return "";
	}

}
