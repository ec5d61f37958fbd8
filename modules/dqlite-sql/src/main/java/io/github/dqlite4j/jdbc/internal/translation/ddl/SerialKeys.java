package io.github.dqlite4j.jdbc.internal.translation.ddl;

import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.schema.DeclaredId;
import io.github.dqlite4j.jdbc.internal.schema.StoredIdentity;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.SequenceCommand;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Supports the generated ids of other databases: {@code SERIAL}, {@code AUTO_INCREMENT},
 * {@code GENERATED … AS IDENTITY} and {@code IDENTITY}. The engine reads the first two as
 * type names and leaves the id of every row NULL. The driver replaces them with
 * {@code INTEGER PRIMARY KEY AUTOINCREMENT} if the column is the only one of the primary
 * key. The engine can't generate ids for other columns: they get a sequence before the
 * statement comes here, or it is rejected.
 * <p>
 * {@code id serial PRIMARY KEY} becomes {@code id INTEGER PRIMARY KEY AUTOINCREMENT}.
 */
public final class SerialKeys {

	private static final Logger logger = LoggerFactory.getLogger(SerialKeys.class);

	private static final Set<Long> LARGEST = Set.of((long) Short.MAX_VALUE, (long) Integer.MAX_VALUE, Long.MAX_VALUE);

	private final TableDefinition table;

	private final TableDefinition.Column column;

	private final Place clause;

	private final List<String> shortcomings = new ArrayList<>();

	private long firstId = 1;

	private SerialKeys(TableDefinition table, List<TableDefinition.Column> counting) {
		this.table = table;
		this.column = counting.get(0);
		Constraint.Identity identity = Objects.requireNonNull(this.column.identity());
		this.clause = identity.place();
		List<String> ignored = follow(Objects.requireNonNullElse(identity.options(), List.of()));
		if (!ignored.isEmpty()) {
			this.shortcomings.add(ignoredOptions(table.name(), this.column.name(), String.join(", ", ignored)));
		}
		if (counting.size() > 1) {
			this.shortcomings.add(notTheKey(counting.get(1)) + ". Set its values in the application");
		}
	}

	/**
	 * Return the generated ids of a table, or {@code null} if it declares none.
	 */
	static @Nullable SerialKeys of(TableDefinition table) {
		List<TableDefinition.Column> counting = table.columns()
			.stream()
			.filter((column) -> column.identity() != null)
			.toList();
		return counting.isEmpty() ? null : new SerialKeys(table, counting);
	}

	/**
	 * Find the first id, and return the options that the engine can't follow. Without a
	 * start, the first id is the minimum.
	 */
	private List<String> follow(List<SequenceCommand.Clause> options) {
		List<String> ignored = new ArrayList<>();
		Long start = null;
		long minimum = 1;
		for (SequenceCommand.Clause option : options) {
			long value = number(option.value());
			start = (option.option() == SequenceCommand.Option.START
					|| option.option() == SequenceCommand.Option.RESTART) ? Long.valueOf(value) : start;
			minimum = (option.option() == SequenceCommand.Option.MINVALUE && option.value() != null) ? value : minimum;
			boolean followed = switch (option.option()) {
				case START, RESTART -> value >= 1;
				case INCREMENT -> value == 1;
				case MAXVALUE -> option.value() == null || LARGEST.contains(value);
				case CYCLE -> value == 0;
				case AS, MINVALUE, WITHOUT_EFFECT -> true;
				case RESTART_AFTER, UNKNOWN -> false;
			};
			if (!followed) {
				ignored.add(option.written());
			}
		}
		if (start == null && minimum < 1) {
			ignored.add("MINVALUE " + minimum);
		}
		this.firstId = Math.max(1, (start != null) ? start : minimum);
		return ignored;
	}

	/**
	 * Return 0 for anything but a number of 64 bits.
	 */
	private static long number(@Nullable String value) {
		try {
			return Long.parseLong(String.valueOf(value).replaceAll("[\\s_]", ""));
		}
		catch (NumberFormatException ex) {
			return 0;
		}
	}

	/**
	 * Return the message for options of an identity that the engine can't follow.
	 */
	public static String ignoredOptions(String table, String column, String options) {
		return "The ids of " + table + "." + column + " can't follow '" + options
				+ "': dqlite (SQLite) counts up by 1 from a start of at least 1, without an end. "
				+ "Remove the option, or take the ids from a sequence (CREATE SEQUENCE)";
	}

	private static String notTheKey(TableDefinition.Column column) {
		return "The column " + column.name() + " can't be "
				+ Objects.requireNonNull(column.identity()).place().text().toUpperCase(Locale.ROOT)
				+ ": dqlite (SQLite) only generates values for a single-column primary key";
	}

	/**
	 * Reject a definition for which {@link #write} would log a warning.
	 */
	void requireSupported() throws SQLException {
		if (!this.shortcomings.isEmpty()) {
			throw new SQLFeatureNotSupportedException(String.join(". ", this.shortcomings), SqlState.NOT_SUPPORTED);
		}
	}

	/**
	 * Return the definition, and log a warning if a part of it has no effect.
	 * @param text the definition with its other replacements
	 * @throws SQLException if the column is not the primary key
	 */
	String write(Splice text) throws SQLException {
		Constraint key = this.table.primaryKey();
		Place whole = this.table.place();
		Place type = this.column.type().place();
		int end = this.column.place().end();
		if (key == null || key.columns().size() != 1 || !key.columns().get(0).equalsIgnoreCase(this.column.name())
				|| key.place().start() < type.end()) {
			throw SqlErrors.syntax(
					notTheKey(this.column) + ". Declare " + this.column.name()
							+ " as INTEGER PRIMARY KEY AUTOINCREMENT, or set its values in the application",
					SqlState.SYNTAX_ERROR_OR_ACCESS_RULE_VIOLATION);
		}
		this.shortcomings.forEach(logger::warn);
		String start = text.text(whole.part(whole.start(), type.start())) + StoredIdentity.type(this.firstId)
				+ endCheck();
		int behindKey = key.main().end();
		if (behindKey <= end) {
			return start + withoutClause(text, type.end(), behindKey) + " AUTOINCREMENT"
					+ withoutClause(text, behindKey, end) + text.text(whole.part(end, whole.end()));
		}
		// a key that stands alone goes with its comma
		Place removed = whole.part(key.place().start(), behindKey);
		int beforeKey = this.table.items()
			.stream()
			.filter((item) -> item.place().equals(removed))
			.mapToInt((item) -> item.padded().start() - 1)
			.findFirst()
			.orElse(removed.start());
		String name = key.name();
		return start + withoutClause(text, type.end(), end)
				+ ((name != null) ? " CONSTRAINT " + Quoting.name(name) : "") + " PRIMARY KEY AUTOINCREMENT"
				+ text.text(whole.part(end, beforeKey)) + text.text(whole.part(behindKey, whole.end()));
	}

	private String endCheck() {
		DeclaredId declared = DeclaredId.of(this.column);
		return (declared != null) ? (" " + declared.endCheck(this.column.name())).stripTrailing() : "";
	}

	/**
	 * Return a part of the text without the clause, and without the space before it. A
	 * line break stays, because it may end a comment.
	 */
	private String withoutClause(Splice text, int start, int end) throws SQLException {
		if (this.clause.start() < start || this.clause.end() > end) {
			return spaced(text, start, end);
		}
		boolean behindSpace = this.clause.start() > start && this.clause.sql().charAt(this.clause.start() - 1) == ' ';
		return spaced(text, start, this.clause.start() - (behindSpace ? 1 : 0)) + spaced(text, this.clause.end(), end);
	}

	private String spaced(Splice text, int start, int end) throws SQLException {
		String part = text.text(this.clause.part(start, end));
		return (part.isEmpty() || part.charAt(0) <= ' ') ? part : " " + part;
	}

}
