package io.github.dqlite4j.sample.versions;

import java.util.List;

import io.github.dqlite4j.versions.ConstraintViolation;
import io.github.dqlite4j.versions.MergePreview;
import io.github.dqlite4j.versions.MergeResult;
import io.github.dqlite4j.versions.RowChange;

/**
 * What a merge would do.
 *
 * @param kind the kind of merge
 * @param changes the rows that it would change
 * @param conflicts the rows that need a decision
 * @param violations the rows that prevent it
 * @param conflictingDefinitions the tables that prevent it
 */
record PreviewResponse(MergeResult.Kind kind, List<RowChange> changes, List<RowConflict> conflicts,
		List<ConstraintViolation> violations, List<String> conflictingDefinitions) {

	static PreviewResponse of(MergePreview preview) {
		return new PreviewResponse(preview.kind(), VersionColumn.hide(preview.changes()),
				RowConflict.needingDecisions(preview.conflicts()), preview.violations(),
				preview.conflictingDefinitions());
	}

}
