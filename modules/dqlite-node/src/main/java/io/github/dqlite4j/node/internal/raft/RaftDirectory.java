package io.github.dqlite4j.node.internal.raft;

import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.github.dqlite4j.node.internal.raft.PageFile.Tolerance;
import io.github.dqlite4j.node.internal.raft.RaftState.Findings;
import io.github.dqlite4j.node.internal.raft.RaftState.Recorded;
import io.github.dqlite4j.node.internal.raft.RaftState.Sources;
import io.github.dqlite4j.node.internal.raft.RaftState.Step;
import io.github.dqlite4j.protocol.DatabaseName;
import org.jspecify.annotations.Nullable;

/**
 * Reads and checks the Raft files of a stopped node. Changes nothing, unlike the engine's
 * own {@code dqlite_node_describe_last_entry}, which renames segments.
 */
public final class RaftDirectory {

	/**
	 * The file in which the engine records how far the log has come.
	 */
	public static final String PROGRESS = "dqlite-node.progress";

	/**
	 * The file with the pages of all paged snapshots.
	 */
	public static final String PAGES = "pages";

	/**
	 * Follows the name of a database in that of its draft. A snapshot has one for each
	 * large transaction of which only some parts were applied. No database has such a
	 * name.
	 */
	public static final String DRAFT = "-wal";

	private static final Pattern OWN_FILE = Pattern
		.compile("metadata[12]|open-\\d+|\\d{16}-\\d{16}|snapshot-.*|pages|tmp-.*|corrupt-.*");

	private RaftDirectory() {
	}

	/**
	 * Read a directory.
	 * @param directory the data directory of a stopped node
	 * @return the content of its Raft files
	 * @throws IOException if the directory can't be read
	 */
	public static RaftState read(Path directory) throws IOException {
		return read(directory, Reading.FULL);
	}

	/**
	 * Read a directory in a time that hardly grows with the data.
	 */
	public static RaftState readQuickly(Path directory) throws IOException {
		return read(directory, Reading.QUICK);
	}

	/**
	 * Read a directory to save what can be saved, whatever the damage to its pages.
	 */
	public static RaftState readForRecovery(Path directory) throws IOException {
		return read(directory, Reading.RECOVERY);
	}

	/**
	 * A snapshot with damaged pages is only used if one with less damage and the log do
	 * not lead as far.
	 */
	private static RaftState read(Path directory, Reading reading) throws IOException {
		List<String> names = list(directory);
		List<Segment> segments = readSegments(directory, names, LogChain.CLOSED, reading);
		segments.addAll(readSegments(directory, names, LogChain.OPEN, reading));
		RaftState best = null;
		try (PageFile pages = new PageFile(directory)) {
			for (Tolerance tolerance : reading.tolerances()) {
				Findings findings = new Findings();
				Snapshots snapshots = new Snapshots(directory, names);
				snapshots.inspect(findings, pages, reading, tolerance);
				RaftState state = follow(directory, reading, names, snapshots, segments, findings);
				if (best == null || state.hasAllEntries() || state.last().index() > best.last().index()) {
					best = state;
				}
				if (state.hasAllEntries() || state.snapshot().index() == snapshots.highestWritten()) {
					break;
				}
			}
		}
		return Objects.requireNonNull(best);
	}

	private static RaftState follow(Path directory, Reading reading, List<String> names, Snapshots snapshots,
			List<Segment> segments, Findings findings) throws IOException {
		Progress progress = readProgress(directory, reading, findings);
		LogChain log = new LogChain(snapshots, progress, findings);
		log.follow(segments);
		long logTerm = segments.stream().mapToLong(Segment::highestTerm).reduce(snapshots.position().term(), Math::max);
		Vote vote = Vote.read(directory, progress.vote(), logTerm, reading, findings.lostVote());
		if (progress.node() == 0 && log.last().index() > 0) {
			findings.notes()
				.add("There is no record of how far the log went, as after an earlier release or with another engine."
						+ " A lost end or a lost last closed segment can't be noticed.");
		}
		for (String name : names) {
			if (name.startsWith("corrupt-")) {
				findings.flaws().add("The engine has set aside the damaged file " + name + ".");
				findings.steps().add(Step.setAside(name));
			}
		}
		Recorded recorded = new Recorded(progress.node(), Math.max(progress.last(), highestIndex(names)),
				Math.max(logTerm, progress.vote().term()), progress.vote().version(), progress.stopped());
		return new RaftState(vote.term(), vote.candidate(), snapshots.position(), log.last(), log.configuration(),
				valid(databasesOf(segments)), recorded, findings, new Sources(snapshots.chosen(), log.stretches()));
	}

	/**
	 * Give the entry that the engine has just appended in a recovery the term of the
	 * node. This is the only change that this package makes.
	 * @param directory the data directory
	 * @throws IOException if the entry can't be read or written
	 */
	public static void correctRecoveredTerm(Path directory) throws IOException {
		RecoveredEntry.correctTerm(directory);
	}

	private static Progress readProgress(Path directory, Reading reading, Findings findings) throws IOException {
		Path file = directory.resolve(PROGRESS);
		try {
			return Progress.read(file);
		}
		catch (IOException ex) {
			findings.flaws().add(reading.describe(file, ex));
			findings.steps().add(Step.setAside(PROGRESS));
			return Progress.NONE;
		}
	}

	private static long highestIndex(List<String> names) {
		return names.stream().filter(LogChain.CLOSED.asMatchPredicate()).mapToLong(LogChain::end).reduce(0, Math::max);
	}

	/**
	 * Return the databases in the log and in the snapshots. The node may be running.
	 * @param directory the data directory
	 * @return the names
	 * @throws IOException if the directory can't be read, for example because the node
	 * has just replaced a snapshot
	 */
	public static Set<DatabaseName> allDatabases(Path directory) throws IOException {
		// Entries move from open to closed segments, and from there into a snapshot. In
		// this order none is missed, even if a file disappears before it is read.
		List<String> databases = databasesOf(readSegments(directory, list(directory), LogChain.OPEN, Reading.FULL));
		databases.addAll(databasesOf(readSegments(directory, list(directory), LogChain.CLOSED, Reading.FULL)));
		Path snapshot = new Snapshots(directory, list(directory)).newestFile();
		if (snapshot != null) {
			databases.addAll(SnapshotReader.databases(snapshot));
		}
		return valid(databases);
	}

	/**
	 * Return how far the log of a running node has come.
	 * @throws FormatException if the record is damaged, or is just being written
	 */
	public static Extent extent(Path directory) throws IOException {
		Progress progress = Progress.read(directory.resolve(PROGRESS));
		return new Extent(progress.last(), progress.closed(), directory.resolve("open-" + progress.openCounter()),
				progress.openFirst());
	}

	/**
	 * Tell from the names of its files whether a running node could start again.
	 * @return a phrase for a file that it would lack, or {@code null}
	 * @throws FormatException if the record of the progress is damaged, or is just being
	 * written
	 */
	public static @Nullable String missingFile(Path directory) throws IOException {
		// read first, because it is raised after a file has got its name
		Progress progress = Progress.read(directory.resolve(PROGRESS));
		List<String> names = list(directory);
		long reached = LogChain.closedEnd(names, new Snapshots(directory, names).newestIndex());
		if (reached < progress.closed()) {
			return "a snapshot or segment with entry " + (reached + 1) + " of its log";
		}
		List<String> needed = new ArrayList<>(List.of(PROGRESS, PAGES));
		if (reached < progress.last()) {
			needed.add("open-" + progress.openCounter());
		}
		if (progress.vote().version() > 1) {
			needed.addAll(List.of("metadata1", "metadata2"));
		}
		needed.removeAll(names);
		return needed.isEmpty() ? null : "its file " + needed.get(0);
	}

	/**
	 * Return whether the pages of a snapshot are in the file {@link #PAGES}.
	 */
	public static boolean isPaged(Path snapshot) throws IOException {
		return SnapshotReader.isPaged(snapshot);
	}

	/**
	 * Read the file of a snapshot.
	 * @throws FormatException if it is damaged
	 */
	public static void verifySnapshot(Path file) throws IOException {
		SnapshotReader.verify(file);
	}

	/**
	 * Return the size of the databases in a snapshot, without reading them.
	 */
	public static long snapshotContentSize(Path file) throws IOException {
		return SnapshotReader.contentSize(file);
	}

	/**
	 * Return whether a name in a snapshot is that of a {@linkplain #DRAFT draft}.
	 */
	public static boolean isDraft(String name) {
		return name.endsWith(DRAFT);
	}

	/**
	 * Return the names of the databases and drafts in a snapshot.
	 */
	public static List<String> snapshotDatabases(Path file) throws IOException {
		return SnapshotReader.databases(file);
	}

	/**
	 * Pass on each database and draft of a snapshot.
	 * @throws FormatException if it is damaged, which may only show at its end
	 */
	public static void readSnapshot(Path file, Databases databases) throws IOException {
		SnapshotReader.read(file, databases);
	}

	/**
	 * Pass on each database and draft of a paged snapshot, with the references to its
	 * chunks in place of its content.
	 */
	public static void readChunks(Path file, Databases databases) throws IOException {
		SnapshotReader.readChunks(file, databases);
	}

	/**
	 * Return the newest file of a snapshot before an entry, without reading it.
	 */
	public static @Nullable Path snapshotBefore(Path directory, long index) throws IOException {
		return new Snapshots(directory, list(directory)).before(index);
	}

	/**
	 * Estimate the disk space of a stopped node that only its engine can free.
	 */
	public static long surplus(Path directory) {
		return Surplus.of(directory);
	}

	/**
	 * Return the names of the files with the log, the snapshots and the vote.
	 */
	public static List<String> files(Path directory) throws IOException {
		return list(directory).stream().filter(OWN_FILE.asMatchPredicate()).toList();
	}

	private static List<String> list(Path directory) throws IOException {
		try (Stream<Path> files = Files.list(directory)) {
			return files.map((file) -> file.getFileName().toString()).sorted().toList();
		}
	}

	private static List<Segment> readSegments(Path directory, List<String> names, Pattern kind, Reading reading)
			throws IOException {
		List<Segment> segments = new ArrayList<>();
		for (String name : names) {
			if (kind.matcher(name).matches()) {
				segments.add(SegmentReader.read(directory.resolve(name), reading));
			}
		}
		return segments;
	}

	private static List<String> databasesOf(List<Segment> segments) {
		List<String> databases = new ArrayList<>();
		segments.forEach((segment) -> databases.addAll(segment.databases()));
		return databases;
	}

	private static Set<DatabaseName> valid(Collection<String> names) {
		Set<DatabaseName> databases = new HashSet<>();
		for (String name : names) {
			try {
				databases.add(new DatabaseName(name));
			}
			catch (IllegalArgumentException ex) {
				// not a valid name for this driver
			}
		}
		return Set.copyOf(databases);
	}

	/**
	 * How far a log has come. Its entries may not be committed.
	 *
	 * @param last the last entry on the disk
	 * @param closed the last entry in a closed segment or a snapshot
	 * @param open the open segment that was written last
	 * @param openFirst its first entry, or 0 if there is no such segment
	 */
	public record Extent(long last, long closed, Path open, long openFirst) {
	}

	/**
	 * Receives the databases of a snapshot.
	 */
	@FunctionalInterface
	public interface Databases {

		/**
		 * Read all bytes of a database, and then those of its write-ahead log.
		 */
		void take(String name, long size, long logSize, DataInputStream content) throws IOException;

	}

}
