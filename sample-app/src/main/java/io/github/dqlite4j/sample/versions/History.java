package io.github.dqlite4j.sample.versions;

import java.util.List;

import io.github.dqlite4j.versions.Commit;

import org.springframework.http.HttpStatus;
import org.springframework.web.server.ResponseStatusException;

/**
 * The commits of a branch, and which of them a user may undo. A migration is never
 * undone, because the application needs its tables.
 *
 * @param commits the commits since the first migration, newest first
 */
record History(List<Commit> commits) {

	private static final String MIGRATOR = "Flyway";

	static History of(List<Commit> log) {
		return new History(log.subList(0, authors(log).lastIndexOf(MIGRATOR) + 1));
	}

	private static List<String> authors(List<Commit> commits) {
		return commits.stream().map((commit) -> commit.author().name()).toList();
	}

	List<String> revertible() {
		return this.commits.stream()
			.filter((commit) -> !commit.author().name().equals(MIGRATOR))
			.map(Commit::hash)
			.toList();
	}

	List<String> resettable() {
		return this.commits.stream().limit(authors(this.commits).indexOf(MIGRATOR) + 1).map(Commit::hash).toList();
	}

	void requireRevertible(String hash) {
		if (!revertible().contains(hash)) {
			throw notFound(hash);
		}
	}

	void requireResettable(String hash) {
		if (this.commits.stream().noneMatch((commit) -> commit.hash().equals(hash))) {
			throw notFound(hash);
		}
		if (!resettable().contains(hash)) {
			throw new ResponseStatusException(HttpStatus.CONFLICT, "Nothing was changed: the commit '" + hash
					+ "' is older than the last migration. Revert the commits after it instead");
		}
	}

	private static ResponseStatusException notFound(String hash) {
		return new ResponseStatusException(HttpStatus.NOT_FOUND,
				"There is no commit '" + hash + "' that can be undone");
	}

}
