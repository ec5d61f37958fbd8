package io.github.dqlite4j.versions.sql;

import java.sql.SQLException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.hook.Execution;
import io.github.dqlite4j.jdbc.internal.hook.TransactionState;
import io.github.dqlite4j.versions.Author;
import io.github.dqlite4j.versions.Commit;
import io.github.dqlite4j.versions.Tag;
import io.github.dqlite4j.versions.Versions;
import io.github.dqlite4j.versions.history.BranchVersions;
import io.github.dqlite4j.versions.internal.branches.References;
import io.github.dqlite4j.versions.internal.branches.WorkingTables;
import io.github.dqlite4j.versions.internal.merging.PendingMerge;
import io.github.dqlite4j.versions.internal.merging.PendingMerge.Operation;
import io.github.dqlite4j.versions.internal.storage.Draft;
import io.github.dqlite4j.versions.internal.storage.Repository;
import io.github.dqlite4j.versions.internal.storage.Staging;
import org.jspecify.annotations.Nullable;

/**
 * Implements Dolt's procedures and functions, with the same arguments and results. Each
 * checks all its arguments before it changes anything.
 */
final class Procedures {

	private static final Set<String> FUNCTIONS = Set.of("active_branch", "dolt_hashof", "hashof", "dolt_merge_base",
			"dolt_version");

	private static final Set<String> PROCEDURES = Set.of("dolt_add", "dolt_commit", "dolt_branch", "dolt_checkout",
			"dolt_merge", "dolt_conflicts_resolve", "dolt_clean", "dolt_reset", "dolt_revert", "dolt_cherry_pick",
			"dolt_gc", "dolt_tag", "dolt_rm");

	/**
	 * The procedures that are a part of the application's transaction.
	 */
	private static final Set<String> TRANSACTIONAL = Set.of("dolt_add", "dolt_commit", "dolt_clean", "dolt_gc");

	private final VersionedConnection connection;

	private final MergeProcedures merges;

	Procedures(VersionedConnection connection, Execution execution) {
		this.connection = connection;
		this.merges = new MergeProcedures(connection, execution);
	}

	static boolean exists(String name) {
		return FUNCTIONS.contains(name) || changes(name);
	}

	static boolean changes(String name) {
		return PROCEDURES.contains(name);
	}

	private BranchVersions versions() {
		return this.connection.versions();
	}

	private WorkingTables tables() {
		return versions().workingTables();
	}

	/**
	 * Call a procedure or function, and return the first column of its result.
	 */
	@Nullable Object value(String name, List<@Nullable String> arguments) throws SQLException {
		return call(name, arguments).values().iterator().next();
	}

	/**
	 * Call a procedure or function.
	 * @param name the name in lower case
	 * @param arguments the arguments
	 * @return the only row of the result, whose first column is the value of a function
	 */
	Map<String, @Nullable Object> call(String name, List<@Nullable String> arguments) throws SQLException {
		if (!changes(name)) {
			return row(name, arguments.contains(null) ? null : function(name, Arguments.parse(name, arguments)));
		}
		boolean unstages = name.equals("dolt_reset") && !arguments.contains("--hard") && !arguments.contains("--soft");
		return (unstages || TRANSACTIONAL.contains(name)) ? run(name, arguments)
				: this.connection.apart(() -> run(name, arguments));
	}

	private Map<String, @Nullable Object> run(String name, List<@Nullable String> arguments) throws SQLException {
		return switch (name) {
			case "dolt_add" -> add(Arguments.parse(name, arguments, "A", "all"));
			case "dolt_commit" -> commit(Arguments.parse(name, arguments, "m=", "message=", "a", "all", "A", "ALL",
					"author=", "date=", "allow-empty", "skip-empty", "f", "force"));
			case "dolt_branch" ->
				branch(Arguments.parse(name, arguments, "c", "copy", "m", "move", "d", "delete", "D", "f", "force"));
			case "dolt_checkout" -> checkout(Arguments.parse(name, arguments, "b"));
			case "dolt_merge" ->
				this.merges.merge(Arguments.parse(name, arguments, "m=", "message=", "author=", "no-ff", "ff-only",
						"squash", "commit", "no-commit", "no-edit", "ours", "theirs", "abort", "continue", "force"));
			case "dolt_conflicts_resolve" ->
				this.merges.resolve(Arguments.parse(name, arguments, "author=", "ours", "theirs"));
			case "dolt_revert", "dolt_cherry_pick" ->
				this.merges.apply(name.equals("dolt_revert") ? Operation.REVERT : Operation.CHERRY_PICK,
						Arguments.parse(name, arguments, "author=", "ours", "theirs", "abort", "continue", "force"));
			case "dolt_clean" -> {
				tables().dropNew(Arguments.parse(name, arguments).names());
				yield status();
			}
			case "dolt_reset" -> reset(Arguments.parse(name, arguments, "hard", "soft", "force"));
			case "dolt_rm" -> {
				Arguments given = Arguments.parse(name, arguments, "cached").atMost(1);
				if (!given.has("cached")) {
					throw new SQLException(
							"dolt_rm needs the option --cached, with which a table keeps its rows and loses "
									+ "its history. To delete the table, use DROP TABLE",
							SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
				}
				this.connection.unversion(given.name(0, "the table"));
				yield status();
			}
			case "dolt_gc" -> {
				versions().forget(instant(Arguments.parse(name, arguments).atMost(1).name(0, "the instant")));
				yield status();
			}
			default -> tag(Arguments.parse(name, arguments, "m=", "message=", "author=", "d", "delete"));
		};
	}

	private String function(String name, Arguments arguments) throws SQLException {
		return switch (name) {
			case "dolt_hashof", "hashof" -> versions().resolve(arguments.atMost(1).name(0, "the reference")).hash();
			case "dolt_merge_base" ->
				versions().mergeBase(arguments.atMost(2).name(0, "a commit"), arguments.name(1, "the other commit"));
			default -> {
				arguments.atMost(0);
				yield name.equals("active_branch") ? versions().branch()
						: this.connection.connection().getMetaData().getDriverVersion();
			}
		};
	}

	/**
	 * Create a row from alternating names and values.
	 */
	static Map<String, @Nullable Object> row(@Nullable Object... cells) {
		Map<String, @Nullable Object> row = new LinkedHashMap<>();
		for (int i = 0; i < cells.length; i += 2) {
			row.put((String) cells[i], cells[i + 1]);
		}
		return row;
	}

	static Map<String, @Nullable Object> status() {
		return row("status", 0L);
	}

	private Author author(Arguments arguments) throws SQLException {
		return Objects.requireNonNullElse(arguments.author(), versions().user());
	}

	private static Instant instant(String text) throws SQLException {
		Instant instant = References.instant(text);
		if (instant == null) {
			throw new SQLException("'" + text + "' is not an instant: use the format 2026-03-01T00:00:00Z",
					SqlState.INVALID_DATETIME_FORMAT);
		}
		return instant;
	}

	private Map<String, @Nullable Object> add(Arguments arguments) throws SQLException {
		if (arguments.has("A", "all") || arguments.names().contains(".")) {
			tables().addAll();
		}
		else {
			arguments.name(0, "a table, or the option -A");
			allOrNone(arguments.names(), tables()::add);
		}
		return status();
	}

	private void allOrNone(List<String> tables, TableAction action) throws SQLException {
		Repository present = versions().present();
		present.database().atomically(() -> present.database().undoneOnFailure(() -> {
			for (String table : tables) {
				action.run(table);
			}
			return true;
		}));
	}

	private Map<String, @Nullable Object> commit(Arguments arguments) throws SQLException {
		arguments.atMost(0).exclusive("allow-empty", "skip-empty");
		String message = arguments.value("m", "message");
		if (message == null) {
			throw new SQLException("The commit has no message: use dolt_commit('-m', 'message')",
					SqlState.SYNTAX_ERROR_OR_ACCESS_RULE_VIOLATION);
		}
		Draft draft = Draft.of(author(arguments), message);
		String date = arguments.value("date");
		if (date != null) {
			draft = draft.at(instant(date));
		}
		Staging staging = arguments.has("A", "ALL") ? Staging.ALL
				: arguments.has("a", "all") ? Staging.KNOWN : Staging.ADDED;
		PendingMerge merge = this.connection.apart(() -> Optional.ofNullable(versions().pendingMerge())).orElse(null);
		if (merge != null
				&& (merge.isApplied() || !arguments.has("f", "force") && !this.merges.isOnlyReported(merge))) {
			return row("hash", this.merges.commit(merge, staging, draft).hash());
		}
		if (arguments.has("allow-empty") || this.merges.hasJustResolved() && !arguments.has("skip-empty")) {
			draft = draft.allowingEmpty();
		}
		Optional<Commit> made = versions().commit(staging, draft);
		if (made.isEmpty() && !arguments.has("skip-empty")) {
			throw new SQLException("Nothing to commit: stage changed tables with dolt_add or the option -A",
					SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
		}
		return row("hash", made.map(Commit::hash).orElse(""));
	}

	private Map<String, @Nullable Object> branch(Arguments arguments) throws SQLException {
		arguments.exclusive("d delete D", "m move", "c copy");
		String name = arguments.name(0, "the branch");
		if (arguments.has("d", "delete", "D")) {
			versions().branchList().delete(arguments.names(), arguments.has("D", "f", "force"));
		}
		else if (arguments.atMost(2).has("m", "move")) {
			versions().renameBranch(name, arguments.name(1, "the new branch"));
		}
		else if (arguments.has("c", "copy")) {
			versions().createBranch(arguments.name(1, "the new branch"), name);
		}
		else {
			versions().createBranch(name, arguments.nameOr(1, "HEAD"));
		}
		return status();
	}

	private Map<String, @Nullable Object> checkout(Arguments arguments) throws SQLException {
		String name = arguments.name(0, "the branch or table");
		if (!arguments.has("b") && restore(arguments)) {
			return row("status", 0L, "message", "");
		}
		arguments.atMost(2);
		this.connection.requireCheckoutAllowed();
		if (this.connection.transaction() != TransactionState.NONE && !name.equals(versions().branch())) {
			throw new SQLException(
					"Can't check out '" + name + "' in an open transaction: commit or roll it back first",
					SqlState.ACTIVE_SQL_TRANSACTION);
		}
		if (arguments.has("b")) {
			versions().createBranch(name, arguments.nameOr(1, "HEAD"));
		}
		this.connection.use(name);
		return row("status", 0L, "message", "Switched to branch '" + name + "'");
	}

	/**
	 * Discard the uncommitted changes of tables.
	 * @return {@code false} if the only argument is meant as a branch
	 */
	private boolean restore(Arguments arguments) throws SQLException {
		List<String> names = arguments.names();
		boolean fromHead = names.size() > 1
				&& (names.get(0).equals("HEAD") || names.get(0).equals(versions().branch()));
		List<String> tables = fromHead ? names.subList(1, names.size()) : names;
		if (tables.equals(List.of("."))) {
			tables = List.copyOf(versions().present().schema().committedTables(Set.of()));
		}
		else if (!fromHead && !arguments.has("--") && names.size() == 1) {
			if (!tables().isTable(names.get(0))) {
				return false;
			}
		}
		else if (!fromHead && !arguments.has("--")
				&& versions().branchList().branches().names().contains(names.get(0))) {
			throw new SQLException("Nothing was changed: dolt_checkout can't take tables from the branch '"
					+ names.get(0) + "'. Use dolt_cherry_pick, or INSERT … SELECT with AS OF", SqlState.NOT_SUPPORTED);
		}
		tables().restore(tables);
		return true;
	}

	private Map<String, @Nullable Object> reset(Arguments arguments) throws SQLException {
		arguments.exclusive("hard", "soft");
		List<String> names = arguments.names();
		if (arguments.has("hard")) {
			String ref = arguments.atMost(1).nameOr(0, "HEAD");
			if (arguments.has("force")) {
				versions().resetForced(ref);
			}
			else {
				versions().reset(ref);
			}
		}
		else if (arguments.has("force")) {
			throw new SQLException(
					"Nothing was changed: the option --force of dolt_reset needs --hard. Add that, or remove --force",
					SqlState.SYNTAX_ERROR_OR_ACCESS_RULE_VIOLATION);
		}
		else if (names.isEmpty() || names.equals(List.of("."))) {
			tables().unstageAll();
		}
		else if (arguments.has("soft") && names.size() == 1 && !isStaged(names.get(0))) {
			versions().resetSoft(names.get(0));
		}
		else {
			allOrNone(names, tables()::unstage);
		}
		return status();
	}

	private boolean isStaged(String table) throws SQLException {
		return versions().present().tables(Staging.ADDED).stream().anyMatch(table::equalsIgnoreCase);
	}

	private Map<String, @Nullable Object> tag(Arguments arguments) throws SQLException {
		arguments.exclusive("d delete", "m message author");
		String name = arguments.name(0, "the tag");
		Versions versions = versions();
		if (arguments.has("d", "delete")) {
			List<String> tags = versions.tags().stream().map(Tag::name).toList();
			for (String tag : arguments.names()) {
				if (!tags.contains(tag)) {
					throw new SQLException("There is no tag '" + tag + "'", SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
				}
			}
			for (String tag : Set.copyOf(arguments.names())) {
				versions.deleteTag(tag);
			}
		}
		else {
			versions.tag(author(arguments), name, arguments.atMost(2).nameOr(1, "HEAD"),
					Objects.requireNonNullElse(arguments.value("m", "message"), ""));
		}
		return status();
	}

	/**
	 * Does something with a table.
	 */
	@FunctionalInterface
	private interface TableAction {

		void run(String table) throws SQLException;

	}

}
