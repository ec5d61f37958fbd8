package io.github.dqlite4j.sample.versions;

import java.util.List;
import java.util.Map;

import io.github.dqlite4j.sample.live.Changes;
import io.github.dqlite4j.sample.validation.SingleLine;
import io.github.dqlite4j.sample.versions.RowConflict.Side;
import io.github.dqlite4j.spring.boot.autoconfigure.versions.VersionsTemplate;
import io.github.dqlite4j.versions.Branch;
import io.github.dqlite4j.versions.Commit;
import io.github.dqlite4j.versions.MergeConflictException;
import io.github.dqlite4j.versions.MergeResult;
import io.github.dqlite4j.versions.RowChange;
import io.github.dqlite4j.versions.Versions;
import jakarta.validation.Valid;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.dao.InvalidDataAccessApiUsageException;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.web.ErrorResponseException;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

/**
 * REST API for the versions of the data, on the branch selected by the request.
 */
@RestController
@RequestMapping("/api/versions")
@ConditionalOnBooleanProperty("spring.datasource.dqlite.versions.enabled")
class VersionsController {

	private final VersionsTemplate versions;

	private final Changes changes;

	VersionsController(VersionsTemplate versions, Changes changes) {
		this.versions = versions;
		this.changes = changes;
	}

	@GetMapping("/branches")
	List<String> branches() {
		return this.versions.execute(Versions::branches).stream().map(Branch::name).toList();
	}

	/**
	 * Create a branch that starts at the last commit.
	 */
	@PostMapping("/branches")
	@ResponseStatus(HttpStatus.CREATED)
	void createBranch(@Valid @RequestBody BranchRequest request) {
		this.versions.execute((current) -> {
			current.createBranch(request.name(), "HEAD");
			return true;
		});
		this.changes.announceSaved();
	}

	/**
	 * Delete a branch with its changes that are not merged. The name is a parameter,
	 * because it can contain a slash.
	 */
	@DeleteMapping("/branches")
	@ResponseStatus(HttpStatus.NO_CONTENT)
	void deleteBranch(@RequestParam String name) {
		requireBranch(name);
		this.versions.execute((current) -> {
			current.deleteBranch(name);
			return true;
		});
		this.changes.announceSaved();
	}

	private void requireBranch(String name) {
		if (!branches().contains(name)) {
			throw new ResponseStatusException(HttpStatus.NOT_FOUND, "There is no branch '" + name + "'");
		}
	}

	@GetMapping("/changes")
	List<RowChange> changes(@RequestParam(defaultValue = "HEAD") String from,
			@RequestParam(defaultValue = "WORKING") String to) {
		return this.versions.execute((current) -> current.diff(from, to));
	}

	/**
	 * Return the commits since the last migration, newest first. The application does not
	 * support the tables of older commits.
	 */
	@GetMapping("/commits")
	List<Commit> commits() {
		List<Commit> log = this.versions.execute(Versions::log);
		List<String> authors = log.stream().map((commit) -> commit.author().name()).toList();
		return log.subList(0, authors.indexOf("Flyway") + 1);
	}

	@PostMapping("/commits")
	@ResponseStatus(HttpStatus.CREATED)
	Commit commit(@Valid @RequestBody CommitRequest request) {
		Commit commit = this.versions.commit(request.message())
			.orElseThrow(() -> new ResponseStatusException(HttpStatus.CONFLICT, "There are no changes to commit"));
		this.changes.announceSaved();
		return commit;
	}

	/**
	 * Undo everything after a commit, including uncommitted changes.
	 */
	@PostMapping("/reset")
	@ResponseStatus(HttpStatus.NO_CONTENT)
	void reset(@Valid @RequestBody ResetRequest request) {
		Commit commit = find(request.commit(), commits());
		this.versions.execute((current) -> {
			current.reset(commit.hash());
			return true;
		});
		this.changes.announceSaved();
	}

	/**
	 * Undo a commit with a new one.
	 */
	@PostMapping("/revert")
	Commit revert(@Valid @RequestBody RevertRequest request) {
		List<Commit> log = commits();
		Commit commit = find(request.commit(), log.subList(0, log.size() - 1));
		try {
			Commit reverting = this.versions
				.execute((current) -> current.revert(this.versions.author(), commit.hash(), request.resolver()));
			this.changes.announceSaved();
			return reverting;
		}
		catch (DataIntegrityViolationException ex) {
			// without the cause, for which the handler of merges would answer
			throw new ErrorResponseException(HttpStatus.CONFLICT, explainRevert(ex), null);
		}
	}

	private static ProblemDetail explainRevert(DataIntegrityViolationException ex) {
		if (ex.getCause() instanceof MergeConflictException conflict && !conflict.conflicts().isEmpty()) {
			return choice(conflict,
					"Nothing was changed: the data of this commit has changed again since. Choose which values to keep");
		}
		return ProblemDetail.forStatusAndDetail(HttpStatus.CONFLICT,
				"Nothing was changed: a later change depends on this commit, or has taken a name that it would"
						+ " bring back. Revert that change first");
	}

	private static Commit find(String hash, List<Commit> commits) {
		return commits.stream()
			.filter((candidate) -> candidate.hash().equals(hash))
			.findFirst()
			.orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND,
					"There is no commit '" + hash + "' that can be undone"));
	}

	/**
	 * Return what a merge would do, and change nothing.
	 */
	@GetMapping("/merge")
	PreviewResponse preview(@RequestParam String from) {
		requireBranch(from);
		return PreviewResponse.of(this.versions.execute((current) -> current.previewMerge(from)));
	}

	@PostMapping("/merge")
	MergeResult merge(@Valid @RequestBody MergeRequest request) {
		MergeResult result = this.versions.merge(request.from(), request.options());
		this.changes.announceSaved();
		return result;
	}

	/**
	 * Return the message of the database, which includes the remedy.
	 */
	@ExceptionHandler({ InvalidDataAccessApiUsageException.class, DataIntegrityViolationException.class })
	ProblemDetail handle(DataAccessException ex) {
		if (ex.getCause() instanceof MergeConflictException conflict) {
			return choice(conflict,
					"Nothing was changed: both branches have changed the same data. Choose which changes to keep");
		}
		return ProblemDetail.forStatusAndDetail(HttpStatus.CONFLICT, ex.getMostSpecificCause().getMessage());
	}

	private static ProblemDetail choice(MergeConflictException conflict, String detail) {
		ProblemDetail problem = ProblemDetail.forStatusAndDetail(HttpStatus.CONFLICT, detail);
		problem.setProperty("conflicts", conflict.conflicts().stream().map(RowConflict::of).toList());
		return problem;
	}

	record BranchRequest(@SingleLine String name) {

	}

	record CommitRequest(@SingleLine String message) {

	}

	record ResetRequest(@SingleLine String commit) {

	}

	/**
	 * The decisions are as in a {@link MergeRequest}. Our side is the present value, and
	 * theirs the one before the commit.
	 */
	record RevertRequest(@SingleLine String commit, @Nullable Map<String, Map<String, Side>> decisions) {

		@Nullable Decisions resolver() {
			return (this.decisions != null) ? new Decisions("Revert", this.decisions) : null;
		}

	}

}
