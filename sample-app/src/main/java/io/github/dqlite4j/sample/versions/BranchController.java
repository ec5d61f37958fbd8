package io.github.dqlite4j.sample.versions;

import java.util.List;

import io.github.dqlite4j.sample.live.Changes;
import io.github.dqlite4j.sample.validation.SingleLine;
import io.github.dqlite4j.spring.boot.autoconfigure.versions.VersionsTemplate;
import io.github.dqlite4j.versions.Branch;
import io.github.dqlite4j.versions.Versions;
import jakarta.validation.Valid;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

/**
 * REST API for branches.
 */
@RestController
@RequestMapping("/api/versions/branches")
@ConditionalOnBooleanProperty("spring.datasource.dqlite.versions.enabled")
class BranchController {

	private final VersionsTemplate versions;

	private final Changes changes;

	BranchController(VersionsTemplate versions, Changes changes) {
		this.versions = versions;
		this.changes = changes;
	}

	@GetMapping
	List<String> list() {
		return names(this.versions);
	}

	/**
	 * Create a branch that starts at the last commit.
	 */
	@PostMapping
	@ResponseStatus(HttpStatus.CREATED)
	void create(@Valid @RequestBody BranchRequest request) {
		this.versions.execute((current) -> {
			current.createBranch(request.name(), "HEAD");
			return true;
		});
		this.changes.announceSaved();
	}

	/**
	 * Delete a branch with its changes that are not merged. The name is a parameter,
	 * because it can contain a slash.
	 * @param fingerprint the one in the {@link StatusResponse} of that branch
	 */
	@DeleteMapping
	@ResponseStatus(HttpStatus.NO_CONTENT)
	void delete(@RequestParam String name, @RequestParam(required = false) @Nullable String fingerprint) {
		requireBranch(this.versions, name);
		this.versions.execute((current) -> {
			if (fingerprint != null) {
				current.deleteBranch(name, fingerprint);
			}
			else {
				current.deleteBranch(name);
			}
			return true;
		});
		this.changes.announceSaved();
	}

	static void requireBranch(VersionsTemplate versions, String name) {
		if (!names(versions).contains(name)) {
			throw new ResponseStatusException(HttpStatus.NOT_FOUND, "There is no branch '" + name + "'");
		}
	}

	private static List<String> names(VersionsTemplate versions) {
		return versions.execute(Versions::branches).stream().map(Branch::name).toList();
	}

	record BranchRequest(@SingleLine String name) {

	}

}
