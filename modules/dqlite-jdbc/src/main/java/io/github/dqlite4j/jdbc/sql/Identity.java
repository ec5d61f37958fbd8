package io.github.dqlite4j.jdbc.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import io.github.dqlite4j.jdbc.sql.TableDefinition.Column;
import io.github.dqlite4j.jdbc.sql.TableDefinition.Span;
import org.jspecify.annotations.Nullable;

/**
 * The clause of another database that generates the values of a column, such as
 * {@code SERIAL} or {@code GENERATED ALWAYS AS IDENTITY (START WITH 1000)}.
 *
 * @param column the column
 * @param clause the clause with its options
 * @param firstId the first value, at least 1
 * @param ignored the options that the engine can't follow, as they are written
 */
record Identity(Column column, Span clause, long firstId, List<String> ignored) {

	private static final Set<String> WORDS = Set.of("SERIAL", "BIGSERIAL", "SMALLSERIAL", "SERIAL2", "SERIAL4",
			"SERIAL8", "AUTO_INCREMENT", "IDENTITY");

	private static final Set<String> BEFORE_NAME = Set.of("CONSTRAINT", "REFERENCES", "COLLATE");

	/**
	 * Return the clause of a column, or {@code null} if it has none.
	 */
	static @Nullable Identity of(Column column, String sql) {
		int offset = column.typeSpan().start();
		String definition = sql.substring(offset, Math.max(offset, column.end()));
		SqlTokens tokens = new SqlTokens(definition);
		while (!tokens.isAtEnd()) {
			int start = tokens.start();
			if (!tokens.skip("GENERATED", "ALWAYS", "AS")) {
				tokens.skip("GENERATED", "BY", "DEFAULT", "AS");
			}
			if (tokens.isAny(WORDS)) {
				tokens.next();
				Options options = new Options(definition, tokens);
				options.read();
				return new Identity(column, new Span(offset + start, offset + tokens.previousEnd()), options.firstId(),
						options.ignored);
			}
			if (tokens.isAny(BEFORE_NAME)) {
				tokens.next();
			}
			tokens.skipOne();
		}
		return null;
	}

	/**
	 * Reads the options in parentheses: those of a sequence, or a start and an increment.
	 */
	private static final class Options {

		private final String sql;

		private final SqlTokens tokens;

		private final List<String> ignored = new ArrayList<>();

		private @Nullable Long start;

		private long minimum = 1;

		Options(String sql, SqlTokens tokens) {
			this.sql = sql;
			this.tokens = tokens;
		}

		void read() {
			if (!this.tokens.skip('(')) {
				return;
			}
			for (int index = 0; !this.tokens.isAtEnd() && !this.tokens.skip(')'); index++) {
				int begin = this.tokens.start();
				String name = !isAtNumber() ? "" : (index == 0) ? "START WITH " : "INCREMENT BY ";
				if (!readOption(index)) {
					this.ignored.add(name + this.sql.substring(begin, this.tokens.previousEnd()));
				}
				this.tokens.skip(',');
			}
		}

		/**
		 * Read an option, and return whether the engine can follow it.
		 */
		private boolean readOption(int index) {
			boolean unnamed = isAtNumber();
			if (unnamed && index == 0 || this.tokens.skip("START") || this.tokens.skip("RESTART")) {
				this.start = number();
				return this.start >= 1;
			}
			if (unnamed || this.tokens.skip("INCREMENT")) {
				return number() == 1;
			}
			if (this.tokens.skip("MINVALUE")) {
				this.minimum = number();
				return true;
			}
			if (this.tokens.skip("MAXVALUE")) {
				long maximum = number();
				return maximum == Short.MAX_VALUE || maximum == Integer.MAX_VALUE || maximum == Long.MAX_VALUE;
			}
			if (this.tokens.skip("CACHE")) {
				number();
				return true;
			}
			if (this.tokens.skip("NO") || this.tokens.skip("AS") || this.tokens.skip("SEQUENCE", "NAME")) {
				this.tokens.takeQualifiedName();
				return true;
			}
			boolean withoutEffect = this.tokens
				.isAny(Set.of("NOMINVALUE", "NOMAXVALUE", "NOCYCLE", "NOCACHE", "NOORDER", "ORDER"));
			this.tokens.skipOne();
			return withoutEffect;
		}

		private boolean isAtNumber() {
			return this.tokens.type() == SqlToken.Type.NUMBER || this.tokens.is('-') || this.tokens.is('+');
		}

		/**
		 * Take a number.
		 * @return its value; 0 if there is none, or it is not a 64-bit integer
		 */
		private long number() {
			if (!this.tokens.skip("WITH")) {
				this.tokens.skip("BY");
			}
			boolean negative = this.tokens.skip('-');
			this.tokens.skip('+');
			if (this.tokens.type() != SqlToken.Type.NUMBER) {
				return 0;
			}
			String digits = this.tokens.text().replace("_", "");
			this.tokens.next();
			try {
				return Long.parseLong(negative ? "-" + digits : digits);
			}
			catch (NumberFormatException ex) {
				return 0;
			}
		}

		/**
		 * Return the first value. Without a start, it is the minimum.
		 */
		long firstId() {
			if (this.start == null && this.minimum < 1) {
				this.ignored.add("MINVALUE " + this.minimum);
			}
			return Math.max(1, (this.start != null) ? this.start : this.minimum);
		}

	}

}
