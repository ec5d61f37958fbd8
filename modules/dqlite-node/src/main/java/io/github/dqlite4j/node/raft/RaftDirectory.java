package io.github.dqlite4j.node.raft;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.github.dqlite4j.protocol.DatabaseName;
import org.jspecify.annotations.Nullable;

/**
 * Reads the Raft files of a stopped node. Changes nothing, unlike the engine's own
 * {@code dqlite_node_describe_last_entry}, which renames segments.
 */
public final class RaftDirectory {

	private static final Pattern CLOSED = Pattern.compile("(\\d{16})-(\\d{16})");

	private static final Pattern OPEN = Pattern.compile("open-(\\d+)");

	private static final Pattern SNAPSHOT = Pattern.compile("snapshot-(\\d+)-(\\d+)-(\\d+)\\.meta");

	private static final int FORMAT = 1;

	private static final int WORD = 8;

	private static final int PAGES = 2;

	private static final int METADATA_SIZE = 4 * WORD;

	private final Path directory;

	private final List<String> problems = new ArrayList<>();

	private final Set<DatabaseName> databases = new HashSet<>();

	private long term;

	private long vote;

	private LogPosition snapshot = LogPosition.NONE;

	private @Nullable Path snapshotFile;

	private LogPosition last = LogPosition.NONE;

	private Configuration configuration = Configuration.UNKNOWN;

	private RaftDirectory(Path directory) {
		this.directory = directory;
	}

	/**
	 * Read a directory.
	 * @param directory the data directory of a stopped node
	 * @return the content of its Raft files
	 * @throws IOException if the directory can't be read
	 */
	public static RaftState read(Path directory) throws IOException {
		RaftDirectory reader = new RaftDirectory(directory);
		reader.readAll();
		return new RaftState(reader.term, reader.vote, reader.snapshot, reader.last, reader.configuration,
				Set.copyOf(reader.databases), List.copyOf(reader.problems));
	}

	/**
	 * Return the databases in the log and in the snapshots. The node may be running.
	 * @param directory the data directory
	 * @return the names
	 * @throws IOException if the directory can't be read, for example because the node
	 * has just replaced a snapshot
	 */
	public static Set<DatabaseName> allDatabases(Path directory) throws IOException {
		RaftDirectory reader = new RaftDirectory(directory);
		// Entries move from open to closed segments, and from there into a snapshot. In
		// this order none is missed, even if a file disappears before it is read.
		for (Pattern kind : List.of(OPEN, CLOSED)) {
			reader.list()
				.stream()
				.filter(kind.asMatchPredicate())
				.forEach((name) -> reader.readEntries(name, new long[1]));
		}
		reader.readSnapshot(reader.list());
		if (reader.snapshotFile != null) {
			SnapshotReader.databases(reader.snapshotFile).forEach(reader::rememberDatabase);
		}
		return Set.copyOf(reader.databases);
	}

	private List<String> list() throws IOException {
		try (Stream<Path> files = Files.list(this.directory)) {
			return files.map((file) -> file.getFileName().toString()).sorted().toList();
		}
	}

	private void readAll() throws IOException {
		List<String> names = list();
		readMetadata();
		readSnapshot(names);
		for (String name : names) {
			Matcher matcher = CLOSED.matcher(name);
			if (matcher.matches()) {
				readSegment(name, Long.parseLong(matcher.group(1)), Long.parseLong(matcher.group(2)));
			}
		}
		names.stream()
			.map(OPEN::matcher)
			.filter(Matcher::matches)
			.sorted(Comparator.comparingLong((matcher) -> Long.parseLong(matcher.group(1))))
			.map(Matcher::group)
			.forEach(this::readOpenSegment);
		names.stream()
			.filter((name) -> name.startsWith("corrupt-"))
			.forEach((name) -> this.problems.add("The engine has set aside the damaged file " + name + "."));
	}

	/**
	 * Read the newer one of two files, which are written alternately.
	 */
	private void readMetadata() throws IOException {
		long newest = 0;
		for (String name : List.of("metadata1", "metadata2")) {
			Path file = this.directory.resolve(name);
			if (!Files.exists(file)) {
				continue;
			}
			ByteBuffer content = ByteBuffer.wrap(Files.readAllBytes(file)).order(ByteOrder.LITTLE_ENDIAN);
			if (content.capacity() < METADATA_SIZE || content.getLong(0) != FORMAT) {
				this.problems.add("The file " + name + " can't be read.");
			}
			else if (content.getLong(WORD) > newest) {
				newest = content.getLong(WORD);
				this.term = content.getLong(2 * WORD);
				this.vote = content.getLong(3 * WORD);
			}
		}
	}

	private void readSnapshot(List<String> names) throws IOException {
		String newest = null;
		for (String name : names) {
			Matcher matcher = SNAPSHOT.matcher(name);
			if (matcher.matches() && names.contains(name.substring(0, name.length() - ".meta".length()))) {
				LogPosition position = new LogPosition(Long.parseLong(matcher.group(1)),
						Long.parseLong(matcher.group(2)));
				if (position.compareTo(this.snapshot) >= 0) {
					this.snapshot = position;
					newest = name;
				}
			}
		}
		if (newest == null) {
			return;
		}
		this.last = this.snapshot;
		this.snapshotFile = this.directory.resolve(newest.substring(0, newest.length() - ".meta".length()));
		try {
			this.configuration = snapshotConfiguration(Files.readAllBytes(this.directory.resolve(newest)));
		}
		catch (FormatException ex) {
			this.problems.add("The file " + newest + " can't be read: " + ex.getMessage() + ".");
		}
	}

	private static Configuration snapshotConfiguration(byte[] bytes) throws FormatException {
		ByteBuffer content = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
		if (bytes.length < 4 * WORD || content.getLong(0) != FORMAT) {
			throw new FormatException("its format is unknown");
		}
		Checksum crc = new Checksum();
		crc.update(ByteBuffer.wrap(bytes, 2 * WORD, bytes.length - 2 * WORD));
		if (Integer.toUnsignedLong(crc.value()) != content.getLong(WORD)) {
			throw new FormatException("its checksum is wrong");
		}
		long length = content.getLong(3 * WORD);
		if (length < 0 || length > bytes.length - 4 * WORD) {
			throw new FormatException("it is truncated");
		}
		byte[] encoded = Arrays.copyOfRange(bytes, 4 * WORD, 4 * WORD + (int) length);
		return new Configuration(content.getLong(2 * WORD), ConfigurationDecoder.decode(encoded));
	}

	private void readSegment(String name, long first, long end) {
		if (end < this.last.index() && this.snapshot.index() == 0) {
			this.problems.add("The segment " + name + " overlaps another one.");
		}
		long[] next = { first };
		boolean complete = readEntries(name, next);
		if (!complete || next[0] != end + 1) {
			this.problems.add("The segment " + name + " is damaged after entry " + (next[0] - 1) + ".");
		}
	}

	/**
	 * Read an open segment. It ends at the first unreadable batch, which was being
	 * written and was never acknowledged.
	 */
	private void readOpenSegment(String name) {
		readEntries(name, new long[] { this.last.index() + 1 });
	}

	private boolean readEntries(String name, long[] next) {
		try (SegmentReader segment = new SegmentReader(this.directory.resolve(name))) {
			return segment.read((entryTerm, change, data) -> {
				long index = next[0]++;
				if (index > this.last.index()) {
					this.last = new LogPosition(entryTerm, index);
				}
				if (change) {
					rememberMembers(index, data);
				}
				else {
					rememberDatabase(data);
				}
			});
		}
		catch (IOException ex) {
			this.problems.add("The segment " + name + " can't be read: " + ex.getMessage() + ".");
			return true;
		}
	}

	private void rememberMembers(long index, byte[] members) throws IOException {
		if (index > this.configuration.index()) {
			this.configuration = new Configuration(index, ConfigurationDecoder.decode(members));
		}
	}

	/**
	 * Remember the database of an entry. An entry with database pages starts with a word
	 * for its type and the NUL-terminated name.
	 */
	private void rememberDatabase(byte[] head) {
		if (head.length > WORD && head[0] == FORMAT && head[1] == PAGES) {
			String name = new String(head, WORD, head.length - WORD, StandardCharsets.UTF_8);
			rememberDatabase(name.substring(0, Math.max(0, name.indexOf(0))));
		}
	}

	private void rememberDatabase(String name) {
		try {
			this.databases.add(new DatabaseName(name));
		}
		catch (IllegalArgumentException ex) {
			// not a valid name for this driver
		}
	}

}
