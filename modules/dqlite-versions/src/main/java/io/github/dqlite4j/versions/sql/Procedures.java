package io.github.dqlite4j.versions.sql;

import java.sql.SQLException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.versions.Author;
import io.github.dqlite4j.versions.Commit;
import io.github.dqlite4j.versions.ConflictResolver;
import io.github.dqlite4j.versions.MergeOptions;
import io.github.dqlite4j.versions.MergeResult;
import io.github.dqlite4j.versions.history.BranchVersions;
import io.github.dqlite4j.versions.internal.storage.Draft;
import io.github.dqlite4j.versions.internal.storage.Staging;

/**
 * Implements Dolt's procedures and functions, with the same arguments and results.
 */
final class Procedures {

	private final VersionedConnection connection;

	Procedures(VersionedConnection connection) {
		this.connection = connection;
	}

	private BranchVersions versions() {
		return this.connection.versions();
	}

	/**
	 * Call a procedure or function.
	 * @param name the name in lower case
	 * @param arguments the arguments
	 * @return the only row of the result, whose first column is the value of a function,
	 * or {@code null} if there is no such procedure
	 */
	@Nullable Map<String, @Nullable Object> call(String name, List<@Nullable Object> arguments) throws SQLException {
		return switch (name) {
			case "dolt_add" -> add(Arguments.parse(arguments, "A", "all"));
			case "dolt_commit" -> commit(Arguments.parse(arguments, "m=", "message=", "a", "all", "A", "ALL", "author=",
					"date=", "allow-empty", "skip-empty"));
			case "dolt_branch" -> branch(Arguments.parse(arguments, "c", "copy", "m", "move", "d", "delete", "D", "f"));
			case "dolt_checkout" -> checkout(Arguments.parse(arguments, "b"));
			case "dolt_merge" -> merge(Arguments.parse(arguments, "m=", "message=", "author=", "no-ff", "squash",
					"ours", "theirs", "abort"));
			case "dolt_conflicts_resolve" -> {
				Arguments parsed = Arguments.parse(arguments, "author=", "ours", "theirs");
				if (!parsed.has("ours", "theirs")) {
					throw new SQLException("dolt_conflicts_resolve needs the option --ours or --theirs", "42000");
				}
				versions().resolveConflicts(parsed.names(), parsed.has("theirs"),
						MergeOptions.DEFAULT.withAuthor(author(parsed)));
				yield status();
			}
			case "dolt_clean" -> {
				versions().dropNew(Arguments.parse(arguments).names());
				yield status();
			}
			case "dolt_version" -> row(name, this.connection.connection().getMetaData().getDriverVersion());
			case "dolt_reset" -> reset(Arguments.parse(arguments, "hard", "soft"));
			case "dolt_revert" -> {
				Arguments parsed = Arguments.parse(arguments, "author=");
				List<String> hashes = new ArrayList<>(List.of(versions().resolve(parsed.name(0, "the commit")).hash()));
				for (String ref : parsed.names().subList(1, parsed.names().size())) {
					hashes.add(versions().resolve(ref).hash());
				}
				for (String hash : hashes) {
					versions().revert(author(parsed), hash);
				}
				yield status();
			}
			case "dolt_cherry_pick" -> {
				Arguments parsed = Arguments.parse(arguments);
				Commit made = versions().cherryPick(author(parsed), parsed.name(0, "the commit"));
				yield row("hash", made.hash(), "data_conflicts", 0, "schema_conflicts", 0, "constraint_violations", 0);
			}
			case "dolt_gc" -> {
				versions().forget(instant(Arguments.parse(arguments).name(0, "the instant")));
				yield status();
			}
			case "dolt_tag" -> tag(Arguments.parse(arguments, "m=", "message=", "author=", "d", "delete"));
			case "active_branch" -> row(name, versions().branch());
			case "dolt_hashof" ->
				row(name, versions().resolve(Arguments.parse(arguments).name(0, "the reference")).hash());
			case "dolt_merge_base" -> {
				Arguments parsed = Arguments.parse(arguments);
				yield row(name, versions().mergeBase(parsed.name(0, "a commit"), parsed.name(1, "the other commit")));
			}
			default -> null;
		};
	}

	/**
	 * Create a row from alternating names and values.
	 */
	private static Map<String, @Nullable Object> row(Object... cells) {
		Map<String, @Nullable Object> row = new LinkedHashMap<>();
		for (int i = 0; i < cells.length; i += 2) {
			row.put((String) cells[i], cells[i + 1]);
		}
		return row;
	}

	private static Map<String, @Nullable Object> status() {
		return row("status", 0);
	}

	private Author author(Arguments arguments) throws SQLException {
		String author = arguments.value("author");
		return (author != null) ? Author.parse(author) : versions().user();
	}

	private static Instant instant(String text) throws SQLException {
		try {
			return Instant.parse(text);
		}
		catch (DateTimeParseException ex) {
			throw new SQLException("'" + text + "' is not an instant: use the format 2026-03-01T00:00:00Z", "22007",
					ex);
		}
	}

	private Map<String, @Nullable Object> add(Arguments arguments) throws SQLException {
		if (arguments.has("A", "all") || arguments.names().contains(".")) {
			versions().add(Staging.ALL);
		}
		else {
			for (String table : arguments.names()) {
				versions().add(table);
			}
		}
		return status();
	}

	private Map<String, @Nullable Object> commit(Arguments arguments) throws SQLException {
		String message = arguments.value("m", "message");
		if (message == null) {
			throw new SQLException("The commit has no message: use dolt_commit('-m', 'message')", "42000");
		}
		Draft draft = Draft.of(author(arguments), message);
		String date = arguments.value("date");
		if (date != null) {
			draft = draft.at(instant(date));
		}
		if (arguments.has("allow-empty")) {
			draft = draft.allowingEmpty();
		}
		Staging staging = arguments.has("A", "ALL") ? Staging.ALL
				: arguments.has("a", "all") ? Staging.KNOWN : Staging.ADDED;
		Optional<Commit> made = versions().commit(staging, draft);
		if (made.isEmpty() && !arguments.has("skip-empty")) {
			throw new SQLException("Nothing to commit: stage changed tables with dolt_add or the option -A", "55000");
		}
		return row("hash", made.map(Commit::hash).orElse(""));
	}

	private Map<String, @Nullable Object> branch(Arguments arguments) throws SQLException {
		String name = arguments.name(0, "the branch");
		if (arguments.has("d", "delete", "D")) {
			boolean force = arguments.has("D", "f");
			for (String branch : arguments.names()) {
				if (!force) {
					versions().requireMerged(branch);
				}
				versions().deleteBranch(branch);
			}
		}
		else if (arguments.has("m", "move")) {
			this.connection.rename(name, arguments.name(1, "the new branch"));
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
		if (!arguments.has("b") && versions().restore(arguments.names())) {
			return row("status", 0, "message", "");
		}
		this.connection.requireCheckoutAllowed();
		if (arguments.has("b")) {
			versions().createBranch(name, arguments.nameOr(1, "HEAD"));
		}
		this.connection.use(name);
		return row("status", 0, "message", "Switched to branch '" + name + "'");
	}

	private Map<String, @Nullable Object> merge(Arguments arguments) throws SQLException {
		if (arguments.has("abort")) {
			versions().discardConflicts();
			return row("hash", "", "fast_forward", 0, "conflicts", 0, "message", "merge aborted");
		}
		MergeOptions options = MergeOptions.DEFAULT.withAuthor(author(arguments));
		String message = arguments.value("m", "message");
		if (message != null) {
			options = options.withMessage(message);
		}
		if (arguments.has("no-ff")) {
			options = options.withoutFastForward();
		}
		if (arguments.has("squash")) {
			options = options.asSquash();
		}
		if (arguments.has("ours", "theirs")) {
			options = options.withResolver(arguments.has("ours") ? ConflictResolver.OURS : ConflictResolver.THEIRS);
		}
		MergeResult result = versions().mergeOrKeepConflicts(arguments.name(0, "the branch"), options);
		String text = (result.kind() == MergeResult.Kind.UP_TO_DATE) ? "Everything up-to-date" : "merge successful";
		return row("hash", result.head().hash(), "fast_forward",
				(result.kind() == MergeResult.Kind.FAST_FORWARD) ? 1 : 0, "conflicts", 0, "message", text);
	}

	private Map<String, @Nullable Object> reset(Arguments arguments) throws SQLException {
		if (arguments.has("hard")) {
			versions().reset(arguments.nameOr(0, "HEAD"));
		}
		else if (arguments.names().isEmpty()) {
			versions().unstage();
		}
		else {
			for (String table : arguments.names()) {
				versions().unstage(table);
			}
		}
		return status();
	}

	private Map<String, @Nullable Object> tag(Arguments arguments) throws SQLException {
		String name = arguments.name(0, "the tag");
		if (arguments.has("d", "delete")) {
			versions().deleteTag(name);
		}
		else {
			String message = arguments.value("m", "message");
			versions().tag(author(arguments), name, arguments.nameOr(1, "HEAD"), (message != null) ? message : "");
		}
		return status();
	}

}
