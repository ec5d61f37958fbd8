package io.github.dqlite4j.jdbc.internal.dispatch;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.syntax.Term;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import org.jspecify.annotations.Nullable;

/**
 * Proposes the indexes that the plan of a statement lacks. It only looks at the tables in
 * the outermost query, and in doubt proposes nothing.
 * <p>
 * If {@code WHERE status = ? ORDER BY made} scans or sorts, the index has the equal
 * columns, and then that of a range or of the order: {@code (status, made)}. That
 * includes a plan that walks an index on {@code made} until the LIMIT is reached, because
 * it reads all rows of the other states on its way.
 */
final class MissingIndexes {

	private static final Pattern ACCESS = Pattern.compile("(SCAN|SEARCH) (\\S+)(.*)");

	private static final Pattern AUTOMATIC = Pattern.compile(" USING AUTOMATIC .*INDEX \\((.+)=\\?\\).*");

	private static final Pattern EQUAL = Pattern.compile("[^<>]=\\?");

	private static final Pattern FOLDED = Pattern.compile("(lower|upper)\\((.+)\\)");

	private static final String SORT = "USE TEMP B-TREE FOR ORDER BY";

	/**
	 * The kinds whose equality is one value of an index. That of times is a range.
	 */
	private static final Set<Kind> EXACT = Set.of(Kind.INTEGER, Kind.TEXT, Kind.UUID, Kind.BOOLEAN);

	private static final Set<Kind> ORDERED = Set.of(Kind.INTEGER, Kind.DECIMAL, Kind.DATE, Kind.TIMESTAMP,
			Kind.INSTANT);

	private final Query.Source source;

	private final Table table;

	private MissingIndexes(Query.Source source, Table table) {
		this.source = source;
		this.table = table;
	}

	/**
	 * Return the CREATE INDEX statements.
	 * @param sql the statement before its translation
	 * @param plan the rows of EXPLAIN QUERY PLAN
	 * @param tables finds a table by its name
	 */
	static List<String> of(String sql, List<List<String>> plan, Function<String, @Nullable Table> tables) {
		Clauses clauses = Clauses.of(sql);
		List<String> steps = plan.stream().filter((row) -> row.get(1).equals("0")).map((row) -> row.get(3)).toList();
		List<Matcher> accesses = steps.stream().map(ACCESS::matcher).filter(Matcher::matches).toList();
		List<String> proposals = new ArrayList<>();
		for (Query.Source source : clauses.sources) {
			Table table = (source.query() == null && source.arguments() == null) ? tables.apply(source.name()) : null;
			if (table == null || !table.sql().startsWith("CREATE TABLE")) {
				// the plan may name the tables inside a view or subquery
				return List.of();
			}
			MissingIndexes missing = new MissingIndexes(source, table);
			accesses.stream()
				.filter((access) -> access.group(2).equalsIgnoreCase(source.aliasOrName()))
				.findFirst()
				.map((access) -> missing.columns(access, access == accesses.get(0), steps.contains(SORT), clauses))
				.filter(missing::isNew)
				.ifPresent((columns) -> proposals.add(missing.definition(columns)));
		}
		return proposals.stream().distinct().toList();
	}

	private List<String> columns(Matcher access, boolean outermost, boolean sorts, Clauses clauses) {
		Matcher automatic = AUTOMATIC.matcher(access.group(3));
		if (automatic.matches()) {
			return List.of(automatic.group(1).split("=\\? AND "));
		}
		if (!outermost || clauses.sources.stream().anyMatch((other) -> other.join().keepsRight())) {
			return List.of();
		}
		boolean scans = access.group(1).equals("SCAN");
		Set<String> columns = new LinkedHashSet<>(compared(clauses, Set.of("="), EXACT));
		columns.addAll(folded(clauses));
		// a search for a range, as for the next page, still reads the rows of other
		// values
		boolean walks = scans || !columns.isEmpty() && !sorts && !EQUAL.matcher(access.group(3)).find();
		List<String> last = new ArrayList<>();
		if (scans) {
			last.addAll(compared(clauses, Set.of("IN"), EXACT));
			last.addAll(compared(clauses, Set.of("=", "BETWEEN"), ORDERED));
			if (!clauses.isOrdered || sorts && clauses.order != null) {
				// SQLite would rather keep the order of a scan than search with one bound
				last.addAll(compared(clauses, Set.of("<", "<=", ">", ">="), ORDERED));
			}
		}
		String order = (clauses.order != null) ? column(clauses.order, ORDERED) : null;
		if (order != null && (walks ? sorts || !columns.isEmpty() : sorts && searchesOnly(access, columns, order))) {
			last.add(order);
		}
		else if (!scans) {
			return List.of();
		}
		last.stream()
			.filter((column) -> !columns.contains(column) && !column.equals(this.table.rowidAlias()))
			.findFirst()
			.ifPresent(columns::add);
		return List.copyOf(columns);
	}

	/**
	 * Return whether the new index would serve all conditions of the present search.
	 */
	private static boolean searchesOnly(Matcher access, Set<String> equal, String order) {
		String how = access.group(3);
		return !equal.isEmpty() && Stream.of(how.substring(how.lastIndexOf('(') + 1).split("[=<>]\\?( AND |\\))"))
			.allMatch((column) -> equal.contains(column) || column.equals(order));
	}

	/**
	 * Return the columns that the filter compares with parameters or literals.
	 */
	private List<String> compared(Clauses clauses, Set<String> operators, Set<Kind> kinds) {
		return clauses.conditions.stream()
			.filter((condition) -> operators.contains(operator(condition)))
			.map(Expression::operands)
			.filter((operands) -> operands.stream().skip(1).allMatch(MissingIndexes::isGiven))
			.flatMap((operands) -> Stream.ofNullable(column(operands.get(0), kinds)))
			.toList();
	}

	/**
	 * Return the terms such as {@code lower(email)} that the filter compares with one
	 * value.
	 */
	private List<String> folded(Clauses clauses) {
		List<String> terms = new ArrayList<>();
		for (Expression condition : clauses.conditions) {
			if (condition instanceof Expression.Binary equal && equal.operator().equals("=")
					&& equal.left().bare() instanceof Expression.Call call && folds(call) && isGiven(equal.right())) {
				String column = column(call.arguments().getFirst(), Set.of(Kind.TEXT));
				if (column != null) {
					terms.add(call.name().toLowerCase(Locale.ROOT) + "(" + column + ")");
				}
			}
		}
		return terms;
	}

	private static boolean folds(Expression.Call call) {
		return call.arguments().size() == 1 && Stream.of("lower", "upper").anyMatch(call.name()::equalsIgnoreCase);
	}

	private static String operator(Expression condition) {
		if (condition instanceof Expression.In in && !in.negated() && !in.items().isEmpty()) {
			return "IN";
		}
		if (condition instanceof Expression.Between between && !between.negated()) {
			return "BETWEEN";
		}
		return (condition instanceof Expression.Binary binary) ? binary.operator() : "";
	}

	private static boolean isGiven(Expression value) {
		return value instanceof Expression.Parameter || value instanceof Expression.Literal
				|| value instanceof Expression.Cast cast && isGiven(cast.operand())
				|| value instanceof Expression.Call call && folds(call) && isGiven(call.arguments().getFirst());
	}

	private @Nullable String column(Expression expression, Set<Kind> kinds) {
		Table.Column column = (expression.bare() instanceof Expression.Name name
				&& (name.qualifier() == null || this.source.aliasOrName().equalsIgnoreCase(name.qualifier())))
						? this.table.column(name.name()) : null;
		return (column != null && kinds.contains(column.type().kind())) ? column.name() : null;
	}

	/**
	 * If an index begins with these columns, the planner has a reason not to use it.
	 */
	private boolean isNew(List<String> columns) {
		if (columns.isEmpty() || columns.stream()
			.anyMatch((column) -> this.table.column(column) == null && !FOLDED.matcher(column).matches())) {
			return false;
		}
		Stream<List<String>> indexes = this.table.indexes()
			.stream()
			.map((index) -> index.list().stream().map(Term::name).toList());
		return Stream.concat(this.table.keys().stream(), indexes)
			.noneMatch((index) -> columns.stream()
				.allMatch((column) -> index.stream().limit(columns.size()).anyMatch(column::equalsIgnoreCase)));
	}

	private String definition(List<String> columns) {
		return "CREATE INDEX ON " + Quoting.name(this.table.name())
				+ columns.stream().map(this::quoted).collect(Collectors.joining(", ", " (", ")"));
	}

	private String quoted(String term) {
		Matcher folded = FOLDED.matcher(term);
		return (this.table.column(term) == null && folded.matches())
				? folded.group(1) + "(" + Quoting.name(folded.group(2)) + ")" : Quoting.name(term);
	}

	/**
	 * What matters of a query, UPDATE or DELETE.
	 *
	 * @param sources its tables, or none if it is not simple enough
	 * @param conditions what AND connects in WHERE
	 * @param isOrdered whether it sorts or groups
	 * @param order the first term by which it sorts its rows
	 */
	private record Clauses(List<Query.Source> sources, List<Expression> conditions, boolean isOrdered,
			@Nullable Expression order) {

		private static final Clauses NONE = new Clauses(List.of(), List.of(), false, null);

		static Clauses of(String sql) {
			Statement statement;
			try {
				statement = StatementParser.parse(sql);
			}
			catch (SQLException ex) {
				return NONE;
			}
			if (statement instanceof Statement.Change change && change.with().isEmpty() && !change.joins()) {
				return new Clauses(List.of(change.target()), conditions(change.where()), false, null);
			}
			if (!(statement instanceof Query query && query.with().isEmpty() && query.parts().size() == 1
					&& query.parts().get(0) instanceof Query.Select select)) {
				return NONE;
			}
			List<Query.Source> sources = select.from().tables().toList();
			boolean groups = select.distinct() || !select.groups().isEmpty();
			boolean sortsRows = !groups && !query.order().isEmpty();
			return new Clauses(sources, conditions(select.where()), groups || !query.order().isEmpty(),
					sortsRows ? select.meant(query.order().get(0)) : null);
		}

		private static List<Expression> conditions(@Nullable Expression filter) {
			List<Expression> all = new ArrayList<>();
			Expression rest = filter;
			while (rest != null && rest.bare() instanceof Expression.Binary and && and.operator().equals("AND")) {
				all.addAll(0, conditions(and.right()));
				rest = and.left();
			}
			if (rest != null) {
				all.add(0, rest.bare());
			}
			return all;
		}

	}

}
