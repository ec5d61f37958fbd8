package io.github.dqlite4j.versions.sql;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.hook.Execution;
import io.github.dqlite4j.versions.Commit;
import io.github.dqlite4j.versions.ConflictResolver;
import io.github.dqlite4j.versions.MergeOptions;
import io.github.dqlite4j.versions.MergeResult;
import io.github.dqlite4j.versions.internal.branches.Merges;
import io.github.dqlite4j.versions.internal.merging.MergeState;
import io.github.dqlite4j.versions.internal.merging.PendingMerge;
import io.github.dqlite4j.versions.internal.merging.PendingMerge.Operation;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.Draft;
import io.github.dqlite4j.versions.internal.storage.Staging;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The procedures that can have conflicts, and the one that resolves them.
 *
 * @param connection the connection
 * @param execution the statement that calls them
 */
record MergeProcedures(VersionedConnection connection, Execution execution) {

	private static final Logger logger = LoggerFactory.getLogger(MergeProcedures.class);

	private Merges merges() throws SQLException {
		return this.connection.versions().merges();
	}

	Map<String, @Nullable Object> merge(Arguments arguments) throws SQLException {
		arguments.exclusive("abort", "continue", "m message no-ff ff-only squash no-commit ours theirs force")
			.exclusive("ours", "theirs")
			.exclusive("commit", "no-commit")
			.exclusive("ff-only", "no-ff squash");
		if (arguments.has("abort")) {
			arguments.atMost(0);
			merges().abort();
			return merged("", false, "merge aborted");
		}
		if (arguments.has("continue")) {
			return merged(proceed(Operation.MERGE, arguments).hash(), false, "merge successful");
		}
		MergeOptions options = new MergeOptions(arguments.author(), arguments.value("m", "message"),
				!arguments.has("no-ff", "squash"), arguments.has("squash"), false, resolver(arguments),
				arguments.has("ff-only"), !arguments.has("no-commit"), arguments.has("force"));
		MergeResult result = merges().merge(arguments.atMost(1).name(0, "the branch"), options, true);
		String discarded = warnOfDiscarded(result);
		return switch (result.kind()) {
			case UP_TO_DATE -> merged(result.head().hash(), false, "Everything up-to-date");
			case FAST_FORWARD -> merged(result.head().hash(), true, "merge successful");
			case MERGED -> merged(options.commits() ? result.head().hash() : "", false, "merge successful"
					+ (options.commits() ? "" : ", but not committed") + (discarded.isEmpty() ? "" : ". " + discarded));
		};
	}

	/**
	 * Programs rely on the columns of the results, so the count is a warning.
	 */
	private String warnOfDiscarded(MergeResult result) {
		String discarded = Merges.describe(result.discarded());
		if (!discarded.isEmpty()) {
			logger.warn(discarded);
			this.execution.warn(discarded);
		}
		return discarded;
	}

	private static Map<String, @Nullable Object> merged(String hash, boolean fastForward, String message) {
		return Procedures.row("hash", hash, "fast_forward", fastForward ? 1L : 0L, "conflicts", 0L, "message", message);
	}

	private static @Nullable ConflictResolver resolver(Arguments arguments) {
		return arguments.has("ours") ? ConflictResolver.OURS : arguments.has("theirs") ? ConflictResolver.THEIRS : null;
	}

	/**
	 * Revert or pick commits.
	 */
	Map<String, @Nullable Object> apply(Operation operation, Arguments arguments) throws SQLException {
		arguments.exclusive("abort", "continue", "ours", "theirs").exclusive("abort", "continue", "force");
		String hash = "";
		if (arguments.has("abort")) {
			arguments.atMost(0);
			merges().abort(operation);
		}
		else if (arguments.has("continue")) {
			hash = proceed(operation, arguments).hash();
		}
		else {
			arguments.name(0, "the commit");
			MergeResult result = merges().apply(operation, arguments.names(), arguments.author(), resolver(arguments),
					true, arguments.has("force") ? MergeOptions.DEFAULT.asForced() : MergeOptions.DEFAULT);
			warnOfDiscarded(result);
			hash = result.head().hash();
		}
		return (operation == Operation.REVERT) ? Procedures.status() : Procedures.row("hash", hash, "data_conflicts",
				0L, "schema_conflicts", 0L, "constraint_violations", 0L);
	}

	private Commit proceed(Operation operation, Arguments arguments) throws SQLException {
		arguments.atMost(0);
		return (merges().pending() == null && hasJustResolved()) ? this.connection.versions().resolve("HEAD")
				: merges().proceed(operation, arguments.author());
	}

	boolean isOnlyReported(PendingMerge merge) throws SQLException {
		MergeState state = new MergeState(new Database(this.connection.connection()));
		return this.connection.apart(() -> state.isOnlyReported(merge));
	}

	/**
	 * Complete a pending merge with a commit. If its rows are there already, that is a
	 * part of the transaction.
	 */
	Commit commit(PendingMerge merge, Staging staging, Draft draft) throws SQLException {
		Database.Work<Commit> commit = () -> merges().commit(merge, staging, draft);
		return merge.isApplied() ? commit.run() : this.connection.apart(commit);
	}

	Map<String, @Nullable Object> resolve(Arguments arguments) throws SQLException {
		if (!arguments.exclusive("ours", "theirs").has("ours", "theirs")) {
			throw new SQLException("dolt_conflicts_resolve needs the option --ours or --theirs",
					SqlState.SYNTAX_ERROR_OR_ACCESS_RULE_VIOLATION);
		}
		List<String> tables = arguments.names().equals(List.of(".")) ? List.of() : arguments.names();
		merges().resolve(tables, arguments.has("theirs"), arguments.author())
			.ifPresent((commit) -> this.connection.resolvedAt(commit.hash()));
		return Procedures.status();
	}

	/**
	 * Return whether this connection has made the last commit by resolving conflicts. In
	 * Dolt, a script has to commit or continue after that, so neither must fail here.
	 */
	boolean hasJustResolved() throws SQLException {
		String hash = this.connection.resolvedAt();
		return hash != null && hash.equals(this.connection.versions().resolve("HEAD").hash());
	}

}
