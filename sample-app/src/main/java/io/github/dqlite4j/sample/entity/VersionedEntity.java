package io.github.dqlite4j.sample.entity;

import java.time.Instant;

import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.MappedSuperclass;
import jakarta.persistence.Version;
import org.jspecify.annotations.Nullable;

import org.springframework.dao.OptimisticLockingFailureException;

/**
 * An entity that a stale form can't overwrite.
 */
@MappedSuperclass
public abstract class VersionedEntity {

	@Id
	@GeneratedValue(strategy = GenerationType.IDENTITY)
	private @Nullable Long id;

	/**
	 * The time of the last change. Without branches, a counter does as well. With them,
	 * it would give one number to different states of a row: on two branches, or before
	 * and after a change is discarded.
	 */
	@Version
	private @Nullable Instant version;

	public @Nullable Long getId() {
		return this.id;
	}

	public @Nullable Instant getVersion() {
		return this.version;
	}

	/**
	 * Check that nobody has changed this entity since a client has read it. Hibernate
	 * itself only notices changes since it was loaded in this transaction.
	 * @param seen the version that the client has read, or {@code null} for any
	 * @throws OptimisticLockingFailureException if it has another version
	 */
	public void requireVersion(@Nullable Instant seen) {
		if (seen != null && !seen.equals(this.version)) {
			throw new OptimisticLockingFailureException("%s %s has the version %s, not %s"
				.formatted(getClass().getSimpleName(), this.id, this.version, seen));
		}
	}

}
