package io.github.dqlite4j.sample.versions;

import java.util.List;

import io.github.dqlite4j.versions.Commit;
import io.github.dqlite4j.versions.RowChange;

/**
 * The state of a branch.
 *
 * @param fingerprint stands for this state. A request that names it is refused if the
 * branch has changed since
 * @param changes the rows that are not committed
 * @param commits the commits, newest first
 * @param revertible the hashes of those that can be reverted
 * @param resettable the hashes of those to which the branch can be reset
 */
record StatusResponse(String fingerprint, List<RowChange> changes, List<Commit> commits, List<String> revertible,
		List<String> resettable) {

}
