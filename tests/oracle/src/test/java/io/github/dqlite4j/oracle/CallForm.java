package io.github.dqlite4j.oracle;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.functions.Resolution;
import io.github.dqlite4j.jdbc.internal.functions.Operand;
import io.github.dqlite4j.jdbc.internal.functions.Signatures;
import io.github.dqlite4j.jdbc.internal.functions.SqlFunction;
import io.github.dqlite4j.jdbc.internal.functions.SqlFunction.Trait;
import io.github.dqlite4j.jdbc.internal.functions.TypePattern;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;

/**
 * A function, operator or cast with open operands, such as {@code left(#, #)}.
 *
 * @param text its SQL, with {@code #} for each operand
 * @param resolver asks the signatures
 */
record CallForm(String text, Function<List<Operand>, Resolution> resolver) {

	private static final int MOST_OPERANDS = 3;

	private static final Map<Sample, Operand> OPERANDS = new EnumMap<>(Sample.class);

	/** The arguments of the functions that need a certain literal. */
	private static final Map<String, List<String>> ARGUMENTS = new HashMap<>();

	private static final Map<String, String> SPELLINGS = Map.of("EXTRACT", "extract(hour from %2$s)", "PG_ANY",
			"%s = any(%s)", "PG_SUBSCRIPT", "(%s)[%s]", "PG_SIMILAR", "%s similar to %s", "PG_SUBSTRING",
			"substring(%s from %s for %s)", "PG_ARRAY", "array[%s, %s]");

	static {
		Stream.of(Sample.values()).forEach((sample) -> OPERANDS.put(sample, sample.operand()));
		fix("EXTRACT DATE_PART DATE_TRUNC", "'hour' #");
		fix("TIMEZONE", "'Europe/Berlin' #");
		fix("AGE PG_ARRAY", "# #");
		fix("PG_SUBSTRING", "# # #");
		fix("TO_CHAR", "# 'HH24:MI'");
		fix("ENCODE DECODE", "# 'hex'");
		fix("CONVERT_TO", "# 'UTF8'");
		fix("REGEXP_MATCH REGEXP_SPLIT_TO_ARRAY", "# 'b'");
		fix("TRANSLATE", "# 'a' 'x'");
		fix("FORMAT", "'%s' #");
		fix("CONCAT_WS", "# 'a' 'b'", "',' #");
		fix("REGEXP_LIKE PG_SIMILAR STRING_TO_ARRAY", "# '-'");
		fix("REGEXP_REPLACE", "# 'a' 'x' 'g'");
		fix("JSONB_SET", "# '{0}' #");
		fix("JSON_BUILD_OBJECT JSONB_BUILD_OBJECT JSON_OBJECT_AGG JSONB_OBJECT_AGG", "'k' #", "# 'v'");
		fix("JSONB_PATH_EXISTS JSONB_PATH_QUERY_FIRST JSONB_PATH_QUERY_ARRAY", "# '$[0]'");
		fix("JSONB_EXISTS_ANY JSONB_EXISTS_ALL JSONB_DELETE_PATH", "# '{ab3}'");
	}

	private static void fix(String names, String... arguments) {
		Stream.of(names.split(" ")).forEach((name) -> ARGUMENTS.put(name, List.of(arguments)));
	}

	/**
	 * Return the forms of all entries that PostgreSQL has and whose answer can be
	 * repeated.
	 */
	static List<CallForm> all() {
		List<CallForm> forms = new ArrayList<>();
		Signatures.functions().forEach((name, function) -> {
			if (Stream.of(Trait.EXTENSION, Trait.SQLITE, Trait.VOLATILE).noneMatch(function::is)
					&& (!function.is(Trait.STABLE) || ARGUMENTS.containsKey(name))) {
				ARGUMENTS.getOrDefault(name, counts(function).mapToObj((count) -> "# ".repeat(count)).toList())
					.forEach((arguments) -> forms
						.add(call(name, function, arguments.isEmpty() ? List.of() : List.of(arguments.split(" ")))));
			}
		});
		Signatures.operators()
			.forEach((operator, function) -> counts(function)
				.filter((count) -> !function.is(Trait.EXTENSION) && (count > 1 || !operator.equals("IN")))
				.forEach((count) -> forms.add(new CallForm(operation(operator, count),
						(operands) -> Signatures.operator(operator, operands)))));
		Stream.concat(Sample.columns().map((column) -> column.type), Stream.of("interval"))
			.forEach((type) -> Stream.of("(#)::%s", "cast(# as %s)")
				.forEach((cast) -> forms
					.add(new CallForm(cast.formatted(type), (operands) -> Signatures.cast(operands.get(0), type)))));
		forms.add(new CallForm("case when b then # else # end", Signatures::common));
		forms.add(new CallForm("(select # union all select # limit 1)", Signatures::common));
		return forms;
	}

	private static IntStream counts(SqlFunction function) {
		if (function.most() < Integer.MAX_VALUE) {
			return IntStream.rangeClosed(function.least(), Math.min(function.most(), MOST_OPERANDS));
		}
		return IntStream.rangeClosed(1, (function.signatures().get(0).parameter(1) == TypePattern.ANY) ? 1 : 2);
	}

	private static CallForm call(String name, SqlFunction function, List<String> arguments) {
		String text = SPELLINGS.containsKey(name) ? SPELLINGS.get(name).formatted(arguments.toArray())
				: name.toLowerCase(Locale.ROOT) + "("
						+ ((arguments.isEmpty() && function.is(Trait.AGGREGATE)) ? "*" : String.join(", ", arguments))
						+ ")";
		return new CallForm(text + (function.is(Trait.WINDOW) ? " over ()" : ""), (operands) -> {
			Iterator<Operand> open = operands.iterator();
			return Signatures.call(name,
					arguments.stream()
						.map((argument) -> argument.equals("#") ? open.next()
								: Operand.literal(SqlType.of(Kind.TEXT), argument.replace("'", "")))
						.toList());
		});
	}

	private static String operation(String operator, int count) {
		return switch (operator) {
			case "BETWEEN" -> "# between # and #";
			case "IN" -> "# in (#)";
			case "IS" -> "# is not distinct from #";
			case "IS NOT" -> "# is distinct from #";
			case "ISNULL" -> "# isnull";
			case "COLLATE" -> "# collate \"C\"";
			default ->
				((count > 1) ? "# " : "") + operator.toLowerCase(Locale.ROOT) + " #" + ((count > 2) ? " escape #" : "");
		};
	}

	/**
	 * Return all combinations of operands, each as the letters of its {@link Sample}s.
	 */
	List<String> combinations() {
		List<String> all = List.of("");
		for (int at = this.text.indexOf('#'); at >= 0; at = this.text.indexOf('#', at + 1)) {
			all = all.stream().flatMap((start) -> Stream.of(Sample.values()).map((sample) -> start + sample)).toList();
		}
		return all;
	}

	String sql(String letters) {
		String[] parts = this.text.split("#", -1);
		StringBuilder sql = new StringBuilder(parts[0]);
		for (int i = 0; i < letters.length(); i++) {
			Sample sample = Sample.valueOf(letters.substring(i, i + 1));
			sql.append(sample.sql())
				.append((sample == Sample.J && this.text.startsWith("json_")) ? "::json" : "")
				.append(parts[i + 1]);
		}
		return sql.toString();
	}

	Resolution resolve(String letters) {
		return this.resolver.apply(letters.chars()
			.mapToObj((letter) -> OPERANDS.get(Sample.valueOf(Character.toString(letter))))
			.toList());
	}

}
