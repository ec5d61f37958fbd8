package io.github.dqlite4j.sample.versions;

import java.util.List;
import java.util.Map;

import io.github.dqlite4j.sample.live.Changes;
import io.github.dqlite4j.sample.validation.SingleLine;
import io.github.dqlite4j.sample.versions.RowConflict.Side;
import io.github.dqlite4j.spring.boot.autoconfigure.versions.VersionsTemplate;
import io.github.dqlite4j.versions.Commit;
import io.github.dqlite4j.versions.MergeResult;
import io.github.dqlite4j.versions.RowChange;
import io.github.dqlite4j.versions.TableDiff;
import io.github.dqlite4j.versions.Versions;
import jakarta.validation.Valid;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.http.HttpStatus;
import org.springframework.web.ErrorResponseException;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

/**
 * REST API for the versions of the data, on the branch selected by the request. Each
 * write can name the fingerprint of the {@link StatusResponse} that the user has seen.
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

	@GetMapping("/status")
	StatusResponse status() {
		// first, so that it never stands for a change that the response lacks
		String fingerprint = this.versions.execute(Versions::fingerprint);
		History history = history();
		return new StatusResponse(fingerprint, uncommitted(), history.commits(), history.revertible(),
				history.resettable());
	}

	@GetMapping("/changes")
	List<RowChange> changes(@RequestParam(defaultValue = "HEAD") String from,
			@RequestParam(defaultValue = "WORKING") String to) {
		return this.versions.execute((current) -> VersionColumn.hide(current.diff(from, to)));
	}

	private List<RowChange> uncommitted() {
		return changes("HEAD", "WORKING");
	}

	@GetMapping("/commits")
	List<Commit> commits() {
		return history().commits();
	}

	private History history() {
		return History.of(this.versions.execute(Versions::log));
	}

	@PostMapping("/commits")
	@ResponseStatus(HttpStatus.CREATED)
	Commit commit(@Valid @RequestBody CommitRequest request) {
		requireFingerprint(request.fingerprint());
		discardBareVersions();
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
		history().requireResettable(request.commit());
		String fingerprint = request.fingerprint();
		this.versions.execute((current) -> {
			if (fingerprint != null) {
				current.reset(request.commit(), fingerprint);
			}
			else {
				current.reset(request.commit());
			}
			return true;
		});
		this.changes.announceSaved();
	}

	/**
	 * Undo a commit with a new one.
	 */
	@PostMapping("/revert")
	Commit revert(@Valid @RequestBody RevertRequest request) {
		history().requireRevertible(request.commit());
		requireFingerprint(request.fingerprint());
		discardBareVersions();
		try {
			Commit reverting = this.versions.execute((current) -> current.revert(this.versions.author(),
					request.commit(), new Decisions("Revert", request.decisions())));
			this.changes.announceSaved();
			return reverting;
		}
		catch (DataIntegrityViolationException ex) {
			// without the cause, for which the handler of merges would answer
			throw new ErrorResponseException(HttpStatus.CONFLICT, VersionsAdvice.explainRevert(ex), null);
		}
	}

	/**
	 * Return what a merge would do, and change nothing.
	 */
	@GetMapping("/merge")
	PreviewResponse preview(@RequestParam String from) {
		BranchController.requireBranch(this.versions, from);
		return PreviewResponse.of(this.versions.execute((current) -> current.previewMerge(from)));
	}

	@PostMapping("/merge")
	MergeResult merge(@Valid @RequestBody MergeRequest request) {
		requireFingerprint(request.fingerprint());
		discardBareVersions();
		MergeResult result = this.versions.merge(request.from(), request.options());
		this.changes.announceSaved();
		return result;
	}

	/**
	 * Refuse to commit rows that the user has not seen, as a merge and a revert do too.
	 * These destroy nothing, so unlike a reset they need no check under the lock.
	 */
	private void requireFingerprint(@Nullable String seen) {
		if (seen != null && !seen.equals(this.versions.execute(Versions::fingerprint))) {
			throw new ResponseStatusException(HttpStatus.CONFLICT, "Nothing was changed: this branch has other commits "
					+ "or uncommitted changes than when you looked at it. Review them, and try again");
		}
	}

	/**
	 * A row that was changed and changed back differs only in its version. If there are
	 * no other changes, spare the log a commit that would show nothing.
	 */
	private void discardBareVersions() {
		this.versions.execute((current) -> {
			String fingerprint = current.fingerprint();
			List<RowChange> rows = current.diff("HEAD", "WORKING");
			if (!rows.isEmpty() && VersionColumn.hide(rows).isEmpty()
					&& current.diffSummary("HEAD", "WORKING").stream().noneMatch(TableDiff::schemaChange)) {
				current.reset("HEAD", fingerprint);
			}
			return true;
		});
	}

	record CommitRequest(@SingleLine String message, @Nullable String fingerprint) {

	}

	record ResetRequest(@SingleLine String commit, @Nullable String fingerprint) {

	}

	/**
	 * The decisions are as in a {@link MergeRequest}. Our side is the present value, and
	 * theirs the one before the commit.
	 */
	record RevertRequest(@SingleLine String commit, @Nullable Map<String, Map<String, Side>> decisions,
			@Nullable String fingerprint) {

	}

}
