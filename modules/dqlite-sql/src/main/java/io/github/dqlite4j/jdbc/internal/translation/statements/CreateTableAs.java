package io.github.dqlite4j.jdbc.internal.translation.statements;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.analysis.Facts;
import io.github.dqlite4j.jdbc.internal.schema.ArrayType;
import io.github.dqlite4j.jdbc.internal.schema.CatalogType;
import io.github.dqlite4j.jdbc.internal.schema.DatabaseOrder;
import io.github.dqlite4j.jdbc.internal.schema.EnumColumn;
import io.github.dqlite4j.jdbc.internal.schema.JsonColumns;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.StoredForm;
import io.github.dqlite4j.jdbc.internal.schema.StoredType;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.schema.WideDecimals;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.TypeName;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.arrays.ArrayValues;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.EnumOrder;
import io.github.dqlite4j.jdbc.internal.translation.model.Relation;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;
import io.github.dqlite4j.jdbc.internal.translation.numbers.DecimalSql;
import io.github.dqlite4j.jdbc.internal.translation.queries.TranslatedQuery;
import io.github.dqlite4j.jdbc.internal.translation.text.TextOrder;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * The steps of a {@code CREATE TABLE … AS}, which gives the copy the types of its query.
 * SQLite would declare only affinities, such as {@code NUM} for decimals and times.
 * <p>
 * {@code CREATE TABLE c AS SELECT price FROM t} becomes
 * {@code CREATE TABLE c ("price" NUMERIC(9,2))} and
 * {@code INSERT INTO main."c" SELECT price FROM t}.
 *
 * @param schema {@code main} or {@code temp}
 * @param name the name of the new table
 * @param columns the types of its columns by their names, in their order
 * @param hidesSource whether it has the name of a table that the query reads
 * @param queryStart where the query begins in the translated statement
 */
public record CreateTableAs(String schema, String name, List<Map.Entry<String, StoredType>> columns,
		boolean hidesSource, int queryStart) {

	/**
	 * The name of a copy while it is filled, if its own would hide the source.
	 */
	private static final String UNFINISHED = "dqlite_copy";

	/**
	 * Return the steps, or {@code null} if not all columns are known.
	 */
	static @Nullable CreateTableAs of(Context context, Statement.Derived table, TranslatedQuery rows)
			throws SQLException {
		if (!rows.relation().complete()) {
			return null;
		}
		Place head = table.written().head().name().place();
		String name = table.written().head().name().text();
		List<Map.Entry<String, StoredType>> columns = new ArrayList<>();
		Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
		for (Relation.Output output : rows.relation().columns()) {
			if (!names.add(output.shownName())) {
				throw SqlErrors.syntax("The table " + name + " would have the column " + output.shownName()
						+ " twice. List its columns, and give one of them an alias", SqlState.DUPLICATE_COLUMN);
			}
			Value value = rows.firstValues().get(columns.size());
			StoredType type = type(context, value, rows.hasOnePart());
			if (type.collation().isEmpty() && DatabaseOrder.appliesTo(TypeName.parse(type.declared()))) {
				Facts facts = context.analysis().of(table.query()).row().at(columns.size());
				type = type.withCollation(new TextOrder(context).ofCopy(facts));
			}
			boolean widens = context.checksOnNode() && WideDecimals.isNarrow(type.declared());
			columns.add(Map.entry(output.shownName(),
					widens ? StoredType.of(WideDecimals.widened(type.declared())) : withForm(context, type, value)));
		}
		String schema = schema(head.sql().substring(0, head.end()));
		return new CreateTableAs(schema, name, columns,
				schema.equals("temp") && context.sources().stream().anyMatch(name::equalsIgnoreCase),
				table.query().place().start());
	}

	/**
	 * The copy of a column without the mark has none either, so that it keeps its values.
	 * That also holds for a time that may be calculated from one.
	 */
	private static StoredType withForm(Context context, StoredType type, Value value) {
		boolean hasForm = (value.column() != null) ? value.column().type().form() != StoredForm.NONE
				: context.target().hasForms() && !(value.kind().isTemporal() && context.timeRules().hasOlder());
		return hasForm ? type.withForm(StoredForm.ofType(type.declared())) : type;
	}

	private static String schema(String head) {
		List<SqlToken> words = SqlTokens.all(head);
		return words.stream().limit(words.size() - 1).anyMatch((word) -> word.name().matches("(?i)temp(orary)?"))
				? "temp" : "main";
	}

	/**
	 * Return the name of the enum from whose columns an expression picks its value.
	 */
	private static String enumIn(Context context, @Nullable Expression node, EnumOrder order) {
		for (Expression part : (node != null) ? node.walk() : List.<Expression>of()) {
			Table.Column column = context.analysis().of(part).column();
			if (column != null && column.enumName() != null && column.labels().equals(order.labels())) {
				return column.enumName();
			}
		}
		return "of a copy";
	}

	/**
	 * Return the type of a result.
	 * @param alone whether no other part of a UNION has values for it
	 */
	private static StoredType type(Context context, Value value, boolean alone) throws SQLException {
		if (value.is(Kind.ARRAY)) {
			ArrayType array = ArrayValues.type(value);
			return new StoredType(array.declaration(), array.labels(), "");
		}
		Expression node = value.origin().node();
		String cast = (alone && node != null) ? node.bare().castType() : null;
		Table.Column column = (cast == null) ? value.column() : null;
		String declared = (cast != null) ? cast : (column != null) ? column.declaredType() : "";
		String json = JsonColumns.keepingText(SqlType.withoutCopied(declared));
		if (JsonColumns.writtenName(json) != null) {
			return StoredType.of(json);
		}
		EnumOrder order = EnumOrder.forSorting(value);
		if (column == null && order != null) {
			String name = (cast != null) ? TypeName.parse(cast).words().getLast().name() : enumIn(context, node, order);
			return new StoredType(EnumColumn.type(name), order.labels(), "");
		}
		SqlType type = SqlType.declared(declared);
		if (value.is(Kind.INTEGER)) {
			int bits = (type.kind() == Kind.INTEGER && cast != null) ? type.size() : value.type().size();
			return StoredType.of((bits == Short.SIZE && !declared.isEmpty()) ? "SMALLINT"
					: (bits > 0 && bits <= Integer.SIZE) ? "INT" : "BIGINT");
		}
		if (column != null && !type.copied()) {
			// outside of a STRICT table, ANY makes numbers of texts
			return new StoredType(declared.equalsIgnoreCase("ANY") ? "" : declared, column.labels(),
					context.storedType(column).collation());
		}
		if (cast != null && type.kind() == value.kind() && CatalogType.named(TypeName.parse(cast).name()) != null
				&& (value.is(Kind.TEXT) || value.is(Kind.DOUBLE) || value.is(Kind.DECIMAL))
				&& SqlType.affinity(cast).equals(SqlType.affinity(calculated(value)))) {
			return StoredType.of(cast);
		}
		boolean precise = cast != null && value.kind().isTemporal() && type.size() >= 0;
		return StoredType.of(calculated(value) + (precise ? "(" + type.size() + ")" : ""));
	}

	/**
	 * Return the type with which a calculated column is read as its query would be.
	 */
	private static String calculated(Value value) {
		StoredForm form = value.type().form();
		if (form.isSimple() && (form != StoredForm.CHAR || value.type().size() > 0)) {
			return form + ((form == StoredForm.CHAR) ? "(" + value.type().size() + ")" : "");
		}
		return value.is(Form.UNTYPED) ? "" : switch (value.kind()) {
			case DOUBLE -> "DOUBLE PRECISION";
			case TEXT -> "TEXT";
			case DECIMAL -> "NUMERIC";
			case BOOLEAN, DATE, TIME, TIMESTAMP, UUID, BYTEA -> value.kind().name();
			case MOMENT -> "TIMESTAMP";
			case INSTANT -> "TIMESTAMPTZ";
			case JSON -> value.type().isJsonb() ? JsonColumns.JSONB : JsonColumns.JSON;
			default -> "";
		};
	}

	/**
	 * Return the forms that its columns would have.
	 */
	public List<StoredForm> forms() {
		return this.columns.stream()
			.map((column) -> column.getValue().form())
			.filter((form) -> form != StoredForm.NONE)
			.distinct()
			.toList();
	}

	/**
	 * Return the statement that creates the table without rows.
	 * @param given those of the {@link #forms} that a new column gets
	 */
	public String definition(Set<StoredForm> given) {
		StringJoiner definition = new StringJoiner(", ",
				"CREATE " + (this.schema.equals("temp") ? "TEMP " : "") + "TABLE " + filled() + " (", ")");
		for (Map.Entry<String, StoredType> column : this.columns) {
			StoredType type = column.getValue();
			definition
				.add((given.contains(type.form()) ? type : type.withForm(StoredForm.NONE)).definition(column.getKey())
					.strip());
		}
		return definition.toString();
	}

	/**
	 * Return the statement that fills the table. It has the parameters of the translated
	 * one.
	 */
	public SqlStatement insert(SqlStatement translated) {
		return SqlParser
			.parse("INSERT INTO " + this.schema + "." + filled() + " " + translated.sql().substring(this.queryStart))
			.get(0);
	}

	/**
	 * Return the statements that follow it.
	 */
	public List<String> afterInsert() {
		return this.hidesSource ? List.of("ALTER TABLE temp." + filled() + " RENAME TO " + Quoting.name(this.name))
				: List.of();
	}

	private String filled() {
		return Quoting.name(this.hidesSource ? UNFINISHED : this.name);
	}

	/**
	 * Return the SQL that fills a column, as in an INSERT.
	 */
	String stored(Context context, int index, Value value) throws SQLException {
		Map.Entry<String, StoredType> column = this.columns.get(index);
		return value.is(Kind.ARRAY) ? value.sql()
				: ArrayValues.stored(context, value, column.getValue().sqlType(), this.name + "." + column.getKey());
	}

	/**
	 * Return the SQL that fills a column whose type SQLite chooses, which only suits one
	 * without limits and checks.
	 */
	static String untyped(Context context, Value value) throws SQLException {
		boolean plain = switch (value.kind()) {
			case UNKNOWN, NULL, INTEGER, DOUBLE, BINARY -> true;
			case TEXT -> value.type().size() < 0 && value.labels() == null;
			default -> false;
		};
		if (!plain) {
			throw Unsupported.of("CREATE TABLE … AS with a * whose columns are not known",
					"Check the name of the table, or list the columns");
		}
		return DecimalSql.loose(context, value);
	}

}
