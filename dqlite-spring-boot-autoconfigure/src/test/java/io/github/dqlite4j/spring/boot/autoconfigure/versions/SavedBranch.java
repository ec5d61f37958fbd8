package io.github.dqlite4j.spring.boot.autoconfigure.versions;

import java.time.Instant;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import org.jspecify.annotations.Nullable;

/**
 * A branch that can be saved and deleted.
 */
@Entity
@Table(name = "dolt_branches")
class SavedBranch {

	@Id
	String name = "";

	@Nullable String hash;

	@Nullable Instant latestCommitDate;

}
