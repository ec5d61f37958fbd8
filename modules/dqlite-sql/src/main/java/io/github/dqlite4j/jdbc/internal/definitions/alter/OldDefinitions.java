package io.github.dqlite4j.jdbc.internal.definitions.alter;

import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.definitions.clauses.StoredCalculations;
import io.github.dqlite4j.jdbc.internal.definitions.model.Clause;
import io.github.dqlite4j.jdbc.internal.definitions.model.ColumnDraft;
import io.github.dqlite4j.jdbc.internal.definitions.model.ConstraintNames;
import io.github.dqlite4j.jdbc.internal.definitions.model.TableDraft;
import io.github.dqlite4j.jdbc.internal.definitions.model.TypeConversion;
import io.github.dqlite4j.jdbc.internal.schema.EnumColumn;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.StoredForm;
import io.github.dqlite4j.jdbc.internal.schema.StoredRounding;
import io.github.dqlite4j.jdbc.internal.schema.WideDecimals;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * The checks, generated columns and defaults that a table has without their originals.
 * Earlier releases have stored them as they were written, or translated them for plain
 * SQLite. They keep working as they are, until their owner has them translated anew.
 */
public final class OldDefinitions {

	private static final Pattern WITHOUT_ZONE = Pattern.compile("\\d{4}-\\d\\d-\\d\\d [\\d:]{8}\\.\\d{9}");

	/**
	 * Stands before the type in the action that translates a generated column anew, and
	 * changes nothing else. Without it, the same type leaves the column as it is.
	 */
	private static final String ANEW = "/* translate anew */";

	private OldDefinitions() {
	}

	/**
	 * Return those of a table. A new definition that needed no translation looks like an
	 * old one, and is among them: its action changes nothing.
	 */
	public static List<Definition> of(TableDraft table) throws SQLException {
		List<Definition> found = new ArrayList<>();
		Map<Clause, String> names = ConstraintNames.of(table);
		for (Clause clause : table.clauses()) {
			if (clause.is(Kind.DEFAULT) && clause.node().expression() instanceof Expression.Literal) {
				String column = clause.columns().getFirst();
				found.add(new Definition("default of " + column, clause.expression(), clause.expression(),
						"ALTER COLUMN " + Quoting.name(column) + " SET DEFAULT " + clause.expression(), null));
			}
			else if (isOfApplication(clause) && clause.stored().original() == null) {
				found.add(clause.is(Kind.CHECK) ? check(table, clause, Objects.requireNonNull(names.get(clause)))
						: generated(table, clause));
			}
		}
		return found;
	}

	private static Definition check(TableDraft table, Clause clause, String name) throws SQLException {
		String written = written(table, clause);
		return new Definition("constraint " + name, clause.expression(), written,
				"DROP CONSTRAINT %1$s, ADD CONSTRAINT %1$s CHECK (%2$s)".formatted(Quoting.name(name), written),
				"NOT (" + written + ")");
	}

	private static Definition generated(TableDraft table, Clause clause) throws SQLException {
		ColumnDraft column = table.column(clause.columns().getFirst());
		String ofEnum = EnumColumn.name(column.type());
		String type = (ofEnum != null) ? Quoting.name(ofEnum) : TypeConversion.plainType(column);
		return new Definition("generated column " + column.name(), clause.expression(), written(table, clause),
				"ALTER COLUMN " + Quoting.name(column.name()) + " TYPE " + ANEW + " " + type, null);
	}

	/**
	 * Return whether a new type is that of the action for a generated column.
	 */
	static boolean asksAnew(Place type) {
		return StoredForm.unmarked(type.sql().substring(0, type.start())).strip().endsWith(ANEW);
	}

	/**
	 * Return whether a clause is a CHECK or a generated column that is no part of a type.
	 */
	static boolean isOfApplication(Clause clause) {
		Expression expression = clause.node().expression();
		return expression != null && (clause.is(Kind.GENERATED)
				|| clause.is(Kind.CHECK) && !clause.isOfEnum() && !WideDecimals.isTrimCheck(clause.node()));
	}

	/**
	 * Return what the application has written, or an expression with its meaning.
	 * @param table the table as it is stored
	 */
	static String written(TableDraft table, Clause clause) throws SQLException {
		String stored = clause.expression();
		String written = withZones(table,
				StoredCalculations.written(StoredRounding.unmarked(stored), (sql) -> scale(table, sql)));
		return (clause.is(Kind.GENERATED) && StoredRounding.isByColumns(stored)) ? withoutOuterRounding(written)
				: written;
	}

	/**
	 * A literal that is compared with an instant was stored in UTC, but without its Z. It
	 * would now count as a local time.
	 */
	private static String withZones(TableDraft table, String sql) throws SQLException {
		Expression expression = StatementParser.expression(sql);
		if (expression == null) {
			return sql;
		}
		Splice text = new Splice(expression.place());
		for (Expression test : expression.walk()) {
			List<Expression> operands = Expression.operands(test);
			if (operands.stream().anyMatch((operand) -> hasInstant(table, operand))) {
				for (Expression operand : operands) {
					if (operand.bare() instanceof Expression.Literal time
							&& WITHOUT_ZONE.matcher(time.value()).matches()) {
						text.put(time, Quoting.literal(time.value() + "Z"));
					}
				}
			}
		}
		return text.text();
	}

	private static boolean hasInstant(TableDraft table, Expression operand) {
		return table.columns()
			.stream()
			.anyMatch((column) -> SqlType.declared(column.type()).kind() == SqlType.Kind.INSTANT
					&& operand.uses(column.name()));
	}

	private static String withoutOuterRounding(String sql) throws SQLException {
		Expression value = StatementParser.expression(sql);
		return (value != null && value.bare() instanceof Expression.Call call && call.name().equals("ROUND"))
				? call.arguments().getFirst().bare().place().text() : sql;
	}

	private static int scale(TableDraft table, String sql) throws SQLException {
		Expression expression = StatementParser.expression(sql);
		return (expression != null) ? scale(table, expression) : -1;
	}

	/**
	 * Return the digits after the point that a calculation has, or -1 if they vary.
	 */
	private static int scale(TableDraft table, Expression expression) {
		List<Integer> scales = Expression.operands(expression).stream().map((part) -> scale(table, part)).toList();
		int greatest = (scales.isEmpty() || scales.contains(-1)) ? -1 : Collections.max(scales);
		return switch (expression) {
			case Expression.Name name -> {
				ColumnDraft column = table.find(name.name());
				yield (column != null) ? scale(column.type()) : -1;
			}
			case Expression.Cast cast -> scale(cast.type().text());
			case Expression.Literal literal when literal.kind() == Expression.Literal.Kind.NUMBER
					&& literal.value().matches("[\\d.]+") ->
				new BigDecimal(literal.value()).scale();
			case Expression.Binary binary when binary.operator().equals("*") && greatest >= 0 ->
				scales.getFirst() + scales.getLast();
			case Expression.Binary binary when binary.operator().equals("/") -> -1;
			case Expression.Call call when call.name().equals("ROUND") -> {
				String digits = (scales.size() > 1) ? call.arguments().getLast().place().text() : "0";
				yield digits.matches("\\d{1,4}") ? Integer.parseInt(digits) : -1;
			}
			default -> greatest;
		};
	}

	private static int scale(String declared) {
		SqlType type = SqlType.declared(declared);
		return (type.kind() == SqlType.Kind.INTEGER) ? 0 : type.scale();
	}

	/**
	 * A definition without its original.
	 *
	 * @param name what a message calls it
	 * @param stored its expression as it is stored
	 * @param written that expression without what an earlier release has added
	 * @param action the part of an ALTER TABLE that translates it anew. So does another
	 * type for a generated column
	 * @param refused the condition, in PostgreSQL's SQL, for the rows that a CHECK would
	 * then refuse
	 */
	public record Definition(String name, String stored, String written, String action, @Nullable String refused) {
	}

}
