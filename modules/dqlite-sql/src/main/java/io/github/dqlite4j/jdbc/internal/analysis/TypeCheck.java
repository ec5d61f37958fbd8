package io.github.dqlite4j.jdbc.internal.analysis;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.functions.JdbcEscapes;
import io.github.dqlite4j.jdbc.internal.functions.Operand;
import io.github.dqlite4j.jdbc.internal.functions.Resolution;
import io.github.dqlite4j.jdbc.internal.functions.Resolution.Match;
import io.github.dqlite4j.jdbc.internal.functions.Signatures;
import io.github.dqlite4j.jdbc.internal.functions.SqlFunction;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.values.Conversions;
import io.github.dqlite4j.jdbc.internal.values.Decimals;
import io.github.dqlite4j.jdbc.internal.values.GeneratedSql;
import io.github.dqlite4j.jdbc.internal.values.JsonSyntax;
import org.jspecify.annotations.Nullable;

/**
 * Refuses the operands of one statement whose types PostgreSQL would refuse, with its
 * SQLState. Operands also fit if they have a single meaning: with one of their
 * {@link OtherKinds}, or as a {@link ConvertedString}.
 */
public final class TypeCheck {

	private static final SqlType BOOLEAN = SqlType.of(Kind.BOOLEAN);

	private static final Operand WORD = new Operand(SqlType.of(Kind.TEXT), Operand.Origin.PARAMETER, "word");

	private static final Resolver COMMON = (operands) -> Signatures.common(operands).match();

	/**
	 * For these, PostgreSQL misses a common type and not a function.
	 */
	private static final Set<String> CHOICES = Set.of("COALESCE", "GREATEST", "LEAST", "PG_ARRAY");

	private final Analysis analysis;

	/**
	 * The numbers of the {@code String} parameters.
	 */
	private final Map<Operand, Integer> strings = new IdentityHashMap<>(0);

	private final Map<Integer, ConvertedString> converted = new TreeMap<>();

	TypeCheck(Analysis analysis) {
		this.analysis = analysis;
	}

	/**
	 * Return the {@code String} parameters that must be something else.
	 */
	public List<ConvertedString> convertedStrings() {
		return List.copyOf(this.converted.values());
	}

	/**
	 * Check a node whose operands were analyzed.
	 */
	void node(Expression node) throws SQLException {
		if (!this.analysis.isChecked()) {
			return;
		}
		this.analysis.meanings().node(node);
		switch (node) {
			case Expression.Parameter parameter when this.analysis.of(node).type().kind() == Kind.TEXT ->
				this.strings.put(this.analysis.of(node).operand(), parameter.number());
			case Expression.Binary binary when binary.operator().startsWith("IS") && isTruth(binary.right()) ->
				condition(binary.left());
			case Expression.Binary binary when binary.isComparison() ->
				comparison(binary.operator(), Expression.operands(node), null);
			case Expression.Binary binary -> operator(node, binary.operator());
			case Expression.Unary unary when !unary.operator().equals("IN") -> operator(node, unary.operator());
			case Expression.Like like -> operator(node, like.operator());
			case Expression.Between _ -> comparison("BETWEEN", Expression.operands(node), null);
			case Expression.In in -> comparison("IN", Expression.operands(node),
					(in.query() != null) ? this.analysis.of(in.query()).row() : null);
			case Expression.Call call -> call(call);
			case Expression.Cast cast -> cast(cast.operand(), cast.type().text());
			case Expression.Case choice -> choice(choice);
			default -> {
				// it has no operands, or only passes them on
			}
		}
	}

	/**
	 * Check a condition. The engine takes it for a number, so the text {@code 'true'}
	 * would be false.
	 */
	void condition(Expression condition) throws SQLException {
		if (!this.analysis.isChecked()) {
			return;
		}
		Facts value = this.analysis.of(condition);
		Integer parameter = this.strings.get(value.operand());
		if (parameter != null) {
			this.converted.put(parameter, new ConvertedString(parameter, true, "parameter " + parameter));
		}
		else if (value.operand().literal() instanceof String word && !word.matches("[01]")) {
			boolean valid = Conversions.convert(word, "boolean", -1, null) instanceof Long;
			this.analysis.refuse(SqlErrors.syntax(
					"The condition '" + SqlErrors.shorten(word) + "' is a text. Write true or false, without quotes",
					valid ? SqlState.DATATYPE_MISMATCH : SqlState.INVALID_TEXT_REPRESENTATION));
		}
		else if (fitting(List.of(value), (operands) -> Signatures.assignment(operands.get(0), BOOLEAN)) == null
				&& !GeneratedSql.isRunning()) {
			this.analysis.refuse(SqlErrors.syntax(
					TypeErrors.subject("A condition", List.of(value))
							+ " is no boolean. Compare it with a value, or cast it to boolean",
					SqlState.DATATYPE_MISMATCH));
		}
	}

	/**
	 * Check the count of LIMIT or OFFSET.
	 */
	void limit(Expression count) throws SQLException {
		require("LIMIT or OFFSET", List.of(this.analysis.of(count)),
				(operands) -> Signatures.assignment(operands.get(0), SqlType.BIGINT), SqlState.DATATYPE_MISMATCH);
	}

	/**
	 * Check values that need a common type, such as a column of a UNION.
	 */
	void common(String construct, List<Facts> values) throws SQLException {
		require(construct, values, COMMON, SqlState.DATATYPE_MISMATCH);
		requireValidLiterals(construct, values);
	}

	/**
	 * Check the values of an INSERT.
	 */
	void insert(Statement.Insert insert, Query query, @Nullable Table table) throws SQLException {
		// ALTER TABLE converts a column by inserting it into a table of the driver
		if (this.analysis.isChecked() && table != null && !table.name().startsWith("dqlite_")) {
			List<String> columns = !insert.columns().isEmpty() ? insert.columns()
					: table.columns().stream().filter((column) -> !column.generated()).map(Table.Column::name).toList();
			store(table, columns, query);
		}
	}

	/**
	 * Check an assignment of SET.
	 */
	void assignment(Statement.Assignment assignment, @Nullable Table table) throws SQLException {
		if (this.analysis.isChecked() && table != null) {
			if (assignment.value() instanceof Expression.Subquery subquery) {
				store(table, assignment.columns(), subquery.query());
			}
			else {
				store(table, assignment.columns(), fields(assignment.value()));
			}
		}
	}

	private void store(Table table, List<String> columns, Query query) throws SQLException {
		for (Query.Part part : query.parts()) {
			if (part instanceof Query.Values values) {
				for (Expression.Group row : values.rows()) {
					store(table, columns, row.items());
				}
			}
			else if (part instanceof Query.Select select) {
				List<ResultTerm> results = ResultTerm.of(select, this.analysis.of(select).names());
				for (int i = 0; i < results.size() && results.size() == columns.size(); i++) {
					store(table.column(columns.get(i)), results.get(i));
				}
			}
		}
	}

	private void store(Table table, List<String> columns, List<Expression> values) throws SQLException {
		for (int i = 0; i < values.size() && values.size() == columns.size(); i++) {
			store(table.column(columns.get(i)), ResultTerm.of(values.get(i)));
		}
	}

	/**
	 * Check a value for a column, or its default. The column itself checks what came
	 * without a type: a parameter, a literal in quotes, and the result of a function that
	 * only SQLite has.
	 */
	void store(Table.@Nullable Column column, ResultTerm term) throws SQLException {
		Facts value = term.facts(this.analysis);
		boolean ofSqlite = term.expression() != null && term.expression().bare() instanceof Expression.Call call
				&& (call.name().equals("STRFTIME") || Signatures.has(call.name(), SqlFunction.Trait.SQLITE));
		if (column != null && !ofSqlite && value.operand().origin() != Operand.Origin.PARAMETER
				&& !value.otherKinds().contains(Kind.TEXT)
				&& fitting(List.of(value), (operands) -> Signatures.assignment(operands.get(0), column.type())) == null
				&& !GeneratedSql.isRunning()) {
			this.analysis.refuse(SqlErrors.syntax(
					TypeErrors.subject("Setting " + column.fullName(), List.of(value))
							+ " has the wrong type. Cast the value to the type of the column",
					SqlState.DATATYPE_MISMATCH));
		}
	}

	private void operator(Expression node, String operator) throws SQLException {
		List<Expression> terms = Expression.operands(node);
		if (operator.equals("AND") || operator.equals("OR") || operator.equals("NOT")) {
			for (Expression term : terms) {
				condition(term);
			}
			return;
		}
		List<Facts> values = facts(terms);
		if (operator.equals("%") && values.stream().allMatch((value) -> value.type().kind() == Kind.TEXT)) {
			this.analysis.refuse(TypeErrors.trigrams(values));
		}
		if (terms.get(0) instanceof Expression.Call part && part.name().matches("SUBSTR|STRFTIME")
				&& part.place().text().contains(JdbcEscapes.LOCAL_TIME)) {
			// the SQL of an escape such as {fn quarter(made)} calculates with digits
			return;
		}
		if (node.isArithmetic() && values.stream().anyMatch((value) -> value.type().kind().isNumber())
				&& values.stream().anyMatch((value) -> value.operand().isUntyped())) {
			// a literal has the type of the number, and is no date or interval
			require("The operator " + operator, values, COMMON, SqlState.UNDEFINED_FUNCTION);
		}
		require("The operator " + operator, values, (operands) -> Signatures.operator(operator, operands).match(),
				SqlState.UNDEFINED_FUNCTION);
		convertStrings("the operator " + operator, values, (operands) -> Signatures.operator(operator, operands));
	}

	private void call(Expression.Call call) throws SQLException {
		String name = call.name();
		if (call.filter() != null) {
			condition(call.filter());
		}
		String type = call.castType();
		if (type != null) {
			cast(call.arguments().get(0), type);
			return;
		}
		List<Facts> values = facts(call.arguments());
		SqlFunction function = Signatures.function(name);
		if (function == null || values.size() < function.least() || values.size() > function.most()) {
			// the rule or the engine reports it
			return;
		}
		String shown = TypeErrors.function(name);
		require("The " + shown, values, (operands) -> Signatures.call(name, operands).match(),
				CHOICES.contains(name) ? SqlState.DATATYPE_MISMATCH : SqlState.UNDEFINED_FUNCTION);
		convertStrings("the " + shown, values, (operands) -> Signatures.call(name, operands));
		if (name.matches("BOOL_(AND|OR)|EVERY")) {
			condition(call.arguments().get(0));
		}
	}

	/**
	 * A literal is checked when it is converted.
	 */
	private void cast(Expression operand, String type) throws SQLException {
		List<Facts> values = List.of(this.analysis.of(operand));
		boolean toInteger = Signatures.cast(WORD, type).type().kind() == Kind.INTEGER;
		if (fitting(values, (operands) -> Signatures.cast(operands.get(0), toInteger ? "int" : type).match()) == null
				&& !GeneratedSql.isRunning()) {
			this.analysis.refuse(SqlErrors.syntax(TypeErrors.subject("A cast to " + type, values)
					+ " does not exist. Convert the value with a function, such as extract or to_timestamp, "
					+ "or cast it to text first", SqlState.CANNOT_COERCE));
		}
	}

	private void choice(Expression.Case choice) throws SQLException {
		if (choice.subject() != null) {
			comparison("CASE", Expression.operands(choice).subList(0, choice.conditions().size() + 1), null);
		}
		else {
			for (Expression condition : choice.conditions()) {
				condition(condition);
			}
		}
		// a CASE may give an enum its next label, as when one is renamed
		require("CASE", facts(choice.results()), COMMON, SqlState.DATATYPE_MISMATCH);
	}

	/**
	 * Check a comparison of values, or of rows field by field.
	 * @param query the columns of the query behind IN
	 */
	private void comparison(String operator, List<Expression> sides, @Nullable RowType query) throws SQLException {
		String construct = "The comparison " + operator;
		int width = fields(sides.get(0)).size();
		for (int i = 0; i < width; i++) {
			List<Facts> values = new ArrayList<>(sides.size() + 1);
			for (Expression side : sides) {
				if (fields(side).size() == width) {
					values.add(this.analysis.of(fields(side).get(i)));
				}
			}
			if (query != null) {
				values.add(query.at(i));
			}
			if (comparesTextWithNumber(values) || operator.matches("[<>]=?|BETWEEN") && mixesEnums(values)) {
				this.analysis.refuse(TypeErrors.mismatch(construct, values, SqlState.UNDEFINED_FUNCTION));
			}
			require(construct, values, COMMON, SqlState.UNDEFINED_FUNCTION);
			requireValidLiterals(construct, values);
			if (values.stream().anyMatch((value) -> value.type().kind().isNumber()) && values.stream()
				.anyMatch((value) -> value.operand().literal() instanceof String text
						&& text.matches("(?i)\\s*-inf.*"))) {
				// like any text, it would be above all numbers
				this.analysis.refuse(Unsupported.of("The number '-Infinity'", "Leave the bound out"));
			}
		}
	}

	/**
	 * Return whether a column that holds texts meets an integer or a double. Not even
	 * {@link GeneratedSql} does that on purpose: the mapping does not fit the table.
	 */
	private static boolean comparesTextWithNumber(List<Facts> values) {
		boolean text = false;
		boolean number = false;
		for (Facts value : values) {
			Kind kind = value.type().kind();
			text |= value.column() != null && (kind == Kind.TEXT || kind == Kind.UUID || kind.isTemporal());
			number |= (kind == Kind.INTEGER || kind == Kind.DOUBLE) && !value.otherKinds().contains(Kind.UNKNOWN);
		}
		return text && number;
	}

	/**
	 * An enum has the kind of a text, but the order of its labels.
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
	 * Refuse values that do not fit.
	 * @param state the SQLState, unless only a literal is at fault
	 */
	private void require(String construct, List<Facts> values, Resolver resolver, String state) throws SQLException {
		if (!this.analysis.isChecked()) {
			return;
		}
		List<Operand> fitting = fitting(values, resolver);
		if (fitting == null && !GeneratedSql.isRunning()) {
			this.analysis.refuse(error(construct, values, resolver, state));
		}
		else if (fitting != null && !this.strings.isEmpty()) {
			List<Operand> words = fitting.stream().map((each) -> this.strings.containsKey(each) ? WORD : each).toList();
			if ((resolver == COMMON || values.size() == 1) && resolver.match(words) == Match.NONE) {
				fitting.forEach((operand) -> convert(operand, TypeErrors.subject(construct, values)));
			}
		}
	}

	/**
	 * Enums and documents are stored as texts, so nothing converts a literal beside them.
	 * The rows of versions may have labels that were renamed since.
	 */
	private void requireValidLiterals(String construct, List<Facts> values) throws SQLException {
		Facts typed = values.stream().filter((value) -> !value.operand().isUntyped()).findFirst().orElse(null);
		if (typed == null || typed.type().copied()) {
			return;
		}
		Table.Column column = typed.column();
		List<String> labels = (column != null && column.enumName() != null && !column.table().startsWith("dqlite_"))
				? column.labels() : List.of();
		for (Facts value : values) {
			if (value.operand().isUntyped() && value.operand().literal() instanceof String text) {
				String fault = (!labels.isEmpty() && !labels.contains(text)) ? "no label. Use one of " + labels
						: (typed.type().kind() == Kind.JSON && !JsonSyntax.isValid(text))
								? "no JSON. Put a text into double quotes" : null;
				if (fault != null && !GeneratedSql.isRunning()) {
					this.analysis.refuse(TypeErrors.invalid(construct, values, text, fault));
				}
			}
		}
	}

	private static SQLException error(String construct, List<Facts> values, Resolver resolver, String state) {
		List<Facts> rest = new ArrayList<>(values);
		if (values.stream()
			.allMatch((value) -> value.operand().literal() instanceof String text && Decimals.isNumeric(text))
				&& state.equals(SqlState.UNDEFINED_FUNCTION)) {
			return TypeErrors.mismatch(construct, values, SqlState.AMBIGUOUS_FUNCTION);
		}
		for (int i = 0; i < rest.size(); i++) {
			if (rest.get(i).operand().literal() instanceof String literal && !literal.startsWith("{")) {
				rest.set(i, Facts.of(Operand.literal(SqlType.of(Kind.TEXT), "0")));
				if (fitting(rest, resolver) != null) {
					return TypeErrors.noNumber(construct, values, literal);
				}
			}
		}
		return TypeErrors.mismatch(construct, values, state);
	}

	/**
	 * Note the {@code String} parameters of an operation that has its meaning only if
	 * they hold numbers, as {@code qty * ?} and {@code left(name, ?)} do.
	 */
	private void convertStrings(String construct, List<Facts> values, Function<List<Operand>, Resolution> resolver) {
		List<Operand> operands = NodeTypes.operands(values);
		if (operands.stream().noneMatch(this.strings::containsKey)) {
			return;
		}
		List<Operand> fitting = fitting(values, (tried) -> resolver.apply(tried).match());
		if (fitting == null) {
			return;
		}
		Resolution meant = resolver.apply(fitting);
		List<Operand> words = new ArrayList<>(fitting);
		words.replaceAll((operand) -> this.strings.containsKey(operand) ? WORD : operand);
		boolean needsNumber = !resolver.apply(words).equals(meant);
		for (int i = 0; needsNumber && i < fitting.size(); i++) {
			List<Operand> withWord = new ArrayList<>(fitting);
			if (this.strings.containsKey(withWord.set(i, WORD)) && !resolver.apply(withWord).equals(meant)) {
				convert(fitting.get(i), TypeErrors.subject(construct, values));
			}
		}
	}

	private void convert(Operand operand, String subject) {
		Integer parameter = this.strings.get(operand);
		if (parameter != null) {
			this.converted.put(parameter, new ConvertedString(parameter, false,
					"parameter " + parameter + " (" + subject.replaceFirst("^The ", "the ") + ")"));
		}
	}

	/**
	 * Return the operands in the kinds in which they fit, or {@code null}. The width of
	 * an integer never decides, because every key has 64 bits in an older table.
	 */
	private static @Nullable List<Operand> fitting(List<Facts> values, Resolver resolver) {
		List<Operand> operands = NodeTypes.operands(values);
		operands.replaceAll((operand) -> (operand.kind() == Kind.INTEGER) ? Operand.of(SqlType.INTEGER) : operand);
		if (resolver.match(operands) != Match.NONE) {
			return operands;
		}
		boolean hasFraction = values.stream()
			.map(Facts::type)
			.anyMatch((type) -> type.kind() == Kind.DOUBLE || type.kind() == Kind.DECIMAL && type.scale() > 0);
		for (Kind kind : Kind.values()) {
			List<Operand> others = new ArrayList<>(operands);
			for (int i = 0; i < others.size(); i++) {
				// true stands for a whole number, and for no amount
				if (values.get(i).otherKinds().contains(kind) && !others.get(i).isUntyped()
						&& !(hasFraction && others.get(i).kind() == Kind.BOOLEAN)) {
					others.set(i, Operand.of(SqlType.of(kind)));
				}
			}
			if (!others.equals(operands) && resolver.match(others) != Match.NONE) {
				return others;
			}
		}
		return null;
	}

	private static boolean isTruth(Expression word) {
		return word instanceof Expression.Name name && (name.isWord("TRUE") || name.isWord("FALSE"));
	}

	private static List<Expression> fields(Expression expression) {
		return (expression instanceof Expression.Group row && row.items().size() > 1) ? row.items()
				: List.of(expression);
	}

	private List<Facts> facts(List<Expression> terms) {
		return terms.stream().map(this.analysis::of).toList();
	}

	@FunctionalInterface
	private interface Resolver {

		Match match(List<Operand> operands);

	}

}
