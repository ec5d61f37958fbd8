package io.github.dqlite4j.jdbc.internal.translation.calls;

import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.analysis.Facts.Trait;
import io.github.dqlite4j.jdbc.internal.functions.RegexProgram;
import io.github.dqlite4j.jdbc.internal.functions.RegexSql;
import io.github.dqlite4j.jdbc.internal.functions.WordMarks;
import io.github.dqlite4j.jdbc.internal.schema.ArrayType;
import io.github.dqlite4j.jdbc.internal.schema.ElementType;
import io.github.dqlite4j.jdbc.internal.schema.Slot;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Doubt;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.translation.backend.Target;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.text.Citexts;
import io.github.dqlite4j.jdbc.internal.translation.text.KnownText;
import io.github.dqlite4j.jdbc.internal.translation.text.Texts;

/**
 * Translates a function with a regular expression. {@code regexp_match(s, '^(.)')}
 * becomes {@code dqlite_regexp_match(s, ?1)}, with the {@link RegexProgram} as the
 * parameter.
 * <p>
 * Other engines and the stored queries of views get the plain SQL of {@link RegexSql}. So
 * does a call that an index has stored in this way, because the engine finds that index
 * by its text.
 *
 * @param context the statement
 * @param call the call as it is written
 * @param arguments the text, the pattern and the others
 */
public record RegexCalls(Context context, Expression.Call call, List<Value> arguments) {

	private static final String ONLY_ASCII = "On this engine or in this pattern, a class of letters or blanks knows only ASCII";

	/**
	 * Return the condition for {@code ~} or SIMILAR TO.
	 */
	String test() throws SQLException {
		String flags = flags(2, "i");
		String text = text(0);
		Spelling plain = () -> RegexSql.matches(text, syntax().apply(literal(1)), flags.contains("i"));
		if (!hasMatcher()) {
			return guarded(plain.sql());
		}
		return unlessIndexed(ifSupported(plain), () -> {
			String test = "dqlite_regexp_like(" + marked(text) + ", " + program(flags, false, false) + ")";
			String prefix = this.arguments.get(0).origin().has(Trait.VOLATILE) ? null : ifSupported(
					() -> RegexSql.prefixCondition(text, syntax().apply(literal(1)), flags.contains("i")));
			return (prefix != null && !prefix.isEmpty()) ? "(" + prefix + " AND " + test + ")" : test;
		});
	}

	/**
	 * Return the first group of the first match, or the match if there are no groups.
	 */
	String substring() throws SQLException {
		if (this.arguments.size() > 2 || this.arguments.get(0).is(Kind.BYTEA)) {
			throw Unsupported.of("substring with a pattern and FOR, or with a pattern for bytes,",
					"Give positions as numbers, or write substring(text from 'regular expression')");
		}
		return "(" + match().sql() + " ->> 0)";
	}

	public Value match() throws SQLException {
		return array("dqlite_regexp_match", true);
	}

	public Value split() throws SQLException {
		return array("dqlite_regexp_split", false);
	}

	String replace() throws SQLException {
		if (!hasMatcher()) {
			return guarded(plainReplace());
		}
		String plain = ifSupported(this::plainReplace);
		if (plain != null && !RegexSql.replacesByCharacter(literal(1)) && !RegexSql.hasAsciiClass(literal(1))) {
			return guarded(plain);
		}
		return unlessIndexed(plain, this::compiledReplace);
	}

	private String plainReplace() throws SQLException {
		if (ignoresCase()) {
			throw Unsupported.of("On this engine, regexp_replace of a CITEXT", "Cast it to text");
		}
		if (flags(3, "g").isEmpty() && !literal(1).matches("\\^[^|]*+|[^|]*(?<!\\\\)\\$")) {
			throw Unsupported.of("regexp_replace of the first match",
					"Add the flag 'g', or use position with substring");
		}
		return RegexSql.replaceAll(text(0), literal(1), literal(2));
	}

	private String compiledReplace() throws SQLException {
		String flags = flags(3, "gi");
		String replacement = this.arguments.get(2).text();
		boolean captures = replacement == null || replacement.matches("(?s).*\\\\[1-9].*");
		return marks().remove("dqlite_regexp_replace(" + marked(text(0)) + ", " + program(flags, captures, true) + ", "
				+ withoutOwnMarks(text(2)) + ", " + (flags.contains("g") ? 1 : 0) + ")");
	}

	/**
	 * Prefer the matcher. Plain SQL also takes a few patterns that are too large for it,
	 * such as <code>a{300}</code>.
	 */
	private String unlessIndexed(@Nullable String plain, Spelling compiled) throws SQLException {
		if (plain == null) {
			return compiled.sql();
		}
		String sql = (this.context.indexes().hasPart(plain) && !RegexSql.hasAsciiClass(literal(1))) ? null
				: ifSupported(compiled);
		return (sql != null) ? sql : guarded(plain);
	}

	private static @Nullable String ifSupported(Spelling spelling) throws SQLException {
		try {
			return spelling.sql();
		}
		catch (SQLFeatureNotSupportedException ex) {
			return null;
		}
	}

	/**
	 * In plain SQL, a class such as {@code \w} knows only ASCII. So a statement fails for
	 * any other text, and a unique index is refused.
	 */
	private String guarded(String plain) throws SQLException {
		if (!RegexSql.hasAsciiClass(literal(1))) {
			return plain;
		}
		if (this.context.target().use() == Target.Use.INDEX) {
			this.context.findings().doubt(ONLY_ASCII, this.call.place(), "list the letters in brackets");
		}
		return this.context.isDefinition() ? plain
				: "iif(length(CAST(%1$s AS BLOB)) > length(%1$s), %2$s, %3$s)".formatted(text(0), this.context.backend()
					.failure(SqlState.NOT_SUPPORTED, ONLY_ASCII + ". List the letters in brackets"), plain);
	}

	private Value array(String function, boolean captures) throws SQLException {
		return Value.of(
				marks().remove(function + "(" + marked(text(0)) + ", " + program(flags(2, "i"), captures, true) + ")"),
				new ArrayType(ElementType.TEXT, "").sqlType(), Value.Form.STORED);
	}

	private String text(int index) throws SQLException {
		return Texts.text(this.context, this.arguments.get(index));
	}

	private String flags(int index, String allowed) throws SQLException {
		String flags = (index < this.arguments.size()) ? this.arguments.get(index).text() : "";
		if (flags == null || !flags.matches("[" + allowed + "]*")) {
			throw Unsupported.of(name() + " with the flags " + text(index),
					"Write a literal with letters of '" + allowed + "'");
		}
		return ignoresCase() ? flags + "i" : flags;
	}

	/**
	 * PostgreSQL has no {@code substring} for a {@code citext}.
	 */
	private boolean ignoresCase() {
		return !this.call.name().equals("PG_SUBSTRING")
				&& new Citexts(this.context).ignoresCase(this.call.arguments().get(0), this.call.arguments().get(1));
	}

	private String literal(int index) throws SQLException {
		String literal = this.arguments.get(index).text();
		if (literal == null) {
			throw Unsupported.of(withArgument(index) + " instead of a literal",
					"Write the text into the statement" + (hasMatcher() ? ", or upgrade all nodes" : ""));
		}
		return literal;
	}

	private boolean hasMatcher() {
		return this.context.backend().hasTextFunctions() && !this.context.isDefinition();
	}

	/**
	 * The SQL can't depend on the value of a parameter, so only the literals count.
	 */
	private WordMarks marks() {
		KnownText pattern = hasMatcher() ? KnownText.of(this.context, this.arguments.get(1)) : null;
		return (pattern != null) ? WordMarks.of(pattern.start() + " " + pattern.end()) : WordMarks.NONE;
	}

	private String marked(String text) throws SQLException {
		return marks().add(withoutOwnMarks(text), this.context.slots()::constant);
	}

	private String withoutOwnMarks(String text) {
		return (marks() == WordMarks.NONE) ? text : WordMarks.requireNone(text, this.context.backend()
			.failure(SqlState.INVALID_REGULAR_EXPRESSION,
					"A pattern with word boundaries takes no text with the noncharacters U+FDD0 to U+FDD2: remove them with translate"));
	}

	private String program(String flags, boolean captures, boolean returnsText) throws SQLException {
		if (!hasMatcher()) {
			throw Unsupported.of(name() + " in a definition or on this engine",
					"Use split_part, or position with substring");
		}
		KnownText pattern = KnownText.of(this.context, this.arguments.get(1));
		if (pattern == null) {
			if (this.arguments.get(1).is(Kind.NULL)) {
				return "NULL";
			}
			throw Unsupported.of(withArgument(1) + " instead of a known pattern",
					"Give a literal or a parameter, or join literals and one parameter with ||");
		}
		boolean ignoresCase = flags.contains("i");
		UnaryOperator<String> syntax = syntax();
		WordMarks marks = marks();
		if (pattern.parameter() == 0) {
			// the ranges of \w alone would add kilobytes to the text of the statement
			return this.context.slots()
				.constant(
						RegexProgram.compile(syntax.apply(pattern.start()), ignoresCase, captures, marks, returnsText));
		}
		Slot.Conversion compiler = (given) -> RegexProgram.compile(syntax.apply(pattern.with(given)), ignoresCase,
				captures, marks, returnsText);
		return this.context.slots().add(new Slot(pattern.parameter(), compiler, null));
	}

	/**
	 * Return what makes a regular expression of the pattern.
	 */
	private UnaryOperator<String> syntax() {
		return this.call.name().equals("PG_SIMILAR") ? RegexSql::ofSimilar : UnaryOperator.identity();
	}

	private String withArgument(int index) {
		return name() + " with " + Doubt.excerpt(this.call.arguments().get(index).place().text());
	}

	private String name() {
		return switch (this.call.name()) {
			case "REGEXP_LIKE" -> "A regular expression";
			case "PG_SIMILAR" -> "SIMILAR TO";
			case "PG_SUBSTRING" -> "substring by a regular expression";
			default -> this.call.name().toLowerCase(Locale.ROOT);
		};
	}

	@FunctionalInterface
	private interface Spelling {

		String sql() throws SQLException;

	}

}
