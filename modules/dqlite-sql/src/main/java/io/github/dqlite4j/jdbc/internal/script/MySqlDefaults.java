package io.github.dqlite4j.jdbc.internal.script;

import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.internal.schema.CatalogType;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.syntax.TableAction;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * Writes into a statement what MySQL assumes: texts without a collation ignore the case,
 * and a quotient has a fraction.
 */
final class MySqlDefaults {

	private static final Pattern OTHER_SYNTAX = Pattern
		.compile("(?is)sql_mode\\s*+=.*(NO_BACKSLASH_ESCAPES|ANSI|PIPES_AS_CONCAT)");

	private MySqlDefaults() {
	}

	static String apply(String sql) throws IOException {
		SqlTokens tokens = new SqlTokens(sql);
		Matcher mode = OTHER_SYNTAX.matcher(sql);
		if (tokens.isAt("SET") && mode.find(tokens.start())) {
			throw new IOException("The sql_mode " + mode.group(1)
					+ " changes how MySQL reads a script: remove it, or run the script without the setting for MySQL");
		}
		for (SqlToken token : (sql.contains("0x") || sql.contains("_binary")) ? SqlTokens.all(sql)
				: List.<SqlToken>of()) {
			if (token.is("_binary") || token.text().startsWith("0x")) {
				throw new IOException("MySQL's " + Place.shown(token.text())
						+ " can stand for bytes or a number: write x'00ff' or a decimal number");
			}
		}
		if (sql.contains("^") && SqlTokens.all(sql).stream().anyMatch((token) -> token.is('^'))) {
			throw new IOException("MySQL's a ^ b would be taken for a power: write (a | b) - (a & b)");
		}
		if (tokens.isAt("UPDATE")) {
			requireIndependentAssignments(sql);
		}
		if (tokens.isAny(Set.of("INSERT", "REPLACE", "UPDATE", "DELETE"))) {
			return withFractions(sql);
		}
		if (!tokens.isAny(Set.of("CREATE", "ALTER"))) {
			return sql;
		}
		try {
			Splice text = new Splice(new Place(sql, 0, sql.length()));
			for (TableDefinition.Column column : columns(StatementParser.read(sql).tree())) {
				CatalogType type = CatalogType.named(column.type().name());
				if (type != null && type.isCharacter() && type != CatalogType.JSON
						&& !column.has(Constraint.Kind.COLLATE)
						&& SqlTokens.all(column.place().text()).stream().noneMatch((token) -> token.is("BINARY"))) {
					text.put(column.place().behind(), " COLLATE utf8mb4_general_ci");
				}
			}
			return text.text();
		}
		catch (SQLException ex) {
			// the driver reports it when the statement runs
			return sql;
		}
	}

	private static String withFractions(String sql) {
		StringBuilder text = new StringBuilder(sql);
		for (SqlToken token : sql.contains("/") ? SqlTokens.all(sql) : List.<SqlToken>of()) {
			if (token.is('/')) {
				text.insert(token.start() + text.length() - sql.length(), " * 1.0 ");
			}
		}
		return text.toString();
	}

	private static void requireIndependentAssignments(String sql) throws IOException {
		List<Statement.Assignment> assignments;
		try {
			assignments = (StatementParser.read(sql).tree() instanceof Statement.Change change && !change.joins())
					? change.assignments() : List.of();
		}
		catch (SQLException ex) {
			// the driver reports it when the statement runs
			return;
		}
		List<String> assigned = new ArrayList<>();
		for (Statement.Assignment assignment : assignments) {
			for (String column : assigned) {
				if (assignment.value().uses(column)) {
					throw new IOException(
							"In MySQL, " + Place.shown(assignment.value().place().text()) + " reads the new value of "
									+ column + ", and here the old one: write two UPDATE statements");
				}
			}
			assigned.addAll(assignment.columns());
		}
	}

	private static List<TableDefinition.Column> columns(Statement tree) {
		if (tree instanceof TableDefinition table) {
			return table.has(TableDefinition.Option.Kind.COLLATE) ? List.of() : table.columns();
		}
		List<TableDefinition.Column> columns = new ArrayList<>();
		for (TableAction action : (tree instanceof Definition.AlterTable alter) ? alter.actions()
				: List.<TableAction>of()) {
			if (action instanceof TableAction.AddColumn add) {
				columns.add(Objects.requireNonNull(add.item().column()));
			}
			else if (action instanceof TableAction.OfColumn of && of.change() instanceof TableAction.Redefine change) {
				columns.add(change.definition());
			}
		}
		return columns;
	}

}
