package io.github.dqlite4j.jdbc.internal.translation.rewrites;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.analysis.Binding;
import io.github.dqlite4j.jdbc.internal.analysis.Facts;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;

/**
 * Decides the tests of a filter that only look at a parameter, and keeps the branches
 * that still matter. SQLite plans a statement before it knows the values, so it uses no
 * index for a test beside {@code ? IS NULL}.
 * <p>
 * With an owner but no state,
 * {@code WHERE (? IS NULL OR owner = ?) AND (? IS NULL OR state = ?)} becomes
 * {@code WHERE owner = ?}. Likewise, {@code owner = coalesce(?, owner)} becomes
 * {@code owner = ?} or {@code owner IS NOT NULL}.
 * <p>
 * The test may be {@code IS NULL} on a parameter, also in casts or {@code coalesce}; a
 * boolean parameter; or {@code =} and {@code <>} between a parameter and a literal of its
 * type, as in {@code ? = ''}. It stands under AND, OR or CASE. The translation then has
 * {@link Premises}.
 */
final class OptionalFilters {

	private static final Set<Kind> COMPARABLE = Set.of(Kind.BOOLEAN, Kind.INTEGER, Kind.DECIMAL, Kind.TEXT, Kind.UUID,
			Kind.DATE, Kind.TIMESTAMP, Kind.INSTANT);

	private static final String TRUE = "1 = 1";

	private static final String FALSE = "1 = 0";

	private final Draft draft;

	private final Edits edits;

	private final ParameterTests tests;

	OptionalFilters(Draft draft, Edits edits) {
		this.draft = draft;
		this.edits = edits;
		this.tests = new ParameterTests(draft);
	}

	void apply() throws SQLException {
		for (Expression filter : this.draft.filters()) {
			String rest = simplified(filter);
			if (rest == null) {
				continue;
			}
			for (Expression cast : this.tests.checks()) {
				if (Draft.contains(filter.place(), cast.place()) && !rest.contains(cast.place().text())) {
					rest = cast.place().text() + " IS NOT NULL AND " + rest;
				}
			}
			Block block = this.draft.blocks()
				.stream()
				.filter((each) -> each.select().where() == filter)
				.findAny()
				.orElse(null);
			// SQLite counts a table quickly only without WHERE, but an upsert needs one
			if (rest.equals(TRUE) && block != null && this.draft.tree() instanceof Query) {
				this.edits.replace(filter.place().part(block.select().behindFrom().end(), filter.place().end()), "");
			}
			else {
				this.edits.replace(filter.place(), rest);
			}
		}
	}

	/**
	 * Return a condition that keeps the same rows and can stand beside AND, or
	 * {@code null} if the parameters decide nothing.
	 */
	private @Nullable String simplified(Expression condition) throws SQLException {
		return switch (condition.bare()) {
			case Expression.Binary both when both.operator().equals("AND") -> connected(both, "AND", TRUE, FALSE);
			case Expression.Binary either when either.operator().equals("OR") -> connected(either, "OR", FALSE, TRUE);
			case Expression.Case choice when choice.subject() == null -> chosen(choice);
			case Expression test -> switch (this.tests.truth(test)) {
				case TRUE -> TRUE;
				case FALSE, NULL -> FALSE;
				case OPEN -> (test instanceof Expression.Binary comparison) ? withoutCoalesce(comparison) : null;
			};
		};
	}

	/**
	 * Simplify the operands of AND or OR.
	 * @param neutral the result of an operand that can be left out
	 * @param decisive the result of an operand that is also that of the whole
	 */
	private @Nullable String connected(Expression whole, String operator, String neutral, String decisive)
			throws SQLException {
		List<Expression> operands = whole.connectedBy(operator);
		List<@Nullable String> results = new ArrayList<>();
		for (Expression operand : operands) {
			String result = simplified(operand);
			if (decisive.equals(result)) {
				return this.draft.canDrop(whole.place()) ? decisive : null;
			}
			results.add(result);
		}
		if (results.stream().allMatch(Objects::isNull)) {
			return null;
		}
		List<String> rest = new ArrayList<>();
		for (int i = 0; i < operands.size(); i++) {
			rest.add((results.get(i) instanceof String result) ? result : this.edits.text(operands.get(i)));
		}
		rest.removeIf(neutral::equals);
		String joined = String.join(" " + operator + " ", rest);
		return rest.isEmpty() ? neutral : (operator.equals("OR") && rest.size() > 1) ? "(" + joined + ")" : joined;
	}

	/**
	 * Take the branch of {@code CASE WHEN ? IS NULL THEN true ELSE owner = ? END}.
	 */
	private @Nullable String chosen(Expression.Case choice) throws SQLException {
		if (choice.results().stream().anyMatch((each) -> kind(each) != Kind.BOOLEAN)) {
			return null;
		}
		int branch = 0;
		for (Expression condition : choice.conditions()) {
			ParameterTests.Truth truth = this.tests.truth(condition);
			if (truth == ParameterTests.Truth.OPEN) {
				return null;
			}
			if (truth == ParameterTests.Truth.TRUE) {
				break;
			}
			branch++;
		}
		if (!this.draft.canDrop(choice.place())) {
			return null;
		}
		if (branch == choice.results().size()) {
			return FALSE;
		}
		Expression result = choice.results().get(branch);
		if (result instanceof Expression.Name word && word.isWord("TRUE") && this.draft.column(word) == null) {
			return TRUE;
		}
		return (simplified(result) instanceof String rest) ? rest : "(" + this.edits.text(result) + ")";
	}

	private @Nullable String withoutCoalesce(Expression.Binary comparison) throws SQLException {
		if (!Set.of("=", "<=", ">=").contains(comparison.operator())) {
			return null;
		}
		boolean onLeft = comparison.left().bare() instanceof Expression.Call;
		Expression name = onLeft ? comparison.right() : comparison.left();
		if (!((onLeft ? comparison.left() : comparison.right()).bare() instanceof Expression.Call call)
				|| !call.name().equals("COALESCE") || call.arguments().size() != 2
				|| !(this.draft.column(name) instanceof Binding.Column column)
				|| !column.equals(this.draft.column(call.arguments().get(1))) || !isComparable(column.facts())) {
			return null;
		}
		Expression value = call.arguments().getFirst();
		ParameterTests.Truth missing = this.tests.isNull(value);
		if (missing == ParameterTests.Truth.OPEN || !this.draft.canDrop(comparison.place())) {
			return null;
		}
		if (missing == ParameterTests.Truth.TRUE) {
			return this.edits.text(name) + " IS NOT NULL";
		}
		// beside another type, coalesce may convert the value as a comparison does not
		if (kind(value) != kind(name) && !(kind(value) == Kind.INTEGER && kind(name) == Kind.DECIMAL)) {
			return null;
		}
		return this.edits.text(onLeft ? value : name) + " " + comparison.operator() + " "
				+ this.edits.text(onLeft ? name : value);
	}

	private static boolean isComparable(Facts facts) {
		return facts.column() instanceof Table.Column column && StoredColumn.isPlain(column)
				&& column.labels().isEmpty() && facts.collation() == null && COMPARABLE.contains(facts.type().kind());
	}

	private Kind kind(Expression expression) {
		return this.draft.analysis().of(expression).type().kind();
	}

}
