package io.github.dqlite4j.chaos.fault;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Flips a bit of a file in a data directory, cuts the file, or deletes it.
 */
final class Damage {

	private static final String OPEN_SEGMENT = "open-\\d+";

	/** The kinds of files. Open segments have the newest commits, and count most. */
	private static final List<String> KINDS = List.of(OPEN_SEGMENT, OPEN_SEGMENT, OPEN_SEGMENT, "\\d+-\\d+",
			"\\d+-\\d+", "snapshot-[\\d-]+", "pages", "snapshot-.*\\.meta", "metadata\\d",
			"dqlite-(?!node\\.(lock|reserve)).*");

	private final Path directory;

	/** The number of bytes that may be damaged, for each open segment. */
	private final Map<Path, Long> written = new HashMap<>();

	private boolean hasHitPages;

	/**
	 * Prepare damage to a directory. What is appended to open segments after this call is
	 * spared from flipped bits, and is only cut off together with earlier bytes.
	 */
	Damage(Path directory) throws IOException {
		this.directory = directory;
		for (Path file : files(OPEN_SEGMENT)) {
			try {
				byte[] bytes = Files.readAllBytes(file);
				int end = bytes.length;
				while (end > 0 && bytes[end - 1] == 0) {
					end--;
				}
				this.written.put(file, (long) end);
			}
			catch (NoSuchFileException ex) {
				// the running node has closed the segment
			}
		}
	}

	/**
	 * Damage one file. The node must not be running.
	 * @return a description
	 */
	String inflict(Random random) throws IOException {
		List<String> kinds = new ArrayList<>(KINDS);
		Collections.shuffle(kinds, random);
		for (String kind : kinds) {
			List<Path> files = files(kind).stream().filter((file) -> size(file) > 0).toList();
			if (!files.isEmpty()) {
				this.hasHitPages = kind.equals("pages");
				// the newest one matters most
				return inflict(files.get(random.nextBoolean() ? files.size() - 1 : random.nextInt(files.size())),
						random);
			}
		}
		throw new IOException("There is no file to damage in " + this.directory);
	}

	/**
	 * Return whether the damaged file is that of the pages. A node may start with it, and
	 * mend it later.
	 */
	boolean hasHitPages() {
		return this.hasHitPages;
	}

	private String inflict(Path path, Random random) throws IOException {
		long at = random.nextLong(size(path));
		int choice = random.nextInt(8);
		if (choice < 2) {
			Files.delete(path);
			return "deleted " + path.getFileName();
		}
		try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
			if (choice < 4) {
				file.setLength((random.nextInt(3) == 0) ? 0 : at);
				return "cut " + path.getFileName() + " to " + file.length() + " bytes";
			}
			int bit = random.nextInt(Byte.SIZE);
			file.seek(at);
			int old = file.read();
			file.seek(at);
			file.write(old ^ (1 << bit));
			return "flipped bit " + bit + " of byte " + at + " of " + path.getFileName();
		}
	}

	private long size(Path file) {
		long size = file.toFile().length();
		return file.getFileName().toString().matches(OPEN_SEGMENT) ? Math.min(size, this.written.getOrDefault(file, 0L))
				: size;
	}

	private List<Path> files(String pattern) throws IOException {
		try (Stream<Path> files = Files.list(this.directory)) {
			return files.filter((file) -> file.getFileName().toString().matches(pattern))
				.filter(Files::isRegularFile)
				.sorted()
				.toList();
		}
	}

}
