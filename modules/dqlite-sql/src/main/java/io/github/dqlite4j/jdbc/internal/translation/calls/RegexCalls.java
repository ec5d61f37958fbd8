package io.github.dqlite4j.jdbc.internal.translation.calls;

import java.sql.SQLException;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.functions.RegexProgram;
import io.github.dqlite4j.jdbc.internal.schema.ArrayType;
import io.github.dqlite4j.jdbc.internal.schema.ElementType;
import io.github.dqlite4j.jdbc.internal.schema.Slot;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.text.Texts;

/**
 * Translates a function that needs the place of a match. {@code regexp_match(s, '^(.)')}
 * becomes {@code dqlite_regexp_match(s, ?1)}, with the {@link RegexProgram} as the
 * parameter.
 *
 * @param context the statement
 * @param name the function of PostgreSQL
 * @param arguments the text, the pattern and the others
 */
public record RegexCalls(Context context, String name, List<Value> arguments) {

	public Value match() throws SQLException {
		return array("dqlite_regexp_match", true);
	}

	public Value split() throws SQLException {
		return array("dqlite_regexp_split", false);
	}

	public Value replace() throws SQLException {
		String flags = flags(3, "gi");
		String replacement = this.arguments.get(2).text();
		boolean captures = replacement == null || replacement.matches("(?s).*\\\\[1-9].*");
		return Value.of("dqlite_regexp_replace(" + text(0) + ", " + program(flags, captures) + ", " + text(2) + ", "
				+ (flags.contains("g") ? 1 : 0) + ")", Kind.TEXT);
	}

	private Value array(String function, boolean captures) throws SQLException {
		return Value.of(function + "(" + text(0) + ", " + program(flags(2, "i"), captures) + ")",
				new ArrayType(ElementType.TEXT, "").sqlType(), Value.Form.STORED);
	}

	private String text(int index) throws SQLException {
		return Texts.text(this.context, this.arguments.get(index));
	}

	private String flags(int index, String allowed) throws SQLException {
		String flags = (index < this.arguments.size()) ? this.arguments.get(index).text() : "";
		if (flags == null || !flags.matches("[" + allowed + "]*")) {
			throw Unsupported.of(this.name + " with the flags " + text(index),
					"Write a literal with letters of '" + allowed + "'");
		}
		return flags;
	}

	private String program(String flags, boolean captures) throws SQLException {
		if (!this.context.backend().hasTextFunctions() || this.context.isDefinition()) {
			throw Unsupported.of(this.name + " in a definition or on this engine",
					"Use split_part, or position with substring");
		}
		Value pattern = this.arguments.get(1);
		if (pattern.known() == null && !pattern.is(Kind.NULL)) {
			throw Unsupported.of(this.name + " with a stored or calculated pattern", "Give a literal or a parameter");
		}
		Slot.Conversion compiler = (given) -> RegexProgram.compile(TypedText.plain(given).toString(),
				flags.contains("i"), captures);
		String literal = pattern.text();
		if (literal == null) {
			return pattern.is(Kind.NULL) ? "NULL" : this.context.derive(pattern, compiler);
		}
		// the ranges of \w alone would add kilobytes to the text of the statement
		Object program = compiler.apply(literal);
		return this.context.slots().add(new Slot(0, (none) -> program, null));
	}

}
