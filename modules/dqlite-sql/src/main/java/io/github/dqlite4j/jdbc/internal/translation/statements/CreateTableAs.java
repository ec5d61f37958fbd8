package io.github.dqlite4j.jdbc.internal.translation.statements;

import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.internal.schema.JsonColumns;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.StoredType;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.schema.WideDecimals;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.arrays.ArrayValues;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.CopiedValues;
import io.github.dqlite4j.jdbc.internal.translation.model.Relation;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;
import io.github.dqlite4j.jdbc.internal.translation.numbers.DecimalSql;
import io.github.dqlite4j.jdbc.internal.translation.queries.TranslatedQuery;
import io.github.dqlite4j.jdbc.internal.values.Difference;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * The two steps of a {@code CREATE TABLE … AS} that keeps its types. SQLite would declare
 * only affinities, such as {@code NUM} for decimals, times and booleans.
 * <p>
 * {@code CREATE TABLE c AS SELECT price FROM t} becomes
 * {@code CREATE TABLE c ("price" COPIED_NUMERIC(9,2))} and
 * {@code INSERT INTO main."c" SELECT price FROM t}.
 *
 * @param schema {@code main} or {@code temp}
 * @param name the name of the new table
 * @param definition the statement that creates it without rows
 * @param queryStart where the query begins in the translated statement
 * @param wide the positions of the columns that are wide decimals
 */
public record CreateTableAs(String schema, String name, String definition, int queryStart, Set<Integer> wide) {

	private static final Pattern KEPT_BY_SQLITE = Pattern.compile("(?i)|INT|TEXT|REAL|NUM|BLOB");

	private static final String MAX_PRECISION = "1000";

	/**
	 * Return the steps, or {@code null} if SQLite's own statement must do.
	 */
	static @Nullable CreateTableAs of(Context context, Statement.Derived table, TranslatedQuery rows)
			throws SQLException {
		Place name = table.written().head().name().place();
		String plainName = table.written().head().name().text();
		// a temporary table would hide the table of the same name that fills it
		if (!rows.relation().complete() || context.sources().stream().anyMatch(plainName::equalsIgnoreCase)) {
			return null;
		}
		String head = name.sql().substring(0, name.end());
		StringJoiner definition = new StringJoiner(", ", head + " (", ")");
		Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
		boolean needed = false;
		Set<Integer> wide = new TreeSet<>();
		for (Relation.Output output : rows.relation().columns()) {
			Value value = rows.firstValues().get(names.size());
			if (!names.add(output.name())) {
				return null;
			}
			Expression aliased = aliased(table.query(), output.name());
			StoredType source = type(context, value, rows.hasOnePart() ? aliased : null);
			boolean widens = context.checksOnNode() && WideDecimals.isNarrow(source.declared());
			StoredType type = withoutLimit(widens ? StoredType.of(WideDecimals.widened(source.declared())) : source,
					value, plainName);
			if (context.backend().hasExactDecimals() && SqlType.declared(type.declared()).isWide()) {
				wide.add(names.size() - 1);
			}
			Table.Column column = value.column();
			definition.add(
					type.definition((aliased == null && column != null && column.name().equalsIgnoreCase(output.name()))
							? column.name() : output.name())
						.strip());
			needed |= !KEPT_BY_SQLITE.matcher(SqlType.withoutCopied(type.declared()) + type.collation()).matches()
					&& (column != null || !value.is(Kind.INTEGER));
		}
		return needed
				? new CreateTableAs(schema(head), plainName, definition.toString(), table.query().place().start(), wide)
				: null;
	}

	private static String schema(String head) {
		List<SqlToken> words = SqlTokens.all(head);
		return words.stream().limit(words.size() - 1).anyMatch((word) -> word.name().matches("(?i)temp(orary)?"))
				? "temp" : "main";
	}

	private static @Nullable Expression aliased(Query query, String alias) {
		for (Query.Item item : (query.parts().get(0) instanceof Query.Select select) ? select.items()
				: List.<Query.Item>of()) {
			if (alias.equals(item.name()) && item.expression() != null) {
				return item.expression().bare();
			}
		}
		return null;
	}

	private static StoredType type(Context context, Value value, @Nullable Expression expression) throws SQLException {
		Table.Column column = value.column();
		if (value.is(Kind.ARRAY)) {
			return StoredType.of(ArrayValues.type(value).declaration());
		}
		String cast = (expression != null) ? expression.castType() : null;
		if (cast != null && value.is(Kind.DECIMAL) && SqlType.declared(cast).scale() >= 0) {
			return StoredType.of(cast);
		}
		if (cast != null && value.kind().isTemporal() && SqlType.declared(cast).size() >= 0) {
			return StoredType.of(calculated(value) + "(" + SqlType.declared(cast).size() + ")");
		}
		String declared = (cast != null) ? cast : (column != null) ? column.declaredType() : "";
		String json = JsonColumns.keepingText(SqlType.withoutCopied(declared));
		if (JsonColumns.writtenName(json) != null) {
			return StoredType.of(json);
		}
		if (column == null || cast != null) {
			return StoredType.of(calculated(value));
		}
		if (value.is(Kind.INTEGER) && value.type().size() >= Integer.SIZE) {
			return StoredType.of(value.isInt() ? "INT" : "BIGINT");
		}
		// outside of a STRICT table, ANY makes numbers of texts
		return new StoredType(column.declaredType().equalsIgnoreCase("ANY") ? "" : column.declaredType(),
				column.labels(), context.collation(column));
	}

	/**
	 * The copies of earlier releases had no limits, and checked only columns that came
	 * from an integer or a double. An applied script may rely on that, and must still set
	 * up a new database.
	 */
	private static StoredType withoutLimit(StoredType stored, Value value, String table) {
		SqlType type = SqlType.declared(stored.declared());
		String copied = SqlType.COPIED + SqlType.withoutCopied(stored.declared()).replaceAll("[\"'`]", "");
		boolean checked = value.column() != null && !value.type().copied();
		String declared = switch (type.kind()) {
			case TEXT -> (type.size() >= 0 || !stored.labels().isEmpty()) ? "TEXT" : stored.declared();
			case INTEGER -> !checked ? copied : (type.size() < Integer.SIZE) ? "INT" : stored.declared();
			case DOUBLE -> checked ? stored.declared() : copied;
			case DECIMAL -> type.keepsText() ? copied.replaceFirst("\\d+", MAX_PRECISION)
					: copied.replaceFirst("[^(]+", SqlType.COPIED + "NUMERIC");
			case BOOLEAN, UUID, JSON, DATE, TIME, TIMESTAMP, INSTANT -> copied;
			default -> stored.declared();
		};
		if (declared.equals(stored.declared())) {
			return stored;
		}
		if (value.column() != null || !value.is(Kind.INTEGER) && !value.is(Kind.DOUBLE)) {
			Difference.COPY.appliesTo(table);
		}
		return new StoredType(declared, List.of(), stored.collation());
	}

	/**
	 * Return the type with which a calculated column is read as its query would be.
	 */
	private static String calculated(Value value) {
		return value.is(Form.UNTYPED) ? "" : switch (value.kind()) {
			case INTEGER -> "BIGINT";
			case DOUBLE -> "REAL";
			case TEXT -> "TEXT";
			case DECIMAL -> (value.is(Form.DIGITS) && (value.column() != null || value.known() != null))
					? "DECIMAL_TEXT" : "NUMERIC";
			case BOOLEAN, DATE, TIME, TIMESTAMP, UUID, BYTEA -> value.kind().name();
			case MOMENT -> "TIMESTAMP";
			case INSTANT -> "TIMESTAMPTZ";
			case JSON -> "JSON_TEXT";
			default -> "";
		};
	}

	/**
	 * Return the statement that fills the table. It has the parameters of the translated
	 * one.
	 */
	public SqlStatement insert(SqlStatement translated) {
		return SqlParser
			.parse("INSERT INTO " + this.schema + "." + Quoting.name(this.name) + " "
					+ translated.sql().substring(this.queryStart))
			.get(0);
	}

	/**
	 * Return the SQL that fills a column.
	 */
	String stored(Context context, int index, Value value) throws SQLException {
		return this.wide.contains(index) ? CopiedValues.ifValid(value, DecimalSql.digits(context, value).sql())
				: DecimalSql.loose(context, value);
	}

	/**
	 * Return the SQL that fills a column whose type SQLite chooses. It would declare a
	 * wide decimal as TEXT, so that becomes a number, or is refused.
	 */
	static String untyped(Context context, Value value) throws SQLException {
		return !value.isWide() ? DecimalSql.loose(context, value) : "CAST("
				+ DecimalSql.fit(context, value, SqlType.decimal(-1), "exact", "the copy").sql() + " AS NUMERIC)";
	}

}
