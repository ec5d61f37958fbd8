package io.github.dqlite4j.jdbc.internal.definitions.clauses;

import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.functions.SystemValue;
import io.github.dqlite4j.jdbc.internal.functions.TextSql;
import io.github.dqlite4j.jdbc.internal.schema.CatalogType;
import io.github.dqlite4j.jdbc.internal.schema.EngineNames;
import io.github.dqlite4j.jdbc.internal.schema.StoredDefault;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.syntax.DialectExpression;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Identifier;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.TableAction;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.syntax.TypeName;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * Translates default values. SQLite needs parentheses around all but literals, and takes
 * a word that it does not know for a text.
 * <p>
 * {@code DEFAULT 1 + 2} becomes {@code DEFAULT (1 + 2)}, and {@code DEFAULT 'a'::text}
 * becomes {@code DEFAULT 'a'}.
 */
public final class Defaults {

	private static final Set<String> NATIVE_CLOCKS = Set.of("CURRENT_TIMESTAMP", "CURRENT_DATE", "CURRENT_TIME");

	/**
	 * The types whose literals the column reads in the same way without their name.
	 */
	private static final Set<String> LITERAL_TYPES = Set.of("DATE", "TIME", "TIMESTAMP", "TIMESTAMPTZ", "JSON", "UUID");

	private Defaults() {
	}

	/**
	 * Refuse a default that is a text, but none of the labels of its column.
	 * @param labels those of its enum; none for another type
	 */
	public static void requireLabel(String column, @Nullable Expression value, List<String> labels)
			throws SQLException {
		String label = (value != null) ? text(value) : null;
		if (label != null && !labels.isEmpty() && !labels.contains(label)) {
			throw SqlErrors.data(
					"The default " + Quoting.literal(label) + " of " + column + " is no label of its enum. Use one of "
							+ labels.stream().map(Quoting::literal).collect(Collectors.joining(", ")),
					SqlState.INVALID_TEXT_REPRESENTATION);
		}
	}

	/**
	 * Return the defaults that a statement gives to columns.
	 */
	public static List<Expression> in(Statement statement) {
		Stream<TableDefinition.Column> columns = (statement instanceof TableDefinition table) ? table.columns().stream()
				: Stream.empty();
		Stream<TableAction> actions = (statement instanceof Definition.AlterTable alter) ? alter.actions().stream()
				: Stream.empty();
		return Stream.concat(columns.flatMap(Defaults::valueOf), actions.flatMap(Defaults::valueOf)).toList();
	}

	private static Stream<Expression> valueOf(TableAction action) {
		if (action instanceof TableAction.OfColumn column) {
			return (column.change() instanceof TableAction.SetDefault set) ? Stream.ofNullable(set.value())
					: (column.change() instanceof TableAction.Redefine redefine) ? valueOf(redefine.definition())
							: Stream.empty();
		}
		return (action instanceof TableAction.AddColumn add) ? valueOf(add.item().column()) : Stream.empty();
	}

	private static Stream<Expression> valueOf(TableDefinition.@Nullable Column column) {
		return Stream.ofNullable((column != null) ? column.defaultValue() : null);
	}

	/**
	 * Return whether a stored default is a word that SQLite takes for a text.
	 */
	public static boolean isBareWord(String stored) {
		String word = stored.toUpperCase(Locale.ROOT);
		return word.matches("[\\p{L}_][\\p{L}\\d_$]*") && !NATIVE_CLOCKS.contains(word)
				&& !Set.of("TRUE", "FALSE", "NULL").contains(word);
	}

	/**
	 * Return what follows DEFAULT in the schema.
	 */
	public static String stored(Expression value, TypeName type) {
		String written = value.place().text();
		Expression bare = value.bare();
		if (NATIVE_CLOCKS.contains(bare.place().text().toUpperCase(Locale.ROOT))) {
			return written;
		}
		CurrentTime clock = CurrentTime.of(bare);
		if (clock != null) {
			return StoredDefault.of(clock.original(), clock.portable(CatalogType.named(type.name())));
		}
		String simple = simple(bare, true);
		if (simple != null) {
			return simple.equals(bare.place().text()) ? written : simple;
		}
		return (value instanceof Expression.Group || SqlTokens.all(written).size() == 1) ? written
				: "(" + written + ")";
	}

	/**
	 * Translate a literal, or a function that gives a value by itself.
	 */
	private static @Nullable String simple(Expression expression, boolean mayNest) {
		if (expression instanceof Expression.Group group) {
			return (mayNest && group.items().size() == 1) ? simple(group.items().get(0), false) : null;
		}
		if (expression instanceof DialectExpression.Typed typed) {
			String value = simple(typed.operand(), mayNest);
			boolean before = typed.type().place().start() == typed.place().start();
			return (value != null
					&& (before ? LITERAL_TYPES.contains(typed.type().name()) : keepsValue(typed.type(), value))) ? value
							: null;
		}
		if (expression instanceof Expression.Unary signed
				&& (signed.operator().equals("-") || signed.operator().equals("+"))) {
			String number = (withoutCasts(signed.operand()) instanceof Expression.Literal)
					? simple(signed.operand(), false) : null;
			return (number != null)
					? signed.place().part(signed.place().start(), signed.operand().place().start()).text() + number
					: null;
		}
		if (expression instanceof DialectExpression.Introduced introduced) {
			return introduced.text().place().text();
		}
		if (expression instanceof DialectExpression.Interval interval) {
			return (interval.unit() == null) ? interval.amount().text() : null;
		}
		return (expression instanceof Expression.Literal) ? expression.place().text() : generated(expression);
	}

	/**
	 * Return whether the column makes of a value what the cast would.
	 */
	private static boolean keepsValue(TypeName cast, String value) {
		boolean fraction = !value.startsWith("'") && !value.startsWith("(") && value.contains(".");
		return value.equalsIgnoreCase("NULL") || !cast.hasSize() && !(fraction && cast.name().contains("INT"));
	}

	private static @Nullable String generated(Expression expression) {
		if (expression instanceof DialectExpression.SequenceValue next) {
			return next.label().equals("nextval") ? nextValue(next.sequence().name()) : null;
		}
		if (expression instanceof Expression.Name name && name.qualifier() != null) {
			return name.name().equalsIgnoreCase("NEXTVAL") ? nextValue(name.qualifier()) : null;
		}
		Use use = Use.of(expression);
		if (use == null || use.arguments.isEmpty()) {
			return (use == null) ? null : (!use.called && Set.of("TRUE", "FALSE").contains(use.name))
					? expression.place().text() : of(use.value());
		}
		String sequence = (use.name.equals("NEXTVAL") && use.arguments.size() == 1) ? text(use.arguments.get(0)) : null;
		if (sequence != null) {
			return nextValue(Identifier.parse(sequence).text());
		}
		Use inner = use.name.equals("UUID_TO_BIN") ? Use.of(use.arguments.get(0)) : null;
		return (inner != null && inner.name.equals("UUID")) ? of(inner.value()) : null;
	}

	private static @Nullable String of(@Nullable SystemValue value) {
		return (value == SystemValue.RANDOM_UUID) ? StoredDefault.of("gen_random_uuid()", TextSql.RANDOM_UUID)
				: (value == SystemValue.ORDERED_UUID) ? "(" + TextSql.ORDERED_UUID + ")"
						: (value == SystemValue.USER) ? SystemValue.USER_NAME : null;
	}

	/**
	 * Return the default that takes a value of a sequence.
	 */
	public static String nextValue(String sequence) {
		String name = sequence.matches("[A-Za-z_][A-Za-z_0-9]*") ? sequence : Quoting.name(sequence);
		return "(nextval(" + Quoting.literal(name) + "))";
	}

	/**
	 * Return the sequence whose next value a stored expression takes, or {@code null} for
	 * any other.
	 */
	public static @Nullable String sequence(Expression expression) {
		String name = (expression instanceof Expression.Call call && call.name().equals("NEXTVAL")
				&& !call.arguments().isEmpty()) ? text(call.arguments().get(0)) : null;
		return (name != null) ? Identifier.parse(name).text() : null;
	}

	/**
	 * Return whether a default gives all rows the same value without calculating it.
	 */
	public static boolean isConstant(@Nullable Expression value) {
		Expression unsigned = (value instanceof Expression.Unary sign
				&& (sign.operator().equals("-") || sign.operator().equals("+"))) ? sign.operand() : value;
		return unsigned == null || withoutCasts(unsigned) instanceof Expression.Literal
				|| unsigned instanceof Expression.Name name && (name.isWord("TRUE") || name.isWord("FALSE")
						|| !name.isWord(name.name()) && name.qualifier() == null);
	}

	/**
	 * Return whether a stored default calls a function, which SQLite only looks for when
	 * a row is inserted.
	 */
	public static boolean isCalculated(String stored) {
		return stored.startsWith("(") && stored.indexOf('(', 1) > 0
				&& (StoredDefault.original(stored) == null || EngineNames.firstIn(stored) != null)
				&& SqlTokens.all(stored).stream().noneMatch((token) -> token.is("NEXTVAL"));
	}

	public static Expression withoutCasts(Expression expression) {
		return (expression instanceof DialectExpression.Typed typed) ? withoutCasts(typed.operand()) : expression;
	}

	/**
	 * Return the content of a text literal that may have casts, or {@code null} for any
	 * other expression.
	 */
	public static @Nullable String text(Expression expression) {
		return (withoutCasts(expression.bare()) instanceof Expression.Literal literal
				&& literal.kind() == Expression.Literal.Kind.TEXT) ? literal.value() : null;
	}

	/**
	 * A word or the call of a function, without quotes. Dumps name the schema of an
	 * extension before its functions.
	 *
	 * @param name its name in upper case
	 * @param called whether it has parentheses
	 * @param arguments what stands in them
	 */
	record Use(String name, boolean called, List<Expression> arguments) {

		static @Nullable Use of(Expression expression) {
			if (!Character.isLetter(expression.place().isEmpty() ? ' ' : expression.place().text().charAt(0))) {
				return null;
			}
			Expression plain = (expression instanceof DialectExpression.Qualified qualified) ? qualified.call()
					: expression;
			if (plain instanceof Expression.Call call) {
				return new Use(call.name(), true, call.arguments());
			}
			return (plain instanceof Expression.Name word)
					? new Use(word.name().toUpperCase(Locale.ROOT), false, List.of()) : null;
		}

		@Nullable SystemValue value() {
			return SystemValue.named(this.name, this.called);
		}

	}

}
