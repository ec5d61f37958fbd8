package io.github.dqlite4j.jdbc.internal.translation.writes;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import org.jspecify.annotations.Nullable;

/**
 * Finds the partial index that an upsert means. As in PostgreSQL, its condition may be
 * spelled in another way, and may have further tests: {@code gone = false AND shop = 1}
 * means an index with {@code WHERE NOT gone}.
 *
 * @param table the table of the upsert
 */
record IndexPredicates(Table table) {

	private static final Map<String, String> OPPOSITES = Map.of("=", "<>", "<>", "=", "<", ">=", ">=", "<", ">", "<=",
			"<=", ">", "IS", "IS NOT", "IS NOT", "IS", "AND", "OR", "OR", "AND");

	private static final Map<String, Boolean> TRUTHS = Map.of("true", true, "t", true, "1", true, "false", false, "f",
			false, "0", false);

	/**
	 * Return the condition of the unique index for a key, or {@code null} if none follows
	 * from the upsert's, or the index needs none.
	 * @param spellings the condition of the upsert as it is written, and as it would be
	 * stored
	 */
	@Nullable Expression implied(List<Expression> key, List<Expression> spellings) {
		if (hasWholeKey(key) || indexes(key).anyMatch((index) -> index.where() == null)) {
			return null;
		}
		// of several, the one that says most is the one that was written
		return indexes(key).flatMap((index) -> Stream.ofNullable(index.where()))
			.filter((where) -> implies(spellings, where))
			.max(Comparator.comparingInt((where) -> tests(where, false, "AND").size()))
			.orElse(null);
	}

	private Stream<Statement.Index> indexes(List<Expression> key) {
		return this.table.indexes()
			.stream()
			.filter((index) -> index.unique() && index.terms().size() >= key.size()
					&& columns(index.terms()).equals(columns(key)));
	}

	/**
	 * Return whether the columns of a key are unique among all rows.
	 */
	boolean hasWholeKey(List<Expression> key) {
		return this.table.keys().stream().anyMatch((whole) -> names(whole).equals(columns(key)));
	}

	/**
	 * Return whether a condition, in some of its spellings, has each test of another.
	 */
	boolean implies(List<Expression> spellings, Expression where) {
		Set<String> given = new HashSet<>();
		spellings.forEach((condition) -> given.addAll(tests(condition, false, "AND")));
		return given.containsAll(tests(where, false, "AND"));
	}

	private Set<String> columns(List<Expression> terms) {
		return names(this.table.columns()
			.stream()
			.map(Table.Column::name)
			.filter((name) -> terms.stream().anyMatch((term) -> term.uses(name)))
			.toList());
	}

	private static Set<String> names(List<String> columns) {
		Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
		names.addAll(columns);
		return names;
	}

	/**
	 * Return the tests that AND or OR connects, each in one spelling.
	 */
	private Set<String> tests(Expression given, boolean negated, String connective) {
		Expression test = given.bare();
		if (test instanceof Expression.Unary not && not.operator().equals("NOT")) {
			return tests(not.operand(), !negated, connective);
		}
		if (!(test instanceof Expression.Binary binary) || !OPPOSITES.containsKey(binary.operator())) {
			return Set.of(single(test, negated));
		}
		String operator = negated ? OPPOSITES.getOrDefault(binary.operator(), "") : binary.operator();
		if (!operator.equals("AND") && !operator.equals("OR")) {
			return Set.of(comparison(binary.left(), operator, binary.right()));
		}
		Set<String> tests = new TreeSet<>(tests(binary.left(), negated, operator));
		tests.addAll(tests(binary.right(), negated, operator));
		return operator.equals(connective) ? tests : Set.of(operator + tests);
	}

	private String single(Expression test, boolean negated) {
		if (test instanceof Expression.In in && in.query() == null) {
			boolean none = negated != in.negated();
			return (in.items().size() == 1) ? comparison(in.value(), none ? "<>" : "=", in.items().get(0))
					: spelling(in.value()) + (none ? " NOT IN " : " IN ")
							+ new TreeSet<>(in.items().stream().map(IndexPredicates::spelling).toList());
		}
		if (test instanceof Expression.Unary missing && missing.operator().equals("ISNULL")) {
			// NOTNULL has the same node
			boolean present = negated == Table.signature(test).endsWith(" ISNULL");
			return (present ? "IS NOT " : "IS ") + spelling(missing.operand());
		}
		return (negated ? "NOT " : "") + spelling(test);
	}

	private String comparison(Expression left, String operator, Expression right) {
		if (operator.equals("=") || operator.equals("<>")) {
			for (List<Expression> sides : List.of(List.of(left, right), List.of(right, left))) {
				Boolean truth = isBoolean(sides.get(0)) ? truth(sides.get(1).bare()) : null;
				if (truth != null) {
					return single(sides.get(0).bare(), truth != operator.equals("="));
				}
			}
		}
		String one = spelling(left);
		if (operator.startsWith("IS") && Table.signature(right).equals("NULL")) {
			return operator + " " + one;
		}
		String other = spelling(right);
		boolean turned = operator.startsWith(">") || !Set.of("<", "<=").contains(operator) && one.compareTo(other) > 0;
		return operator.replaceFirst("^>", "<") + (turned ? List.of(other, one) : List.of(one, other));
	}

	private boolean isBoolean(Expression operand) {
		Table.Column column = (operand.bare() instanceof Expression.Name name) ? this.table.column(name.name()) : null;
		return column != null && column.type().kind() == Kind.BOOLEAN;
	}

	private static @Nullable Boolean truth(Expression operand) {
		if (operand.castType() != null) {
			return truth(Expression.operands(operand).get(0).bare());
		}
		String text = (operand instanceof Expression.Literal literal) ? literal.value()
				: (operand instanceof Expression.Name word && (word.isWord("TRUE") || word.isWord("FALSE")))
						? word.name() : "";
		return TRUTHS.get(text.toLowerCase(Locale.ROOT));
	}

	/**
	 * A signature has no parentheses, so its operands tell {@code (a + b) * c} from
	 * {@code a + b * c}.
	 */
	static String spelling(Expression expression) {
		Expression bare = expression.bare();
		return Table.signature(bare) + Expression.operands(bare).stream().map(Table::signature).toList();
	}

}
