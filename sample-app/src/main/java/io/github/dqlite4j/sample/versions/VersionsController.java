package io.github.dqlite4j.sample.versions;

import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.github.dqlite4j.sample.live.Changes;
import io.github.dqlite4j.sample.validation.SingleLine;
import io.github.dqlite4j.sample.versions.RowConflict.Side;
import io.github.dqlite4j.spring.boot.autoconfigure.versions.VersionsTemplate;
import io.github.dqlite4j.versions.Author;
import io.github.dqlite4j.versions.Commit;
import io.github.dqlite4j.versions.MergeOptions;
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
		String seen = discardBareVersions(request.fingerprint());
		Author author = this.versions.author();
		Commit commit = this.versions
			.execute((current) -> (seen != null) ? current.commit(author, request.message(), seen)
					: current.commit(author, request.message()))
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
		String seen = discardBareVersions(request.fingerprint());
		Author author = this.versions.author();
		Decisions decisions = new Decisions("Revert", request.decisions());
		try {
			Commit reverting = this.versions
				.execute((current) -> (seen != null) ? current.revert(author, request.commit(), decisions, seen)
						: current.revert(author, request.commit(), decisions));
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
		String seen = discardBareVersions(request.fingerprint());
		MergeOptions options = request.options().withAuthor(this.versions.author());
		MergeResult result = this.versions.execute((current) -> (seen != null)
				? current.merge(request.from(), options, seen) : current.merge(request.from(), options));
		this.changes.announceSaved();
		return result;
	}

	/**
	 * A row that was changed and changed back differs only in its version. If there are
	 * no other changes, spare the log a commit that would show nothing.
	 * @param seen the fingerprint that the user has seen, if the request names one
	 * @return the one that stands for the same data afterwards
	 */
	private @Nullable String discardBareVersions(@Nullable String seen) {
		return this.versions.execute((current) -> {
			String before = (seen != null) ? seen : current.fingerprint();
			String head = current.resolve("HEAD").hash();
			List<RowChange> rows = current.diff("HEAD", "WORKING");
			if (rows.isEmpty() || !VersionColumn.hide(rows).isEmpty()
					|| current.diffSummary("HEAD", "WORKING").stream().anyMatch(TableDiff::schemaChange)) {
				return Optional.ofNullable(seen);
			}
			current.reset("HEAD", before);
			// first, so that it never stands for a change that the comparison misses
			String after = current.fingerprint();
			return Optional.ofNullable((seen != null && current.diffSummary(head, "WORKING").isEmpty()) ? after : seen);
		}).orElse(null);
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
