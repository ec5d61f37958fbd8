package io.github.dqlite4j.node.internal.archive;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;

import io.github.dqlite4j.client.internal.CheckedFile;
import io.github.dqlite4j.node.internal.raft.Entry;
import io.github.dqlite4j.node.internal.raft.PageChange;
import io.github.dqlite4j.node.internal.raft.XxHash;
import io.github.dqlite4j.node.internal.spool.Spool;
import org.jspecify.annotations.Nullable;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Writes a history without an engine, and keeps in memory what the engine would have
 * after each entry. Each entry is a log of its own, a second after the one before.
 */
final class ModelHistory {

	private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

	private static final int PAGE = Entry.PAGE_SIZE;

	final CountingStore store = new CountingStore();

	final HistoryStore history = new HistoryStore(this.store, "0123456789abcdef");

	final Archive archive = new Archive(this.store);

	final Spool spool;

	final Random random = new Random(79);

	/** The databases and drafts. */
	final Map<String, byte[]> state = new TreeMap<>();

	private final List<Map<String, byte[]>> states = new ArrayList<>(List.of(Map.of()));

	private final Path directory;

	ModelHistory(Path directory) throws IOException {
		this.directory = directory;
		this.spool = new Spool(directory, this.history.id(), Long.MAX_VALUE, 0);
		HistoryName.announce(this.history, Micros.of(START), this.spool, HistoryName.FIRST_FORMAT);
		base();
	}

	static Instant time(long entry) {
		return START.plusSeconds(entry);
	}

	int last() {
		return this.states.size() - 1;
	}

	/**
	 * Commit the first page and some others.
	 */
	int commit(String name, int size, int... others) throws IOException {
		int[] numbers = IntStream.concat(IntStream.of(1), IntStream.of(others)).toArray();
		List<byte[]> pages = write(name, size, numbers);
		this.state.values().removeIf((content) -> content.length == 0);
		return log(Entry.Kind.PAGES, name, "", null, numbers, pages);
	}

	/**
	 * Commit a few bytes of some pages. If the database grows, page 1 must be among them.
	 */
	int change(String name, int size, int... numbers) throws IOException {
		byte[] before = this.state.getOrDefault(name, new byte[0]);
		byte[] content = Arrays.copyOf(before, size * PAGE);
		List<byte[]> changes = new ArrayList<>();
		for (int number : numbers) {
			boolean isNew = number * PAGE > before.length;
			byte[] old = isNew ? new byte[PAGE] : Arrays.copyOfRange(content, (number - 1) * PAGE, number * PAGE);
			changes.add(changePage(content, number, old, isNew));
		}
		this.state.put(name, content);
		return log(Entry.Kind.CHANGES, name, "", null, numbers, changes);
	}

	/**
	 * Commit a page that begins as zeros, though the database has it.
	 */
	int overwrite(String name, int number) throws IOException {
		byte[] content = this.state.get(name).clone();
		this.state.put(name, content);
		return log(Entry.Kind.CHANGES, name, "", null, new int[] { number },
				List.of(changePage(content, number, new byte[PAGE], true)));
	}

	private byte[] changePage(byte[] content, int number, byte[] old, boolean beginsAsZeros) {
		byte[] page = old.clone();
		for (int runs = this.random.nextInt(4); runs > 0; runs--) {
			// near both ends, so that runs overlap and reach the first and last byte
			int start = this.random.nextInt(200) - 100;
			for (int i = this.random.nextInt(60); i >= 0; i--) {
				page[Math.floorMod(start + i, PAGE)] = (byte) this.random.nextInt();
			}
		}
		ByteBuffer.wrap(page).putInt(28, content.length / PAGE);
		System.arraycopy(page, 0, content, (number - 1) * PAGE, PAGE);
		XxHash hash = new XxHash();
		hash.update(page, 0, PAGE);
		ByteBuffer out = ByteBuffer.allocate(PAGE).order(ByteOrder.LITTLE_ENDIAN);
		out.putInt(number).putInt(hash.value()).putShort((short) 0).putShort((short) (beginsAsZeros ? 1 : 0));
		int start = 0;
		for (int end = 0; end <= PAGE; end++) {
			if (end == PAGE || page[end] == old[end]) {
				if (end > start) {
					out.putShort((short) start).putShort((short) (end - start)).put(page, start, end - start);
					out.putShort(8, (short) (out.getShort(8) + 1));
				}
				start = end + 1;
			}
		}
		return out.array();
	}

	/**
	 * Flip a bit in the middle of a page, without an entry.
	 */
	void flip(String name, int number) {
		byte[] content = this.state.get(name).clone();
		content[number * PAGE - PAGE / 2] ^= 1;
		this.state.put(name, content);
	}

	int copy(String source, String target) throws IOException {
		byte[] content = this.state.get(source);
		this.state.compute(target, (name, old) -> content);
		return log(Entry.Kind.COPY, target, source, null, new int[0], List.of());
	}

	int part(String name, int size, boolean isFirst, boolean isLast, int... numbers) throws IOException {
		String draft = name + "-wal";
		if (isFirst) {
			this.state.put(draft, this.state.getOrDefault(name, new byte[0]));
		}
		List<byte[]> pages = write(draft, size, numbers);
		if (numbers.length == 0) {
			this.state.remove(draft);
		}
		else if (isLast) {
			this.state.put(name, this.state.remove(draft));
		}
		return log(Entry.Kind.PART, name, "", new Entry.Part(size, isFirst, isLast), numbers, pages);
	}

	private List<byte[]> write(String name, int size, int[] numbers) {
		byte[] content = Arrays.copyOf(this.state.getOrDefault(name, new byte[0]), size * PAGE);
		List<byte[]> pages = new ArrayList<>();
		for (int number : numbers) {
			byte[] page = new byte[PAGE];
			this.random.nextBytes(page);
			pages.add(ByteBuffer.wrap(page).putInt(28, size).array());
			if (number <= size) {
				System.arraycopy(page, 0, content, (number - 1) * PAGE, PAGE);
			}
		}
		this.state.put(name, content);
		return pages;
	}

	private int log(Entry.Kind kind, String name, String source, Entry.@Nullable Part part, int[] numbers,
			List<byte[]> pages) throws IOException {
		Path file = this.directory.resolve("log");
		int index = last() + 1;
		Iterator<Integer> places = IntStream.range(0, numbers.length).iterator();
		LogWriter writer = new LogWriter(Files.newOutputStream(file), last(), 0);
		try (writer) {
			writer.write(new Entry(index, 1, kind, Micros.of(time(index)), false, name, source, numbers.length, part),
					new Entry.Pages() {

						@Override
						public PageChange nextChange() throws IOException {
							return PageChange.parse(ByteBuffer.wrap(pages.get(places.next())));
						}

						@Override
						public int next(byte[] page) {
							int place = places.next();
							System.arraycopy(pages.get(place), 0, page, 0, PAGE);
							return numbers[place];
						}

					});
		}
		this.history.put(writer.item(), CheckedFile.of(file));
		this.states.add(Map.copyOf(this.state));
		return index;
	}

	/**
	 * Store a whole base after the last entry.
	 */
	Item base() throws IOException {
		Path file = this.directory.resolve("base");
		try (OutputStream out = Files.newOutputStream(file)) {
			out.write(words(1, this.state.size()));
			for (Map.Entry<String, byte[]> each : this.state.entrySet()) {
				byte[] name = each.getKey().getBytes(StandardCharsets.UTF_8);
				out.write(Arrays.copyOf(name, name.length / 8 * 8 + 8));
				out.write(words(each.getValue().length, 0));
				out.write(each.getValue());
			}
		}
		return this.history.put(Item.of(Item.Kind.BASE, 0, last(), Micros.of(time(last()))), CheckedFile.of(file));
	}

	private static byte[] words(long first, long second) {
		return ByteBuffer.allocate(16).order(ByteOrder.LITTLE_ENDIAN).putLong(first).putLong(second).array();
	}

	/**
	 * Assert that a restore leaves the databases after an entry, and no other file.
	 */
	Replayed assertRestores(Moment moment, int entry) throws IOException {
		Path files = Files.createTempDirectory(this.directory, "files");
		Replayed replayed = this.archive.replay(null, moment, files, Archive.Progress.NONE);
		Map<String, byte[]> expected = new TreeMap<>(this.states.get(entry));
		expected.keySet().removeIf((name) -> name.endsWith("-wal"));
		assertThat(replayed.databases().keySet()).as("entry %d", entry).isEqualTo(expected.keySet());
		for (Map.Entry<String, Path> each : replayed.databases().entrySet()) {
			assertThat(Arrays.mismatch(Files.readAllBytes(each.getValue()), expected.get(each.getKey())))
				.as("the first wrong byte of %s at entry %d", each.getKey(), entry)
				.isEqualTo(-1);
			Files.delete(each.getValue());
		}
		assertThat(files).isEmptyDirectory();
		return replayed;
	}

	/**
	 * Add an entry with changed bytes. A page may occur twice, and the database may grow
	 * by pages that are not written.
	 */
	void addRandomChange() throws IOException {
		String name = List.of("a", "b", "c").get(this.random.nextInt(3));
		int before = this.state.getOrDefault(name, new byte[0]).length / PAGE;
		int choice = this.random.nextInt(8);
		if (this.state.containsKey(name + "-wal")) {
			addRandomEntry();
		}
		else if (before == 0 || choice < 2) {
			int size = before + 1 + this.random.nextInt(3);
			change(name, size, 1 + this.random.nextInt(size), 1);
		}
		else if (choice == 2) {
			overwrite(name, 1 + this.random.nextInt(before));
		}
		else {
			change(name, before, this.random.ints(3, 1, before + 1).toArray());
		}
	}

	/**
	 * Add an entry of any other kind. Databases shrink, grow, vanish and replace each
	 * other.
	 */
	void addRandomEntry() throws IOException {
		List<String> names = List.of("a", "b", "c");
		String name = names.get(this.random.nextInt(names.size()));
		byte[] draft = this.state.get(name + "-wal");
		int size = 1 + this.random.nextInt(8);
		int choice = this.random.nextInt(10);
		if (draft != null && choice < 8) {
			part(name, draft.length / PAGE, false, choice < 4, 1, 1 + this.random.nextInt(9));
		}
		else if (draft != null) {
			part(name, (choice == 8) ? size : 0, choice == 8, false, (choice == 8) ? new int[] { size } : new int[0]);
		}
		else if (choice < 2) {
			part(name, size, true, false, 1 + this.random.nextInt(9));
		}
		else if (choice < 5) {
			copy(names.get(this.random.nextInt(names.size())), name);
		}
		else if (choice < 6) {
			commit(name, 0);
		}
		else {
			commit(name, size, 1 + this.random.nextInt(size));
		}
	}

}
