package io.github.dqlite4j.node.raft;

import java.util.List;
import java.util.Set;

import io.github.dqlite4j.protocol.DatabaseName;

/**
 * The content of the Raft files in a data directory.
 *
 * @param term the last term that the node has seen
 * @param vote the id of the node that it voted for in that term, 0 for none
 * @param snapshot the position of the newest snapshot, {@link LogPosition#NONE} if there
 * is none
 * @param last the position of the last entry, or of the snapshot if that is later
 * @param configuration the newest list of members
 * @param databases the databases changed by the entries that are still in the log
 * @param problems a sentence for each file that could not be read; empty if there are
 * none
 */
public record RaftState(long term, long vote, LogPosition snapshot, LogPosition last, Configuration configuration,
		Set<DatabaseName> databases, List<String> problems) {

}
