package io.github.dqlite4j.oracle;

import java.math.BigDecimal;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.oracle.Node.Trait;

/**
 * How our answer relates to PostgreSQL's.
 *
 * @param detail tells the kinds of one outcome apart
 */
record Verdict(Outcome outcome, String detail) {

	/**
	 * The refusals that must have PostgreSQL's SQLState.
	 */
	private static final Set<String> STATES = Set.of("22001", "22003", "22007", "22008", "22012", "22P02", "23502");

	private static final Pattern CONDITIONAL = Pattern
		.compile("\\b(case|coalesce|and|or|in|exists|limit|join|where|having|nullif|is|lag|lead|first_value|count)\\b");

	private static final Pattern UNCHECKED = Pattern
		.compile("(alter table t add check|create index).*(mood [=>] [^']|[=>] mood)|"
				+ "alter table t alter column mood|insert into t \\(id, mood\\) select|update t set mood|"
				+ ".*\\((id|1), mood\\)|.*(then doc else|doc from t (union|except|intersect)( all)? select) \\?\\{String|.*(doc from|[-+] ).*\\?\\{UUID");

	private static final Pattern ROUNDING_COLUMN = Pattern.compile("timestamp(?:tz)?\\(([0-5])\\)");

	static Verdict of(Scenario scenario, Case question, Answer expected, Answer actual) {
		Verdict verdict = of(question, expected, actual);
		if (verdict.outcome() != Outcome.DIFFERENT) {
			return verdict;
		}
		return roundsHalfBefore2000(scenario, question) ? meant(Difference.HALF_BEFORE_2000) : verdict;
	}

	/**
	 * Judge a step of a {@link Script}, which may be invalid for PostgreSQL.
	 */
	static Verdict of(Step step, Answer expected, Answer actual) {
		String state = expected.state();
		if (expected.isRefusal() && !actual.isRefusal() && UNCHECKED.matcher(step.describe()).lookingAt()) {
			return meant(Difference.UNCHECKED_OPERANDS);
		}
		if (!actual.isRefusal()) {
			if (!expected.equals(actual) && expected.format().replace("| btrim>", "| trim>").equals(actual.format())) {
				return meant(Difference.LABEL_OF_TRIM);
			}
			if (!expected.equals(actual) && step.describe().contains("?{Integer")
					&& expected.format().replace("Integer ", "Long ").equals(actual.format())) {
				return meant(Difference.INTEGER_WIDTH);
			}
			return expected.equals(actual) ? new Verdict(Outcome.SAME, "")
					: new Verdict(Outcome.DIFFERENT, expected.isRefusal() ? "not refused: " + state : "value");
		}
		return expected.isRefusal()
				? new Verdict(Outcome.BOTH_REFUSE,
						state.equals(actual.state()) ? state : state + " as " + actual.state())
				: new Verdict(Outcome.REFUSED, actual.state() + " " + general(actual.message()));
	}

	/**
	 * Return whether the case names a column that rounds times, and such a half is in
	 * that column or is being written.
	 */
	private static boolean roundsHalfBefore2000(Scenario scenario, Case question) {
		String written = (question.write() != null) ? question.write().describe() : "";
		for (Table table : scenario.tables()) {
			for (Column column : table.columns()) {
				Matcher digits = ROUNDING_COLUMN.matcher(column.declaration());
				if (digits.matches() && question.describe().contains(column.name())) {
					String values = Stream.concat(Stream.of(table.defaults()), table.rows().stream())
						.map((row) -> row.get(column))
						.filter(Objects::nonNull)
						.map(Node::describe)
						.collect(Collectors.joining(" ", written, ""));
					if (values.matches("(?s).*19\\d\\d-..-..[T ]..:..:..\\.\\d{" + digits.group(1) + "}50*\\D.*")) {
						return true;
					}
				}
			}
		}
		return false;
	}

	private static Verdict of(Case question, Answer expected, Answer actual) {
		if (expected.isRefusal()) {
			return ofRefusal(question, expected, actual);
		}
		if (actual.isRefusal()) {
			return new Verdict(Outcome.REFUSED, actual.state() + " " + general(actual.message()));
		}
		if (expected.rows().equals(actual.rows())) {
			return new Verdict(Outcome.SAME, "");
		}
		if (expected.rows().size() != actual.rows().size()) {
			return new Verdict(Outcome.DIFFERENT, "rows");
		}
		Verdict worst = new Verdict(Outcome.SAME, "");
		for (int row = 0; row < expected.rows().size(); row++) {
			for (int column = 0; column < expected.rows().get(row).size(); column++) {
				Verdict verdict = ofCell(question, column, expected.rows().get(row).get(column),
						actual.rows().get(row).get(column));
				worst = (verdict.outcome().compareTo(worst.outcome()) > 0) ? verdict : worst;
			}
		}
		return worst;
	}

	private static Verdict ofRefusal(Case question, Answer expected, Answer actual) {
		String state = expected.state();
		// Hibernate writes two signs as "--", and the parameters behind become a comment
		boolean notSent = expected.message().contains("column index is out of range");
		if (notSent || !state.matches("2[123]...|42703")) {
			return new Verdict(Outcome.INVALID, state + " " + general(expected.message()));
		}
		if (actual.isRefusal()) {
			boolean same = state.equals(actual.state());
			return (same || !STATES.contains(state) || !actual.state().startsWith("2"))
					? new Verdict(Outcome.BOTH_REFUSE, same ? state : state + " as " + actual.state())
					: new Verdict(Outcome.DIFFERENT, "state " + actual.state() + " for " + state);
		}
		boolean calculates = state.equals("22012") || state.equals("22003");
		if (calculates && CONDITIONAL.matcher(question.subject().sql().replace("where a.id = 1", "")).find()) {
			return meant(Difference.ORDER_OF_EVALUATION);
		}
		if (question.write() == null && expected.message().endsWith("integer out of range")
				&& question.query()
					.all()
					.anyMatch((node) -> node.template().matches(".*§ [-+*] §.*")
							&& node.children().stream().allMatch((child) -> child.type() == Type.INTEGER))) {
			return meant(Difference.INTEGER_WIDTH);
		}
		return new Verdict(Outcome.DIFFERENT, "not refused: " + state + " " + general(expected.message()));
	}

	private static Verdict ofCell(Case question, int column, String expected, String actual) {
		if (expected.equals(actual)) {
			return new Verdict(Outcome.SAME, "");
		}
		if (!Answer.isNumber(expected) || !Answer.isNumber(actual)) {
			return new Verdict(Outcome.DIFFERENT, "value");
		}
		BigDecimal right = Answer.number(expected);
		BigDecimal error = right.subtract(Answer.number(actual)).abs();
		boolean close = error.compareTo(right.abs().movePointLeft(15)) <= 0;
		Node result = question.results().get(column);
		if (actual.startsWith(Answer.APPROXIMATE) != expected.startsWith(Answer.APPROXIMATE)) {
			return new Verdict(Outcome.DIFFERENT, "Double");
		}
		if (expected.startsWith(Answer.APPROXIMATE) && right.precision() > 15 && close) {
			return meant(Difference.DOUBLES);
		}
		if (error.signum() != 0) {
			return new Verdict(Outcome.DIFFERENT, "number");
		}
		return question.query().all().anyMatch((node) -> node.is(Trait.PICKS)) && !result.is(Trait.COLUMN)
				|| question.query().sql().matches(".* ((union|intersect) select .*|union all .* order by 1 .*)")
						? meant(Difference.EQUAL_DECIMALS) : new Verdict(Outcome.DIFFERENT, "scale");
	}

	private static Verdict meant(Difference difference) {
		return new Verdict(Outcome.MEANT, difference.name());
	}

	/**
	 * Remove the values and the statement from a message.
	 */
	private static String general(String message) {
		String text = message.replaceAll("(?i)[(\\[]?\\b(select|insert|update|delete|with) .*", "")
			.replaceAll("'[^']*'|\"[^\"]*\"|-?\\d[\\d.:E+-]*|\\b[tuab]\\.\\w+", "_");
		return text.substring(0, Math.min(text.length(), 90));
	}

	enum Outcome {

		SAME("PostgreSQL's answer"), BOTH_REFUSE("refused by both"), MEANT("a documented difference"),
		REFUSED("refused only here"), DIFFERENT("SILENT DIFFERENCE"),
		INVALID("not counted: not a valid statement for PostgreSQL");

		final String description;

		Outcome(String description) {
			this.description = description;
		}

		boolean counts() {
			return this != INVALID;
		}

	}

}
