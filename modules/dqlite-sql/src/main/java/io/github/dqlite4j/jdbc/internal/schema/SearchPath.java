package io.github.dqlite4j.jdbc.internal.schema;

import java.sql.SQLException;
import java.util.List;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import org.jspecify.annotations.Nullable;

/**
 * Decides which objects the names of a connection mean.
 *
 * @param schemas those of the database
 * @param names the schemas that the connection has chosen. Without any it finds the
 * tables of all, and creates them in {@code public}
 * @param announced the names that {@code setSchema} was given for this URL. Earlier
 * releases took them for {@code public}
 * @param mapped the tables that Hibernate knows with their schemas. It writes them
 * without, so they are found on any path
 */
public record SearchPath(Schemas schemas, List<String> names, Set<String> announced, Set<Schemas.Member> mapped) {

	/**
	 * With these, a name means what it does in the engine.
	 */
	private static final Set<String> OF_ENGINE = Set.of("main", "temp", "pg_catalog", "information_schema");

	/**
	 * Return whether a qualifier is none of the application's schemas.
	 */
	public static boolean isOfEngine(String schema) {
		return OF_ENGINE.contains(schema);
	}

	/**
	 * Return the schema of new objects.
	 */
	public String current() {
		return this.names.stream()
			.filter(this::isKnown)
			.findFirst()
			.orElse(this.names.isEmpty() ? Schemas.PUBLIC : this.names.get(0));
	}

	private boolean isKnown(String schema) {
		return schema.equals(Schemas.PUBLIC) || schema.equals(this.schemas.alias()) || this.announced.contains(schema)
				|| this.schemas.names().contains(schema);
	}

	/**
	 * Return whether a name can be used as a schema.
	 */
	public boolean exists(String schema) {
		return isOfEngine(schema) || this.names.contains(schema) || isKnown(schema);
	}

	/**
	 * Refuse a name that is no schema.
	 */
	public void require(String schema) throws SQLException {
		if (!exists(schema)) {
			throw SqlErrors.syntax(
					"The schema " + schema + " does not exist: run CREATE SCHEMA " + schema
							+ " first, or name it in spring.flyway.schemas" + earlierRelease(schema, Schemas.PUBLIC),
					SqlState.SYNTAX_ERROR_OR_ACCESS_RULE_VIOLATION);
		}
	}

	/**
	 * Return whether a name also means {@code public}. It does if the application has
	 * chosen it without creating it.
	 */
	public boolean meansPublic(String schema) {
		return schema.equals(Schemas.PUBLIC) || schema.equals(this.schemas.alias())
				|| !this.schemas.wasCreated(schema) && (this.announced.contains(schema) || schema.equals(current()));
	}

	/**
	 * Return whether a name finds an object.
	 * @param written the schema in the name; empty if it has none
	 * @param actual the schema of the object
	 */
	public boolean finds(String written, String actual) {
		if (written.isEmpty()) {
			return this.names.isEmpty() || this.names.stream().anyMatch((schema) -> finds(schema, actual));
		}
		return written.equals(actual) || isOfEngine(written) || actual.equals(Schemas.PUBLIC) && meansPublic(written)
				|| written.equals(Schemas.PUBLIC) && meansPublic(actual);
	}

	/**
	 * Refuse a name whose object is in another schema.
	 * @param written the schema in the name; empty if it has none
	 * @return a warning if it is found as {@link #unrecorded}, or {@code null}
	 */
	public @Nullable String check(String written, Schemas.Member object) throws SQLException {
		String actual = this.schemas.of(object);
		if (actual == null || finds(written, actual)
				|| written.isEmpty() && (object.isHistory() || this.mapped.contains(object))) {
			return null;
		}
		for (String schema : written.isEmpty() ? this.names : List.of(written)) {
			String warning = unrecorded(schema, object);
			if (warning != null) {
				return warning;
			}
		}
		String asked = written.isEmpty() ? current() : written;
		String problem = "The " + object.kind().word() + " " + asked + "." + object.name() + " does not exist, only "
				+ actual + "." + object.name();
		throw SqlErrors.syntax(problem + ": write that name" + (written.isEmpty() ? ", or add " + actual
				+ " to the search_path. Without search_path and spring.datasource.hikari.schema, all schemas are searched"
				: "") + earlierRelease(asked, actual), SqlState.UNDEFINED_TABLE);
	}

	/**
	 * Let the first schema of the database find an object without a recorded one, if it
	 * is on the path and the database had objects before it. Earlier releases ignored
	 * {@code CREATE SCHEMA shop; SET search_path = shop}, so the tables of such a program
	 * are in {@code public}. IF EXISTS does not ask this, and so never drops them by
	 * mistake.
	 * @return a warning if the object is found in this way, otherwise {@code null}
	 */
	public @Nullable String unrecorded(String schema, Schemas.Member object) {
		if (!this.schemas.isFirst(schema) || !this.names.contains(schema)
				|| !Schemas.PUBLIC.equals(this.schemas.of(object))) {
			return null;
		}
		return "The %1$s public.%2$s is taken for %3$s.%2$s, because earlier releases recorded no schemas. If it belongs there, run ALTER %4$s public.%2$s SET SCHEMA %3$s"
			.formatted(object.kind().word(), object.name(), schema, object.kind());
	}

	/**
	 * Return the advice for tables that may be older than the record of their schema.
	 */
	public String earlierRelease(String asked, String actual) {
		return (actual.equals(Schemas.PUBLIC) && this.schemas.in(asked).isEmpty())
				? ". If " + asked + " is only another name for public, run USE " + asked + " once" : "";
	}

}
