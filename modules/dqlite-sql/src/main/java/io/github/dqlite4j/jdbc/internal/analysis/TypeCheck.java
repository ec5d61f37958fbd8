package io.github.dqlite4j.jdbc.internal.analysis;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.functions.Operand;
import io.github.dqlite4j.jdbc.internal.functions.Resolution.Match;
import io.github.dqlite4j.jdbc.internal.functions.Signatures;
import io.github.dqlite4j.jdbc.internal.functions.SqlFunction;
import io.github.dqlite4j.jdbc.internal.functions.TypePattern;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.values.Difference;
import io.github.dqlite4j.jdbc.internal.values.GeneratedSql;
import org.jspecify.annotations.Nullable;

/**
 * Finds the operands of one statement whose types PostgreSQL would refuse. Each gets a
 * warning, and none is refused for its type alone: a column of timestamps may hold
 * epochs, a text may hold digits, and a script must still run on empty tables.
 * <p>
 * Where an operand is used as a number, its value decides. Such a node gets a
 * {@link Guard}, so {@code made > 1900000000} and {@code avg(made)} fail at the first row
 * that has a real timestamp.
 */
public final class TypeCheck {

	private static final Set<String> COMPARISONS = Set.of("=", "<>", "<", "<=", ">", ">=", "IS", "IS NOT");

	private static final Operand INTEGER = Operand.of(SqlType.INTEGER);

	private static final Operand BOOLEAN = Operand.of(SqlType.of(Kind.BOOLEAN));

	private static final Operand STRING = Operand.parameter(SqlType.of(Kind.TEXT));

	private static final Operand WORD = new Operand(STRING.type(), Operand.Origin.PARAMETER, "word");

	private final Analysis analysis;

	private final Map<Expression, Guard> guards = new IdentityHashMap<>(0);

	/**
	 * A statement with {@code typeof} knows that a column has values of several types.
	 */
	private boolean asksForTypes;

	TypeCheck(Analysis analysis) {
		this.analysis = analysis;
	}

	/**
	 * Return what must be checked when the statement runs, by the expression that should
	 * then fail.
	 */
	public Map<Expression, Guard> guards() {
		return this.asksForTypes ? Map.of() : this.guards;
	}

	private boolean isOn() {
		return this.analysis.isChecked();
	}

	/**
	 * Check a node whose operands were analyzed.
	 */
	void node(Expression node) {
		if (!isOn()) {
			return;
		}
		if (node instanceof Expression.Binary binary) {
			operator(node, binary.operator());
		}
		else if (node instanceof Expression.Unary unary && !unary.operator().equals("IN")) {
			operator(node, unary.operator());
		}
		else if (node instanceof Expression.Like like) {
			operator(node, like.operator());
		}
		else if (node instanceof Expression.Between) {
			comparison(node, "BETWEEN", Expression.operands(node), null);
		}
		else if (node instanceof Expression.In in) {
			comparison(node, "IN", Expression.operands(node),
					(in.query() != null) ? this.analysis.of(in.query()).row() : null);
		}
		else if (node instanceof Expression.Call call) {
			call(call);
		}
		else if (node instanceof Expression.Cast cast) {
			cast(cast.operand(), cast.type().text());
		}
		else if (node instanceof Expression.Case choice) {
			choice(choice);
		}
	}

	/**
	 * Check a condition. The engine takes it for a number, so the text {@code 'true'} is
	 * false.
	 */
	void condition(Expression condition) {
		Facts facts = this.analysis.of(condition);
		Kind kind = isOn() ? asBoolean(facts.operand()).kind() : Kind.UNKNOWN;
		if (kind != Kind.BOOLEAN && kind != Kind.UNKNOWN && kind != Kind.NULL && !isLiteral(condition, "0")
				&& !isLiteral(condition, "1")) {
			String subject = warn("A condition", List.of(facts));
			if (kind == Kind.TEXT || kind == Kind.JSON) {
				this.guards.put(condition, new Guard(condition, null, false, SqlState.DATATYPE_MISMATCH,
						subject + " got a text. Compare it, or cast it to boolean"));
			}
		}
	}

	/**
	 * Check the count of LIMIT or OFFSET.
	 */
	public void limit(Expression count) {
		List<Facts> values = List.of(this.analysis.of(count));
		if (isOn() && !fit(values, (operands) -> Signatures.assignment(operands.get(0), SqlType.BIGINT))) {
			warn("LIMIT or OFFSET", values);
		}
	}

	/**
	 * Check values that need a common type, such as a column of a UNION.
	 */
	void common(String construct, List<Facts> values) {
		if (isOn() && !fit(values, (operands) -> Signatures.common(operands).match())) {
			warn(construct, values);
		}
	}

	/**
	 * Check the values of an INSERT.
	 */
	void insert(Statement.Insert insert, Query query, @Nullable Table table) {
		// ALTER TABLE converts a column by inserting it into a table of the driver
		if (isOn() && table != null && !table.name().startsWith("dqlite_")) {
			List<String> columns = !insert.columns().isEmpty() ? insert.columns()
					: table.columns().stream().filter((column) -> !column.generated()).map(Table.Column::name).toList();
			store(table, columns, query);
		}
	}

	/**
	 * Check an assignment of SET.
	 */
	void assignment(Statement.Assignment assignment, @Nullable Table table) {
		if (isOn() && table != null) {
			if (assignment.value() instanceof Expression.Subquery subquery) {
				store(table, assignment.columns(), subquery.query());
			}
			else {
				store(table, assignment.columns(), facts(fields(assignment.value())));
			}
		}
	}

	private void store(Table table, List<String> columns, Query query) {
		for (Query.Part part : query.parts()) {
			if (part instanceof Query.Values values) {
				values.rows().forEach((row) -> store(table, columns, facts(row.items())));
			}
			else {
				// in the row of a query, a literal has become a text
				List<Query.Item> items = ((Query.Select) part).items();
				List<Expression> listed = items.stream().map(Query.Item::expression).filter(Objects::nonNull).toList();
				store(table, columns, (listed.size() == items.size()) ? facts(listed)
						: this.analysis.of(query).row().fields().stream().map(RowType.Field::facts).toList());
			}
		}
	}

	/**
	 * These need no guard, because the driver checks each value that it stores.
	 */
	private void store(Table table, List<String> columns, List<Facts> values) {
		for (int i = 0; i < values.size() && values.size() == columns.size(); i++) {
			Operand value = values.get(i).operand();
			Table.Column column = value.isUntyped() ? null : table.column(columns.get(i));
			if (column != null && !fit(List.of(values.get(i)),
					(operands) -> Signatures.assignment(operands.get(0), column.type()))) {
				warn("Setting " + column.fullName(), List.of(values.get(i)));
			}
		}
	}

	private void operator(Expression node, String operator) {
		List<Expression> terms = Expression.operands(node);
		if (COMPARISONS.contains(operator)) {
			comparison(node, operator, terms, null);
		}
		else if (operator.equals("AND") || operator.equals("OR") || operator.equals("NOT")) {
			terms.forEach(this::condition);
		}
		else {
			List<Facts> values = facts(terms);
			Resolver resolver = (operands) -> Signatures.operator(operator, operands).match();
			if (!fit(values, resolver)) {
				String subject = warn("The operator " + operator, values);
				if (!(node instanceof Expression.Binary binary && isLeftToArithmetic(binary, values))) {
					guardNumbers(subject, terms, resolver);
				}
			}
		}
	}

	/**
	 * The rules for times have their own guards. And {@code code + 0}, {@code code * 1}
	 * and {@code substr(code, 3) - 1} are how programs for SQLite cast a text.
	 */
	private static boolean isLeftToArithmetic(Expression.Binary binary, List<Facts> values) {
		return "+-*/%".contains(binary.operator())
				&& (values.stream().anyMatch((value) -> value.type().kind().isTemporal()) || Expression.operands(binary)
					.stream()
					.anyMatch((term) -> term instanceof Expression.Call
							|| isLiteral(term, binary.operator().equals("*") ? "1" : "0")));
	}

	private void call(Expression.Call call) {
		String name = call.name();
		this.asksForTypes |= name.equals("TYPEOF");
		if (call.filter() != null) {
			condition(call.filter());
		}
		List<Facts> values = facts(call.arguments());
		String type = call.castType();
		if (type != null) {
			cast(call.arguments().get(0), type);
			return;
		}
		SqlFunction function = Signatures.function(name);
		Resolver resolver = (operands) -> Signatures.call(name, operands).match();
		if (function != null && takesStringAsNumber(call, values) && !GeneratedSql.isRunning()) {
			Difference.TEXT_AS_NUMBER.appliesTo("The function " + name.toLowerCase(Locale.ROOT));
		}
		if (function == null || fit(values, resolver) || values.size() < function.least()
				|| values.size() > function.most()) {
			return;
		}
		String subject = warn("The function " + name.toLowerCase(Locale.ROOT).replaceFirst("^pg_", ""), values);
		// coalesce(name, 0) passes the text on, and does not calculate with it
		if (function.signatures().stream().noneMatch((each) -> each.parameters().contains(TypePattern.SAME))) {
			guardNumbers(subject, call.arguments(), resolver);
		}
	}

	/**
	 * Return whether a call such as {@code sum(?)} fits only if its String holds a
	 * number.
	 */
	private static boolean takesStringAsNumber(Expression.Call call, List<Facts> values) {
		List<Operand> operands = NodeTypes.operands(values);
		if (!Collections.replaceAll(operands, STRING, WORD)) {
			return false;
		}
		return !Signatures.call(call.name(), operands).equals(Signatures.call(call.name(), NodeTypes.operands(values)));
	}

	private void cast(Expression operand, String type) {
		List<Facts> values = List.of(this.analysis.of(operand));
		Resolver resolver = (operands) -> Signatures.cast(operands.get(0), type).match();
		if (!fit(values, resolver)) {
			warn("A cast to " + type, values);
		}
	}

	private void choice(Expression.Case choice) {
		if (choice.subject() != null) {
			comparison(choice, "CASE", Expression.operands(choice).subList(0, choice.conditions().size() + 1), null);
		}
		else {
			choice.conditions().forEach(this::condition);
		}
		common("CASE", facts(choice.results()));
	}

	/**
	 * Check a comparison of values, or of rows field by field.
	 * @param query the columns of the query behind IN
	 */
	private void comparison(Expression node, String operator, List<Expression> sides, @Nullable RowType query) {
		int width = fields(sides.get(0)).size();
		for (int i = 0; i < width; i++) {
			List<Expression> terms = new ArrayList<>(sides.size());
			for (Expression side : sides) {
				if (fields(side).size() == width) {
					terms.add(fields(side).get(i));
				}
			}
			List<Facts> values = facts(terms);
			if (query != null) {
				values.add(query.at(i));
			}
			if (!fit(values, (operands) -> Signatures.common(operands).match())) {
				guardTime(node, warn("The comparison " + operator, values), terms, values);
			}
			else if (mixesEnums(values)) {
				warn("The comparison " + operator + " of an enum", values);
			}
		}
	}

	/**
	 * An enum has the kind of a text, but PostgreSQL compares it only with its own type.
	 */
	private static boolean mixesEnums(List<Facts> values) {
		return values.get(0).type().kind() == Kind.TEXT && values.stream()
			.map(Facts::column)
			.filter(Objects::nonNull)
			.filter((column) -> column.type().kind() == Kind.TEXT && !column.type().copied())
			.map((column) -> (column.enumName() != null) ? column.labels() : List.of())
			.distinct()
			.count() > 1;
	}

	/**
	 * The text of a time is above all numbers. That is right only for 0, which some
	 * programs store for "never".
	 */
	private void guardTime(Expression node, String subject, List<Expression> terms, List<Facts> values) {
		boolean leads = values.get(0).type().kind().isTemporal();
		for (int i = 1; i < (leads ? values.size() : terms.size()); i++) {
			int time = leads ? 0 : i;
			int number = leads ? i : 0;
			Expression other = (number < terms.size()) ? terms.get(number) : null;
			if (values.get(time).type().kind().isTemporal() && values.get(number).type().kind().isNumber()
					&& !isLiteral(other, "0")) {
				Guard guard = new Guard(terms.get(time), other, node instanceof Expression.Binary,
						SqlState.UNDEFINED_FUNCTION,
						subject + " got a time and a number. Convert an epoch with to_timestamp, or the time with extract");
				this.guards.put(node, guard);
				if (other != null) {
					this.guards.put(other, guard);
				}
				return;
			}
		}
	}

	/**
	 * Guard the operands in whose place a number would fit: {@code code} in
	 * {@code substr(name, code)}, and both in {@code name * code}.
	 */
	private void guardNumbers(String subject, List<Expression> terms, Resolver resolver) {
		List<Expression> suspects = terms.stream().filter((term) -> switch (this.analysis.of(term).type().kind()) {
			case TEXT, JSON, UUID, BYTEA, DATE, TIME, TIMESTAMP, INSTANT ->
				this.analysis.of(term).operand().origin() == Operand.Origin.EXPRESSION;
			default -> false;
		}).toList();
		Stream.concat(suspects.stream().map(List::of), Stream.of(suspects))
			.filter((numbers) -> resolver.match(terms.stream()
				.map((term) -> numbers.contains(term) ? INTEGER : this.analysis.of(term).operand())
				.toList()) != Match.NONE)
			.findFirst()
			.orElse(List.of())
			.forEach((term) -> this.guards.put(term, new Guard(term, null, false, SqlState.UNDEFINED_FUNCTION,
					subject + " got a value that is no number. Leave out such rows, or convert a time with extract")));
	}

	private static boolean fit(List<Facts> values, Resolver resolver) {
		List<Operand> operands = NodeTypes.operands(values);
		if (resolver.match(operands) != Match.NONE) {
			return true;
		}
		operands.replaceAll(TypeCheck::asBoolean);
		return resolver.match(operands) != Match.NONE;
	}

	/**
	 * {@code setBoolean} binds an integer.
	 */
	private static Operand asBoolean(Operand operand) {
		return (operand.origin() == Operand.Origin.PARAMETER && operand.kind() == Kind.INTEGER) ? BOOLEAN : operand;
	}

	private static boolean isLiteral(@Nullable Expression term, String number) {
		return term != null && term.bare() instanceof Expression.Literal literal
				&& literal.place().text().equals(number);
	}

	private static List<Expression> fields(Expression expression) {
		return (expression instanceof Expression.Group row && row.items().size() > 1) ? row.items()
				: List.of(expression);
	}

	private List<Facts> facts(List<Expression> terms) {
		List<Facts> facts = new ArrayList<>(terms.size() + 1);
		for (Expression term : terms) {
			facts.add(this.analysis.of(term));
		}
		return facts;
	}

	/**
	 * Log the warning, and return its subject:
	 * {@code The function avg with item.made (timestamp)}.
	 */
	private static String warn(String construct, List<Facts> values) {
		String subject = values.stream()
			.map(TypeCheck::describe)
			.distinct()
			.collect(Collectors.joining(" and ", construct + " with ", ""));
		if (!GeneratedSql.isRunning()) {
			Difference.OPERAND_TYPES.appliesTo(subject);
		}
		return subject;
	}

	private static String describe(Facts value) {
		String type = switch (value.type().kind()) {
			case INTEGER -> (value.type().size() == Long.SIZE) ? "bigint" : "integer";
			case INSTANT -> "timestamptz";
			case MOMENT -> "timestamp";
			default -> value.type().kind().name().toLowerCase(Locale.ROOT);
		};
		Table.Column column = value.column();
		return (column != null) ? column.fullName() + " (" + type + ")" : type;
	}

	/**
	 * An operand that must be a number when the statement runs.
	 *
	 * @param operand the guarded expression itself, or the time in a guarded comparison
	 * @param beside the number in that comparison, unless a query has it
	 * @param allowsZero whether that is the only number, so that all is right if it is 0
	 * @param state the SQLState of the failure
	 * @param message its message
	 */
	public record Guard(Expression operand, @Nullable Expression beside, boolean allowsZero, String state,
			String message) {
	}

	@FunctionalInterface
	private interface Resolver {

		Match match(List<Operand> operands);

	}

}
