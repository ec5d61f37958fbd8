package io.github.dqlite4j.node.internal.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.protocol.DatabaseName;
import org.jspecify.annotations.Nullable;

/**
 * The content of the Raft files in a data directory.
 *
 * @param term the last term that the node has seen
 * @param vote the id of the node that it voted for in that term, 0 for none
 * @param snapshot the position of the snapshot that a start uses,
 * {@link LogPosition#NONE} if there is none
 * @param last the position of the last entry that can be reached from there without a
 * gap, or of the snapshot if that is later
 * @param configuration the newest list of members
 * @param databases the databases changed by the entries that are still in the log
 * @param recorded what the node has recorded about itself
 * @param findings what is wrong with the files
 * @param sources the files that lead to the last entry
 */
public record RaftState(long term, long vote, LogPosition snapshot, LogPosition last, Configuration configuration,
		Set<DatabaseName> databases, Recorded recorded, Findings findings, Sources sources) {

	/**
	 * Return a sentence for each damaged or missing file.
	 * @return the sentences; empty if there are none
	 */
	public List<String> problems() {
		return Stream
			.of(this.findings.losses(), this.findings.lostVote(), this.findings.damagedPages(), this.findings.flaws())
			.flatMap(List::stream)
			.toList();
	}

	/**
	 * Return whether all entries that the node has written can be read.
	 * @return {@code true} also if files are damaged that others make up for
	 */
	public boolean hasAllEntries() {
		return this.findings.losses().isEmpty();
	}

	/**
	 * Return files with a term and no vote, for a node that has lost its own. This is
	 * only safe for an only member, which nobody else asks for a vote.
	 * @return the content by the name of the file
	 */
	public Map<String, byte[]> newVoteFiles() {
		return Stream.of(1, 2)
			.map((step) -> new Vote(this.recorded.voteVersion() + step, Math.max(1, this.recorded.term()), 0))
			.collect(Collectors.toMap(Vote::file, Vote::encode));
	}

	/**
	 * What a node has recorded about itself. Earlier releases and other engines record
	 * nothing.
	 *
	 * @param node its id, or 0 if there is no record
	 * @param last the last entry that it is known to have written
	 * @param term the highest term in the record and in the log
	 * @param voteVersion how often it has written term and vote
	 * @param stopped whether it has stopped in order, without an error of its disk
	 */
	public record Recorded(long node, long last, long term, long voteVersion, boolean stopped) {

	}

	/**
	 * What is wrong with the files, in sentences, and what makes the engine load them.
	 *
	 * @param losses damage that has cost entries
	 * @param lostVote damage that has cost the term or the vote
	 * @param damagedPages the damaged pages of the snapshot that a start uses, as far as
	 * they were read
	 * @param flaws damage that other files make up for
	 * @param unfinished the remains of a last write
	 * @param notes what is no damage, and what could not be checked
	 * @param steps the changes that leave exactly the readable entries. In this order, a
	 * crash between them hides no loss
	 */
	public record Findings(List<String> losses, List<String> lostVote, List<String> damagedPages, List<String> flaws,
			List<String> unfinished, List<String> notes, List<Step> steps) {

		Findings() {
			this(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>(),
					new ArrayList<>(), new ArrayList<>());
		}

	}

	/**
	 * The files from which the data after the last entry follows.
	 *
	 * @param snapshot the name of the snapshot, or {@code null} if there is none
	 * @param log the segments with the entries after it, in order
	 */
	public record Sources(@Nullable String snapshot, List<Stretch> log) {

	}

	/**
	 * The readable entries of a segment.
	 *
	 * @param file its name
	 * @param first its first entry, which the snapshot may have too
	 * @param last its last readable one
	 */
	public record Stretch(String file, long first, long last) {

	}

	/**
	 * A change of a file.
	 *
	 * @param file its name
	 * @param length how many bytes to keep, or -1 to take it out of the directory
	 * @param newName its name afterwards
	 */
	public record Step(String file, long length, String newName) {

		static Step setAside(String file) {
			return new Step(file, -1, file);
		}

	}

}
