package io.github.dqlite4j.jdbc.internal.definitions;

import java.sql.SQLException;
import java.util.Locale;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.schema.SchemaChange;
import io.github.dqlite4j.jdbc.internal.schema.SchemaRule;
import io.github.dqlite4j.jdbc.internal.schema.SchemaSession;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.jdbc.sql.StatementKind;
import org.jspecify.annotations.Nullable;

/**
 * The {@link SchemaRule} of this package: finds the class that knows a statement.
 */
public final class ForeignDefinitions {

	private static final Set<String> OBJECTS = Set.of("TABLE", "INDEX", "VIEW", "TRIGGER", "TYPE", "DOMAIN", "FUNCTION",
			"PROCEDURE", "SEQUENCE", "VIRTUAL", "MATERIALIZED", "SCHEMA", "DATABASE", "EXTENSION", "USER", "ROLE",
			"RULE", "POLICY", "ALIAS", "CAST", "EVENT", "FOREIGN", "AS", "ON");

	private ForeignDefinitions() {
	}

	/**
	 * Return the steps of a statement, or {@code null} if the engine can have it as it
	 * is.
	 * @throws SQLException if it has no equivalent
	 */
	public static @Nullable SchemaChange plan(SqlStatement statement) throws SQLException {
		String sql = statement.sql();
		SqlTokens tokens = new SqlTokens(sql);
		if (tokens.isAt("DO") && !tokens.isAt("DO", "NOTHING")) {
			throw Refusals.unsupported("A DO block",
					"there is no procedural code: write its statements one by one. Most "
							+ "have IF EXISTS or IF NOT EXISTS, also CREATE TYPE and ADD COLUMN");
		}
		if (statement.parameterCount() > 0 && !tokens.isAt("SET") && !statement.words().contains("VIEW")
				&& statement.kind() != StatementKind.OTHER && !statement.words().contains("USER")) {
			return null;
		}
		if (tokens.isAt("SET")) {
			return Settings.plan(sql);
		}
		SchemaChange change = Administration.plan(sql);
		if (change != null) {
			return change;
		}
		String verb = tokens.text().toUpperCase(Locale.ROOT);
		tokens.skipTo(OBJECTS);
		return plan(verb + " " + tokens.text().toUpperCase(Locale.ROOT), sql);
	}

	private static @Nullable SchemaChange plan(String command, String sql) throws SQLException {
		return switch (command) {
			case "CREATE TABLE" -> Tables.plan(sql);
			case "CREATE INDEX" -> Indexes.plan(sql);
			case "CREATE VIEW" -> Views.planCreate(sql);
			case "DROP VIEW" -> Views.planDrop(sql);
			case "CREATE TYPE", "CREATE DOMAIN" -> EnumTypes.planCreate(sql);
			case "ALTER TYPE" -> (session) -> new EnumTypes(session).alter(sql);
			case "DROP TYPE", "DROP DOMAIN" -> (session) -> new EnumTypes(session).drop(DropList.of(sql, command));
			case "CREATE FUNCTION" -> Triggers.planFunction(sql);
			case "DROP FUNCTION", "DROP PROCEDURE" ->
				(session) -> new Triggers(session).dropFunctions(DropList.of(sql, command));
			case "CREATE TRIGGER" -> Triggers.planCreate(sql);
			case "DROP TRIGGER" -> Triggers.planDrop(sql);
			case "CREATE SEQUENCE", "ALTER SEQUENCE" -> OwnedSequences.plan(sql);
			case "DROP SEQUENCE" -> OwnedSequences.planDrop(sql);
			case "CREATE PROCEDURE", "CREATE ALIAS", "CREATE RULE", "CREATE EVENT" ->
				throw Refusals.unsupported(command, TriggerFunction.REMEDY);
			case "CREATE MATERIALIZED" -> throw Refusals.unsupported("A materialized view",
					"use CREATE VIEW, or CREATE TABLE name AS SELECT … for a table that the application refreshes");
			case "DROP MATERIALIZED" -> (session) -> session.execute(sql.replaceFirst("(?i)MATERIALIZED", ""));
			case "CREATE POLICY" -> throw Refusals.unsupported(command,
					"there are no users: put the condition into the queries, or into a view");
			case "CREATE CAST" -> planCast(sql);
			default -> null;
		};
	}

	/**
	 * Hibernate lets PostgreSQL convert between texts and an enum, which is a text here.
	 */
	private static @Nullable SchemaChange planCast(String sql) {
		SqlTokens tokens = new SqlTokens(sql);
		tokens.skip("CREATE", "CAST");
		tokens.takeItems();
		return tokens.isAt("WITH", "INOUT") ? SchemaChange.NOTHING : null;
	}

	/**
	 * Run CREATE TABLE, with the sequences, indexes and triggers that it declares.
	 */
	public static void createTable(String sql, SchemaSession session) throws SQLException {
		Tables.create(sql, session);
	}

	/**
	 * Refuse a default with which every insert would fail.
	 * @param stored a CREATE TABLE as it is stored
	 */
	public static void requireUsableDefaults(String stored, SchemaSession session) throws SQLException {
		Tables.requireUsableDefaults(stored, session);
	}

}
