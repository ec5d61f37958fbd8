package io.github.dqlite4j.chaos.cluster;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/**
 * The changes of a data directory that are not yet synced. The library
 * {@code write-cache.c} records them in the process of the node, and describes the
 * records. It can only be used by a process that is started with {@link #wrapper()}.
 */
public final class WriteCache {

	private static final int SECTOR = 512;

	private final Path library;

	private final Path data;

	private final Path records;

	/**
	 * Create a cache.
	 * @param library the compiled library
	 * @param data the data directory, whose parent is created
	 */
	WriteCache(Path library, Path data) throws IOException {
		this.library = library;
		this.data = Files.createDirectories(data.getParent()).toRealPath().resolve(data.getFileName());
		this.records = Files.createDirectories(this.data.resolveSibling(data.getFileName() + ".unsynced"));
	}

	/**
	 * Return the command prefix that starts a process with this cache. What an earlier
	 * process has left in it counts as written. The library of a sanitizer stays first.
	 */
	List<String> wrapper() {
		return List.of("env", "WRITE_CACHE_DATA=" + this.data, "WRITE_CACHE_RECORDS=" + this.records, "sh", "-c",
				"rm -f \"$WRITE_CACHE_RECORDS\"/* && LD_PRELOAD=\"${LD_PRELOAD:+$LD_PRELOAD:}$0\" exec \"$@\"",
				this.library.toString());
	}

	/**
	 * Let the process die when it next waits for the disk in a certain way.
	 * @param sync what it waits for
	 * @throws IOException if the process can't be told
	 */
	public void failAt(Sync sync) throws IOException {
		Files.write(this.records.resolve("fail-" + sync.name().toLowerCase(Locale.ROOT)), new byte[0]);
	}

	/**
	 * Let this or the next process die at a later sync of a file or a directory.
	 * @param number 1 for the next one, or 0 for none
	 */
	void failAtSync(int number) throws IOException {
		Files.write(Path.of(this.records + ".countdown"), new byte[number]);
	}

	/**
	 * Undo some of the changes that a dead process had not synced: the last changes of
	 * names, and any sectors and changes of size.
	 * @param random chooses what is lost
	 * @return a description of each loss
	 * @throws IOException if the files can't be changed
	 */
	public List<String> lose(Random random) throws IOException {
		List<Change> changes = newestFirst();
		List<String> losses = new ArrayList<>();
		List<Change> names = changes.stream().filter(Change::isOfName).toList();
		for (Change change : names.subList(0, random.nextInt(names.size() + 1))) {
			undoName(change);
			losses.add(String.join(" ", change.fields()).replace(this.data + "/", "").trim());
		}
		Map<Object, Path> files = filesByInode();
		Map<String, Long> bytes = new TreeMap<>();
		// the kernel may have written the older changes on its own
		for (Change change : random.nextBoolean() ? changes : changes.subList(0, random.nextInt(changes.size() + 1))) {
			Path file = change.isOfName() ? null : files.get(change.number(1));
			if (file != null) {
				bytes.merge(change.kind() + " " + file.getFileName(), undoContent(change, file, random), Long::sum);
			}
		}
		bytes.values().removeIf((count) -> count == 0);
		bytes.forEach((what, count) -> losses.add(what + ": " + count + " bytes"));
		return losses;
	}

	private List<Change> newestFirst() throws IOException {
		List<Change> changes = new ArrayList<>();
		try (Stream<Path> files = Files.list(this.records)) {
			for (Path file : files.filter((each) -> each.getFileName().toString().matches("\\d+")).toList()) {
				changes.add(Change.read(file));
			}
		}
		changes.sort(Comparator.comparing((change) -> -Long.parseLong(change.record().getFileName().toString())));
		return changes;
	}

	private Map<Object, Path> filesByInode() throws IOException {
		Map<Object, Path> found = new HashMap<>();
		try (Stream<Path> files = Files.walk(this.data)) {
			for (Path file : files.filter(Files::isRegularFile).toList()) {
				found.put(Files.getAttribute(file, "unix:ino"), file);
			}
		}
		return found;
	}

	/**
	 * The process may have died between the record and the change.
	 */
	private static void undoName(Change change) throws IOException {
		Path path = Path.of(change.fields().get(1));
		if (change.kind().equals("create")) {
			Files.deleteIfExists(path);
			return;
		}
		Path freed = change.kind().equals("rename") ? Path.of(change.fields().get(2)) : path;
		if (Files.notExists(path) && Files.exists(freed)) {
			Files.createDirectories(path.getParent());
			Files.move(freed, path);
		}
		Path kept = Path.of(change.record() + ".file");
		if (Files.exists(kept) && Files.notExists(freed)) {
			Files.createDirectories(freed.getParent());
			Files.move(kept, freed);
		}
	}

	private static long undoContent(Change change, Path path, Random random) throws IOException {
		long offset = change.number(2);
		long end = offset + change.number(3);
		long oldSize = change.number(4);
		try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
			long size = file.length();
			if (change.kind().equals("resize")) {
				if (!random.nextBoolean()) {
					return 0;
				}
				file.setLength(oldSize);
				file.seek(offset);
				file.write(change.old());
				return Math.abs(size - oldSize);
			}
			if (end > oldSize && size > oldSize && random.nextBoolean()) {
				file.setLength(random.nextBoolean() ? oldSize : random.nextLong(oldSize, size));
			}
			return size - file.length()
					+ undoSectors(change, file, Math.min(end, file.length()), lostSectors(offset, end, random));
		}
	}

	private static LongPredicate lostSectors(long offset, long end, Random random) {
		long border = random.nextLong(offset, end + 1);
		return switch (random.nextInt(5)) {
			case 0 -> (at) -> true;
			case 1 -> (at) -> false;
			case 2 -> (at) -> at >= border;
			case 3 -> (at) -> at < border;
			default -> (at) -> random.nextBoolean();
		};
	}

	private static long undoSectors(Change change, RandomAccessFile file, long end, LongPredicate lost)
			throws IOException {
		long offset = change.number(2);
		byte[] old = Arrays.copyOf(change.old(), (int) change.number(3));
		long bytes = 0;
		for (long at = offset; at < end; at += SECTOR - at % SECTOR) {
			if (lost.test(at)) {
				int length = (int) Math.min(SECTOR - at % SECTOR, end - at);
				file.seek(at);
				file.write(old, (int) (at - offset), length);
				bytes += length;
			}
		}
		return bytes;
	}

	/**
	 * The ways to wait for a disk.
	 */
	public enum Sync {

		/** A synchronous write, as to the log. */
		WRITE,

		/** The sync of a file, such as a snapshot or a finished segment. */
		FILE,

		/** The sync of a directory, after files were created, renamed or deleted. */
		DIRECTORY

	}

	private record Change(Path record, List<String> fields, byte[] old) {

		static Change read(Path record) throws IOException {
			byte[] bytes = Files.readAllBytes(record);
			int end = 0;
			while (bytes[end] != '\n') {
				end++;
			}
			String line = new String(bytes, 0, end, StandardCharsets.UTF_8);
			return new Change(record, List.of(line.split(line.contains("\t") ? "\t" : " ")),
					Arrays.copyOfRange(bytes, end + 1, bytes.length));
		}

		String kind() {
			return this.fields.get(0);
		}

		boolean isOfName() {
			return !List.of("write", "resize").contains(kind());
		}

		long number(int field) {
			return Long.parseLong(this.fields.get(field));
		}

	}

}
