package io.github.dqlite4j.node.internal.raft;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;

import io.github.dqlite4j.client.internal.CheckedFile;
import io.github.dqlite4j.node.internal.disk.AtomicFile;

/**
 * Writes the files from which the engine starts as the only member of a cluster with
 * given databases: a snapshot, its members, and a term. The engine wants an LZ4 frame,
 * whose blocks need not be compressed.
 */
public final class Seed {

	private static final int WORD = 8;

	private static final int FORMAT = 1;

	private static final int PAGED = 2;

	private static final int TERM = 1;

	/** A new member has no entry, and gets a snapshot only if the log begins later. */
	public static final int INDEX = 2;

	private static final int LZ4_MAGIC = 0x184D2204;

	/** Independent blocks of up to 64 KiB, with the size and checksum of the content. */
	private static final byte[] LZ4_FLAGS = { 0x6c, 0x40 };

	private static final int BLOCK = 1 << 16;

	private static final byte VOTER = 1;

	private static final byte[] SQLITE_MAGIC = "SQLite format 3\0".getBytes(StandardCharsets.US_ASCII);

	/** Where a database says in two bytes that it has a write-ahead log. */
	private static final int JOURNAL_OFFSET = 18;

	private static final LongConsumer SILENT = (bytes) -> {
	};

	private final OutputStream out;

	private final XxHash checksum = new XxHash();

	private final LongConsumer progress;

	private long written;

	private Seed(OutputStream out, LongConsumer progress) {
		this.progress = progress;
		this.out = out;
	}

	/**
	 * Write the engine's files into a directory that has none.
	 * @param databases SQLite files by the names of their databases; what follows their
	 * pages is left out
	 * @throws IOException if a file is no whole database with the engine's size of pages,
	 * or the directory can't be written
	 */
	public static void write(Path dataDirectory, long nodeId, String address, Map<String, Path> databases)
			throws IOException {
		Map<String, CheckedFile> files = new LinkedHashMap<>();
		for (Map.Entry<String, Path> each : databases.entrySet()) {
			files.put(each.getKey(), CheckedFile.of(each.getValue()));
		}
		write(dataDirectory, nodeId, address, files, SILENT);
	}

	/**
	 * The same with files whose content is known, and tell how many bytes of the
	 * databases are written.
	 */
	public static void write(Path dataDirectory, long nodeId, String address, Map<String, CheckedFile> databases,
			LongConsumer progress) throws IOException {
		String name = "snapshot-" + TERM + "-" + INDEX + "-0";
		Path temporary = Files.createTempFile(dataDirectory, "tmp-", "");
		try (FileChannel channel = FileChannel.open(temporary, StandardOpenOption.WRITE)) {
			new Seed(Channels.newOutputStream(channel), progress).writeSnapshot(databases);
			channel.force(true);
			AtomicFile.write(dataDirectory.resolve(name + ".meta"), members(nodeId, address));
			Files.move(temporary, dataDirectory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
		}
		finally {
			Files.deleteIfExists(temporary);
		}
		// the first write of a term, without a vote
		AtomicFile.write(dataDirectory.resolve("metadata1"),
				buffer(4 * WORD).putLong(FORMAT).putLong(1).putLong(TERM).array());
	}

	/**
	 * Write the files that a {@link PagedSeed} needs beside its file of pages.
	 * @param tables the name, the sizes and the chunks of each database
	 */
	static void writePaged(Path dataDirectory, long nodeId, String address, LogPosition position, int databases,
			byte[] tables) throws IOException {
		ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
		Seed seed = new Seed(snapshot, SILENT);
		seed.begin(2 * WORD + tables.length, PAGED, databases);
		for (int at = 0; at < tables.length; at += BLOCK) {
			seed.writeBlock(Arrays.copyOfRange(tables, at, Math.min(at + BLOCK, tables.length)));
		}
		seed.end();
		String name = "snapshot-" + position.term() + "-" + position.index() + "-0";
		AtomicFile.write(dataDirectory.resolve(name + ".meta"), members(nodeId, address));
		AtomicFile.write(dataDirectory.resolve(name), snapshot.toByteArray());
		AtomicFile.write(dataDirectory.resolve("metadata1"),
				buffer(4 * WORD).putLong(FORMAT).putLong(1).putLong(position.term()).array());
	}

	/**
	 * Write a snapshot without databases, which is the state before the first entry.
	 */
	public static void writeEmptySnapshot(Path file) throws IOException {
		writeSnapshot(file, Map.of());
	}

	/**
	 * Write only the snapshot with which a founder of these databases starts.
	 */
	public static void writeSnapshot(Path file, Map<String, CheckedFile> databases) throws IOException {
		try (OutputStream out = CheckedFile.create(file).output()) {
			new Seed(out, SILENT).writeSnapshot(databases);
		}
	}

	/**
	 * Put all pages into the snapshots of a stopped node, as in a directory without a
	 * page file. Tests of the conversion to that file begin with this.
	 */
	public static void replacePagedSnapshots(Path dataDirectory) throws IOException {
		Path temporary = dataDirectory.resolve("tmp-whole-snapshot");
		for (LogFile snapshot : LogFile.snapshots(dataDirectory)) {
			if (Files.exists(Path.of(snapshot.path() + ".meta")) && RaftDirectory.isPaged(snapshot.path())) {
				try (FileChannel directory = FileChannel.open(dataDirectory)) {
					writeWhole(snapshot.path(), temporary);
					Files.move(temporary, snapshot.path(), StandardCopyOption.ATOMIC_MOVE);
					directory.force(true);
				}
				finally {
					Files.deleteIfExists(temporary);
				}
			}
		}
		Files.deleteIfExists(dataDirectory.resolve(RaftDirectory.PAGES));
	}

	/**
	 * Write a paged snapshot with all its pages.
	 */
	public static void writeWhole(Path snapshot, Path target) throws IOException {
		Files.deleteIfExists(target);
		try (FileChannel channel = FileChannel.open(target,
				Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
				PosixFilePermissions.asFileAttribute(Files.getPosixFilePermissions(snapshot)))) {
			Seed seed = new Seed(Channels.newOutputStream(channel), SILENT);
			seed.begin(RaftDirectory.snapshotContentSize(snapshot), RaftDirectory.snapshotDatabases(snapshot).size());
			RaftDirectory.readSnapshot(snapshot,
					(name, size, logSize, content) -> seed.writeDatabase(name, size, content));
			seed.end();
			channel.force(true);
		}
	}

	private static byte[] members(long id, String address) {
		byte[] text = (address + "\0").getBytes(StandardCharsets.UTF_8);
		int length = padded(1 + 2 * WORD + text.length + 1);
		ByteBuffer meta = buffer(4 * WORD + length).putLong(FORMAT).putLong(0).putLong(1).putLong(length);
		meta.put((byte) FORMAT).putLong(1).putLong(id).put(text).put(VOTER);
		return meta.putInt(WORD, Checksum.of(meta.array(), 2 * WORD, 2 * WORD + length)).array();
	}

	private void writeSnapshot(Map<String, CheckedFile> databases) throws IOException {
		long total = 2 * WORD;
		for (Map.Entry<String, CheckedFile> each : databases.entrySet()) {
			total += header(each.getKey(), 0).length + size(each.getValue());
		}
		begin(total, databases.size());
		for (Map.Entry<String, CheckedFile> each : databases.entrySet()) {
			try (DataInputStream in = new DataInputStream(each.getValue().input())) {
				writeDatabase(each.getKey(), size(each.getValue()), in);
			}
		}
		end();
	}

	private void begin(long total, int databases) throws IOException {
		begin(total, FORMAT, databases);
	}

	private void begin(long total, int format, int databases) throws IOException {
		byte[] descriptor = buffer(LZ4_FLAGS.length + WORD).put(LZ4_FLAGS).putLong(total).array();
		XxHash hash = new XxHash();
		hash.update(descriptor, 0, descriptor.length);
		writeInt(LZ4_MAGIC);
		this.out.write(descriptor);
		this.out.write(hash.value() >> Byte.SIZE);
		writeBlock(buffer(2 * WORD).putLong(format).putLong(databases).array());
	}

	private void end() throws IOException {
		writeInt(0);
		writeInt(this.checksum.value());
	}

	private void writeDatabase(String name, long size, DataInputStream in) throws IOException {
		writeBlock(header(name, size));
		for (long at = 0; at < size; at += BLOCK) {
			byte[] block = new byte[(int) Math.min(BLOCK, size - at)];
			in.readFully(block);
			if (at == 0 && !RaftDirectory.isDraft(name)) {
				Arrays.fill(block, JOURNAL_OFFSET, JOURNAL_OFFSET + 2, (byte) 2);
			}
			writeBlock(block);
			this.written += block.length;
			this.progress.accept(this.written);
		}
	}

	private static byte[] header(String name, long size) {
		byte[] text = name.getBytes(StandardCharsets.UTF_8);
		int length = padded(text.length + 1);
		return buffer(length + 2 * WORD).put(text).putLong(length, size).array();
	}

	private static long size(CheckedFile file) throws IOException {
		try (InputStream in = file.input()) {
			ByteBuffer header = ByteBuffer.wrap(Arrays.copyOf(in.readNBytes(Entry.PAGE_SIZE), Entry.PAGE_SIZE));
			long size = Integer.toUnsignedLong(header.getInt(Entry.SIZE_OFFSET)) * Entry.PAGE_SIZE;
			if (!header.slice(0, SQLITE_MAGIC.length).equals(ByteBuffer.wrap(SQLITE_MAGIC))
					|| header.getShort(SQLITE_MAGIC.length) != Entry.PAGE_SIZE || size == 0 || size > file.size()) {
				throw new IOException(
						"The file " + file.path() + " is no whole SQLite database with pages of 4096 bytes");
			}
			return size;
		}
	}

	private void writeBlock(byte[] bytes) throws IOException {
		// the highest bit marks a block that is not compressed
		writeInt(Integer.MIN_VALUE | bytes.length);
		this.out.write(bytes);
		this.checksum.update(bytes, 0, bytes.length);
	}

	private void writeInt(int value) throws IOException {
		this.out.write(buffer(Integer.BYTES).putInt(value).array());
	}

	private static int padded(int length) {
		return (length + WORD - 1) & -WORD;
	}

	private static ByteBuffer buffer(int size) {
		return ByteBuffer.allocate(size).order(ByteOrder.LITTLE_ENDIAN);
	}

}
