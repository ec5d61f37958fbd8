package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.definitions.changes.ColumnChange;
import io.github.dqlite4j.jdbc.internal.schema.DataAccess;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.MigrationRecord;
import io.github.dqlite4j.versions.internal.storage.MigrationRecord.Step;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether scripts calculate values of a table from the values that they replace.
 * {@code SET price = price * 100} does, and {@code SET slug = lower(name)} does not.
 * <p>
 * It looks at the statements, and not at rows. A {@link Rehearsal} on an empty table
 * changes nothing, but a row that is written before the next run would be converted.
 */
final class InPlaceConversion {

	/**
	 * The words after which a trigger names a table that gets values.
	 */
	private static final Set<String> BEFORE_TARGET = Set.of("UPDATE", "INTO", "REPLACE", "IGNORE", "ABORT", "FAIL",
			"ROLLBACK");

	private static final String TRIGGERS = "SELECT sql FROM sqlite_schema WHERE type = 'trigger'"
			+ " AND name NOT GLOB 'vc_[0-9]*'";

	private final String table;

	private final List<MigrationRecord> scripts;

	private final List<String> triggers;

	/**
	 * The columns that may get other values.
	 */
	private final Set<String> replaced = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

	private final Set<String> key = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

	/**
	 * Whether triggers only read the table or delete from it, although it is among the
	 * side effects of a statement.
	 */
	private final boolean spared;

	InPlaceConversion(Database database, String table, List<MigrationRecord> scripts) throws SQLException {
		this.table = table;
		this.scripts = scripts;
		this.triggers = database.strings(TRIGGERS);
		this.spared = isSparedByTriggers();
		boolean wholeRows = false;
		for (Step step : MigrationRecord.steps(scripts)) {
			DataAccess access = step.access();
			ColumnChange change = step.change();
			if (access != null && writes(access)) {
				this.replaced.addAll(access.assigned());
				wholeRows |= !isTable(access.table())
						|| access.assigned().isEmpty() && access.kind() != DataAccess.Kind.DELETE;
			}
			else if (change != null && isTable(step.table())) {
				this.replaced.add(change.column());
				wholeRows |= step.is(ColumnChange.Kind.DROP_TABLE) || step.is(ColumnChange.Kind.RENAME_TABLE);
			}
		}
		this.key.addAll(database.strings("SELECT name FROM pragma_table_info(?) WHERE pk > 0", table));
		if (wholeRows) {
			database.columns(table).stream().filter((column) -> !this.key.contains(column)).forEach(this.replaced::add);
		}
		if (!this.replaced.isEmpty()) {
			// generated columns follow them
			this.replaced.addAll(database.strings("SELECT name FROM pragma_table_xinfo(?) WHERE hidden > 1", table));
		}
	}

	private boolean isSparedByTriggers() {
		List<SqlToken> before = new ArrayList<>();
		for (String trigger : this.triggers) {
			List<SqlToken> tokens = SqlTokens.all(trigger);
			IntStream.range(1, tokens.size())
				.filter((i) -> tokens.get(i).name().equalsIgnoreCase(this.table))
				.forEach((i) -> before.add(tokens.get(i - 1)));
		}
		return !before.isEmpty() && before.stream().noneMatch((token) -> BEFORE_TARGET.stream().anyMatch(token::is));
	}

	boolean exists() throws SQLException {
		return !this.replaced.isEmpty() && (takesBackCopies() || assignsFromReplaced() || hasConvertingTrigger());
	}

	/**
	 * Return whether a trigger that names the table has {@code SET price = price * 100}.
	 * The scripts may have made it, and dropped it again.
	 */
	private boolean hasConvertingTrigger() {
		return Stream
			.concat(this.triggers.stream(), this.scripts.stream().flatMap((each) -> each.statements().stream()))
			.map(SqlTokens::all)
			.filter((tokens) -> tokens.stream().anyMatch((token) -> token.is("TRIGGER")))
			.anyMatch((tokens) -> IntStream.range(1, tokens.size())
				.anyMatch((i) -> tokens.get(i).is("SET") && isTable(tokens.get(i - 1).name())
						&& assignsFromItself(tokens.subList(i + 1, tokens.size()))));
	}

	private static boolean assignsFromItself(List<SqlToken> assignments) {
		String column = null;
		int depth = 0;
		for (SqlToken token : assignments) {
			depth += token.is('(') ? 1 : token.is(')') ? -1 : 0;
			if (depth == 0 && (token.is("WHERE") || token.is(';'))) {
				break;
			}
			if (token.type() != SqlToken.Type.LITERAL && token.name().equalsIgnoreCase(column)) {
				return true;
			}
			column = (depth == 0 && token.is(',')) ? null : (column != null) ? column : token.name();
		}
		return false;
	}

	/**
	 * Follow the replaced values through queries and other tables, back to their own.
	 */
	private boolean takesBackCopies() {
		Set<String> copies = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
		for (Step step : MigrationRecord.steps(this.scripts)) {
			DataAccess access = step.access();
			ColumnChange change = step.change();
			if (access != null && (access.kind() != DataAccess.Kind.DELETE || !access.sideEffects().isEmpty())) {
				if (sources(access).stream()
					.anyMatch(
							(read) -> isTable(read.table()) ? read.columns().stream().anyMatch(this.replaced::contains)
									: copies.contains(read.table()))) {
					copies.add(access.table());
					access.sideEffects()
						.stream()
						.filter((other) -> !this.spared || !isTable(other))
						.forEach(copies::add);
				}
			}
			else if (change != null && change.kind() == ColumnChange.Kind.RENAME_TABLE) {
				if (isTable(step.table()) || copies.contains(step.table())) {
					copies.add(change.to());
				}
			}
			else if (change != null && change.kind() == ColumnChange.Kind.CONVERT && isTable(step.table())
					&& change.calculates() && (change.value() == null || usesAny(change.value(), this.replaced))) {
				return true;
			}
		}
		return copies.contains(this.table);
	}

	/**
	 * Return the reads of a statement, without those of the rows that it changes. These
	 * have all assigned columns, so only its text tells whether it uses their values.
	 */
	private List<DataAccess.Read> sources(DataAccess access) {
		List<DataAccess.Read> reads = new ArrayList<>(access.reads());
		if (isTable(access.table()) && !access.assigned().isEmpty()) {
			reads.removeIf(DataAccess.Read::target);
			// the last read is that of an upsert's conflicts, or of whole rows without a
			// lasting key
			if (access.kind() != DataAccess.Kind.UPDATE || this.key.isEmpty()
					|| access.assigned().stream().anyMatch(this.key::contains)) {
				IntStream.range(0, reads.size())
					.filter((i) -> isTable(reads.get(i).table()))
					.max()
					.ifPresent(reads::remove);
			}
		}
		return reads;
	}

	/**
	 * Return whether a SET uses a replaced value, or its WHERE one that another statement
	 * assigns, as in
	 * {@code SET level = 3 WHERE level = 2; SET level = 2 WHERE level = 1}. The WHERE of
	 * a join chooses the values, and so counts like the SET.
	 */
	private boolean assignsFromReplaced() throws SQLException {
		List<Update> updates = new ArrayList<>();
		for (MigrationRecord script : this.scripts) {
			for (String sql : script.statements()) {
				Statement tree = StatementParser.read(sql).tree();
				if (tree instanceof Statement.Change change && isTable(change.target().name())) {
					updates.add(new Update(change.assignments(), change.where(), change.joins()));
				}
				else if (tree instanceof Statement.Insert insert && isTable(insert.target().name())) {
					insert.upserts()
						.forEach((upsert) -> updates.add(new Update(upsert.assignments(), upsert.where(), false)));
				}
			}
		}
		updates.removeIf((update) -> update.assignments.isEmpty());
		for (Update update : updates) {
			Set<String> ofOthers = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
			updates.stream()
				.filter((other) -> other != update)
				.flatMap((other) -> other.assignments.stream())
				.forEach((assignment) -> ofOthers.addAll(assignment.columns()));
			if (update.assignments.stream().anyMatch((each) -> usesAny(each.value().place().text(), this.replaced))
					|| update.where != null
							&& usesAny(update.where.place().text(), update.joins ? this.replaced : ofOthers)) {
				return true;
			}
		}
		// the others are inside of DO or WITH, or their text is not known
		return updates.size() < MigrationRecord.steps(this.scripts)
			.stream()
			.filter((step) -> isTable(step.table()) && step.access() != null && !step.access().assigned().isEmpty())
			.count();
	}

	/**
	 * {@code excluded.price} is the value that an upsert brings.
	 */
	private static boolean usesAny(String expression, Set<String> columns) {
		List<SqlToken> tokens = SqlTokens.all(expression);
		return IntStream.range(0, tokens.size())
			.anyMatch((i) -> tokens.get(i).type() != SqlToken.Type.LITERAL && columns.contains(tokens.get(i).name())
					&& !(i > 1 && tokens.get(i - 1).is('.') && tokens.get(i - 2).is("EXCLUDED")));
	}

	private boolean writes(DataAccess access) {
		return isTable(access.table()) || !this.spared && access.sideEffects().stream().anyMatch(this::isTable);
	}

	private boolean isTable(String name) {
		return name.equalsIgnoreCase(this.table);
	}

	private record Update(List<Statement.Assignment> assignments, @Nullable Expression where, boolean joins) {
	}

}
