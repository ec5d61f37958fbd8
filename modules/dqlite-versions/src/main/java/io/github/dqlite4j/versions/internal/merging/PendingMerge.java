package io.github.dqlite4j.versions.internal.merging;

import java.util.Locale;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.versions.MergeOptions;

/**
 * A merge, revert or cherry-pick that has begun and has no commit yet.
 *
 * @param operation what it is
 * @param source the branch or other reference that is merged, or the hash of the commit
 * that is reverted or picked
 * @param commit the hash of the source at that time, or {@code null} if an earlier
 * release has stored the conflicts
 * @param options the options, without a resolver
 * @param fingerprint identifies the merged rows if they are in the tables already, or
 * {@code null} if conflicts hold them back
 */
public record PendingMerge(Operation operation, String source, @Nullable String commit, MergeOptions options,
		@Nullable String fingerprint) {

	/**
	 * Return whether the rows are merged, and only the commit is missing.
	 */
	public boolean isApplied() {
		return this.fingerprint != null;
	}

	/**
	 * Return this merge with the hash of its source.
	 */
	public PendingMerge at(String hash) {
		return new PendingMerge(this.operation, this.source, hash, this.options, this.fingerprint);
	}

	/**
	 * Return this merge with other options.
	 */
	public PendingMerge with(MergeOptions other) {
		return new PendingMerge(this.operation, this.source, this.commit, other, this.fingerprint);
	}

	/**
	 * Return this merge so that it ends with a commit.
	 */
	public PendingMerge committing() {
		return with(new MergeOptions(this.options.author(), this.options.message(), this.options.fastForward(),
				this.options.squash(), false, null, false, true, this.options.forced()));
	}

	/**
	 * Return the name under which the conflicts are stored. That of a revert or
	 * cherry-pick can't be a branch, so that an earlier release merges nothing for it.
	 */
	String label() {
		return (this.operation == Operation.MERGE) ? this.source : this.operation.noun() + ":" + this.source;
	}

	/**
	 * Return the calls that end it, for messages.
	 */
	public String remedy() {
		return isApplied() ? "commit it, or discard it with dolt_merge('--abort')"
				: "resolve the rows in dolt_conflicts_…, or discard them with " + this.operation.procedure()
						+ "('--abort')";
	}

	/**
	 * What can have conflicts.
	 */
	public enum Operation {

		/**
		 * A merge.
		 */
		MERGE,

		/**
		 * A revert.
		 */
		REVERT,

		/**
		 * A cherry-pick.
		 */
		CHERRY_PICK;

		/**
		 * Return the word for it.
		 */
		public String noun() {
			return name().toLowerCase(Locale.ROOT).replace('_', '-');
		}

		/**
		 * Return the name of its procedure.
		 */
		public String procedure() {
			return "dolt_" + name().toLowerCase(Locale.ROOT);
		}

	}

}
