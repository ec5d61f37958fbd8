package io.github.dqlite4j.tool.backup;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.tool.cli.CommandFailure;

/**
 * A table that both a file and a database have, and whose rows can be matched by a key.
 *
 * @param source the table in the file
 * @param key the columns that identify a row
 * @param references its foreign keys in the database
 * @param resolvesConflicts whether a constraint may have a clause such as {@code ON
 * CONFLICT REPLACE}, with which an old row would delete a newer one
 */
record KeyedTable(SourceTable source, List<String> key, List<Reference> references, boolean resolvesConflicts) {

	/**
	 * A key of any width may be stored as INTEGER.
	 */
	private static final String COLUMNS = "SELECT lower(name || ' ' || iif(pk AND instr(upper(type), 'INT'), 'integer', type))"
			+ " FROM pragma_table_info(%s)";

	private static final String PRIMARY_KEY = "SELECT name FROM pragma_table_info(%s) WHERE pk ORDER BY pk";

	private static final Pattern CONFLICT = Pattern.compile("(?i)\\bCONFLICT\\s+(REPLACE|IGNORE|FAIL)\\b");

	/**
	 * Compare the definitions of a table.
	 * @throws CommandFailure if its rows can't be copied back
	 */
	static KeyedTable of(String name, SourceFile file, RestoreTarget target, Consumer<String> warnings)
			throws SQLException {
		List<SchemaObject> tables = file.objects()
			.stream()
			.filter((each) -> each.kind() == SchemaObject.Kind.TABLE)
			.toList();
		SchemaObject object = tables.stream()
			.filter((each) -> each.name().equalsIgnoreCase(name))
			.findFirst()
			.orElseThrow(() -> refusal(name, "is not in the source. Choose another moment, or one of "
					+ tables.stream().map(SchemaObject::name).toList() + "."));
		String literal = Quoting.literal(object.name());
		List<String> then = file.texts(COLUMNS.formatted(literal));
		List<String> now = target.texts(COLUMNS.formatted(literal));
		if (now.isEmpty()) {
			throw refusal(name, "is not in the database. Check the name of the database, or create the table again.");
		}
		if (!now.containsAll(then)) {
			throw refusal(name, "no longer has the columns "
					+ then.stream().filter((each) -> !now.contains(each)).toList()
					+ ". Restore the source under another name, migrate it, and take the rows from a backup of that.");
		}
		requireSameForms(new Table(object.sql(), List.of()), new Table(target.definition(object.name()), List.of()));
		if (now.size() > then.size()) {
			warnings.accept("Restored rows of '" + name + "' get the defaults of the newer columns "
					+ now.stream().filter((each) -> !then.contains(each)).toList() + ".");
		}
		SourceTable table = file.table(object);
		return new KeyedTable(table, key(table, file, target), references(table.name(), target),
				CONFLICT.matcher(target.definition(table.name())).find());
	}

	/**
	 * The rows are copied as they are stored, so one from before a conversion would keep
	 * its old form in a column that promises the new one.
	 */
	private static void requireSameForms(Table then, Table now) {
		List<String> converted = then.columns().stream().filter((column) -> {
			Table.Column present = now.column(column.name());
			return present != null && present.type().form() != column.type().form();
		}).map(Table.Column::name).toList();
		if (!converted.isEmpty()) {
			throw refusal(then.name(), "stores " + converted
					+ " in another form than the source. Restore the source under"
					+ " another name, run 'dqlite convert' on the older of the two, and take the rows from a backup of that copy.");
		}
	}

	/**
	 * Return the primary key, or else a unique one for which no row of the file has NULL.
	 */
	private static List<String> key(SourceTable table, SourceFile file, RestoreTarget target) throws SQLException {
		String literal = Quoting.literal(table.name());
		List<List<String>> keys = new ArrayList<>();
		keys.add(target.texts(PRIMARY_KEY.formatted(literal)));
		for (String index : target
			.texts("SELECT name FROM pragma_index_list(" + literal + ") WHERE \"unique\" AND NOT partial")) {
			keys.add(target.texts("SELECT ifnull(name, '') FROM pragma_index_info(" + Quoting.literal(index) + ")"));
		}
		for (List<String> key : keys) {
			if (!key.isEmpty() && key.stream().allMatch((column) -> table.position(column) >= 0)
					&& file.number("SELECT 1 FROM " + Quoting.name(table.name()) + " WHERE "
							+ join(key, " OR ", (column) -> Quoting.name(column) + " IS NULL") + " LIMIT 1") == 0) {
				return key;
			}
		}
		throw refusal(table.name(), "has no key that tells which rows are missing. Create a unique index on columns"
				+ " without NULL, or restore the source under another name and copy the rows yourself.");
	}

	private static List<Reference> references(String table, RestoreTarget target) throws SQLException {
		String list = " FROM pragma_foreign_key_list(" + Quoting.literal(table) + ")";
		List<Reference> references = new ArrayList<>();
		for (String id : target.texts("SELECT DISTINCT id" + list)) {
			String parts = list + " WHERE id = " + id;
			String parent = target.texts("SELECT \"table\"" + parts).get(0);
			List<String> to = target.texts("SELECT \"to\"" + parts + " AND \"to\" IS NOT NULL ORDER BY seq");
			references.add(new Reference(target.texts("SELECT \"from\"" + parts + " ORDER BY seq"), parent,
					to.isEmpty() ? target.texts(PRIMARY_KEY.formatted(Quoting.literal(parent))) : to));
		}
		return references;
	}

	private static CommandFailure refusal(String table, String reason) {
		return new CommandFailure("Nothing was restored: the table '" + table + "' " + reason);
	}

	String name() {
		return this.source.name();
	}

	/**
	 * Return the query for rows of the file.
	 * @param equal the columns that must equal a parameter each
	 */
	String selectSql(List<String> equal) {
		return "SELECT " + join(this.source.columns(), ", ", Quoting::name) + " FROM " + Quoting.name(name())
				+ (equal.isEmpty() ? "" : " WHERE " + join(equal, " AND ", (column) -> Quoting.name(column) + " = ?"));
	}

	/**
	 * Return the query that gives the number of each of some rows that is not in the
	 * database as it is, and whether its key is missing.
	 * @param values the rows, each with its number after its values
	 */
	String compareSql(String values) {
		List<String> columns = this.source.columns();
		return "SELECT s.column" + (columns.size() + 1) + ", t." + Quoting.name(this.key.get(0)) + " IS NULL FROM ("
				+ values + ") s LEFT JOIN " + Quoting.name(name()) + " t ON " + sameKey() + " WHERE ("
				+ join(columns, ", ", (column) -> "t." + Quoting.name(column)) + ") IS NOT ("
				+ join(columns, ", ", (column) -> value(column) + " COLLATE BINARY") + ")";
	}

	/**
	 * Return the statement that inserts those of some rows whose keys are still missing.
	 */
	String insertSql(String values) {
		String table = Quoting.name(name());
		// OR ABORT also overrides the statements of triggers, so it is not always used
		return SourceTable.RECHECKED_INSERT + (this.resolvesConflicts ? "OR ABORT " : "") + "INTO " + table + " ("
				+ join(this.source.columns(), ", ", Quoting::name) + ") SELECT "
				+ join(this.source.columns(), ", ", this::value) + " FROM (" + values
				+ ") s WHERE NOT EXISTS (SELECT 1 FROM " + table + " t WHERE " + sameKey() + ")";
	}

	private String sameKey() {
		return join(this.key, " AND ", (column) -> "t." + Quoting.name(column) + " = " + value(column));
	}

	private String value(String column) {
		return "s.column" + (this.source.position(column) + 1);
	}

	private static String join(List<String> columns, String separator, UnaryOperator<String> text) {
		return columns.stream().map(text).collect(Collectors.joining(separator));
	}

	/**
	 * A foreign key.
	 *
	 * @param from the columns of this table
	 * @param parent the table that they refer to
	 * @param to the columns of that table
	 */
	record Reference(List<String> from, String parent, List<String> to) {
	}

}
