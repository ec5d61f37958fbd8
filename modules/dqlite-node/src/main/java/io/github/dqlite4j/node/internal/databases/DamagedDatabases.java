package io.github.dqlite4j.node.internal.databases;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.github.dqlite4j.node.internal.raft.DamagedSnapshot;
import io.github.dqlite4j.node.internal.raft.Entry;
import io.github.dqlite4j.node.internal.raft.LogPosition;
import io.github.dqlite4j.node.internal.raft.PageChange;
import io.github.dqlite4j.node.internal.raft.RaftDirectory;
import io.github.dqlite4j.node.internal.raft.RaftState;
import io.github.dqlite4j.node.internal.raft.RaftState.Stretch;
import io.github.dqlite4j.node.internal.raft.SegmentEntries;
import io.github.dqlite4j.node.internal.raft.SlotWriter;
import io.github.dqlite4j.node.internal.raft.Slots;
import org.jspecify.annotations.Nullable;

/**
 * The databases of a stopped node after its last readable entry, of which some pages are
 * lost or only {@linkplain DamagedSnapshot guessed}. The pages of the snapshot stay where
 * they are, and those that the log changes go to a scratch file. The memory holds a
 * reference of 8 bytes for each page, whose checksum each read compares.
 * <p>
 * A page becomes sound again if an entry writes all of it, if changed bytes give it the
 * checksum that the leader had, or if another member has it.
 */
public final class DamagedDatabases extends EntryTarget {

	private final Path directory;

	private final RaftState state;

	private final Slots stored;

	private final SlotWriter scratchWriter;

	private final Slots scratch;

	private final Map<String, Database> databases = new TreeMap<>();

	/**
	 * Begin without databases.
	 * @param directory the data directory, which is only read
	 * @param state its files, with a paged snapshot or none
	 * @param scratch an empty directory
	 */
	public DamagedDatabases(Path directory, RaftState state, Path scratch) throws IOException {
		super(scratch);
		this.directory = directory;
		this.state = state;
		this.stored = new Slots(directory.resolve(RaftDirectory.PAGES));
		this.scratchWriter = new SlotWriter(scratch);
		this.scratch = new Slots(scratch.resolve(RaftDirectory.PAGES));
	}

	/**
	 * Read the snapshot, and apply the log.
	 * @param members the loaded databases of other members
	 */
	public void load(List<DamagedDatabases> members) throws IOException {
		String snapshot = this.state.sources().snapshot();
		LogPosition base = this.state.snapshot();
		if (snapshot != null) {
			DamagedSnapshot.read(this.directory.resolve(snapshot), base.index(), this.stored, new Loader(members));
		}
		borrowAt(base, members);
		for (Stretch stretch : this.state.sources().log()) {
			try (InputStream in = Files.newInputStream(this.directory.resolve(stretch.file()))) {
				new SegmentEntries(in).read(stretch.first(), base.index() + 1, stretch.last(), (entry, pages) -> {
					apply(entry, pages);
					borrowAt(new LogPosition(entry.term(), entry.index()), members);
					return true;
				});
			}
		}
		this.databases.keySet().removeIf(RaftDirectory::isDraft);
	}

	/**
	 * A member whose log ends with this entry has the same pages.
	 */
	private void borrowAt(LogPosition position, List<DamagedDatabases> members) throws IOException {
		for (DamagedDatabases member : members) {
			if (member.state.last().equals(position)) {
				for (Map.Entry<String, Database> theirs : member.databases.entrySet()) {
					borrow(theirs.getKey(), theirs.getValue());
				}
			}
		}
	}

	private void borrow(String name, Database theirs) throws IOException {
		Database own = database(name);
		if (!own.isSound(1) && theirs.isSound(1)) {
			own.resize(theirs.size);
		}
		for (int number = 1; number <= own.size; number++) {
			byte[] content = (!own.isSound(number) && theirs.isSound(number)) ? theirs.read(number) : null;
			if (content != null) {
				write(name, number, content);
			}
		}
	}

	/**
	 * Return the loaded databases.
	 */
	public Map<String, Database> byName() {
		return new TreeMap<>(this.databases);
	}

	private Database database(String name) {
		return this.databases.computeIfAbsent(name, (key) -> new Database());
	}

	@Override
	void write(String name, int number, byte[] content) throws IOException {
		Database database = database(name);
		database.put(number,
				database.unshared.get(number)
						? this.scratchWriter.write(Slots.slot(database.references[number]), content)
						: this.scratchWriter.append(content));
		database.inScratch.set(number);
		database.unshared.set(number);
	}

	@Override
	void patch(String name, PageChange change) throws IOException {
		Database database = database(name);
		int number = change.number();
		byte[] earlier = database.read(number);
		byte[] page = (earlier != null) ? earlier : new byte[Entry.PAGE_SIZE];
		try {
			change.apply(name, page);
			write(name, number, page);
		}
		catch (PageChange.MismatchException ex) {
			// an outdated first page still leads to most of the schema
			if (number != 1 || !database.isGuessed(1)) {
				database.lose(number);
			}
		}
	}

	@Override
	void resizeByFirstPage(String name) throws IOException {
		byte[] first = database(name).isSound(1) ? database(name).read(1) : null;
		if (first != null) {
			resize(name, sizeIn(first));
		}
	}

	@Override
	void resize(String name, long pages) {
		if (pages == 0) {
			this.databases.remove(name);
		}
		else {
			database(name).resize(Math.toIntExact(pages));
		}
	}

	@Override
	void copy(String source, String target) {
		this.databases.remove(target);
		Database original = this.databases.get(source);
		if (original != null) {
			Database copy = database(target);
			copy.size = original.size;
			copy.references = original.references.clone();
			copy.inScratch.or(original.inScratch);
			copy.lost.or(original.lost);
			copy.guessed.or(original.guessed);
			original.unshared.clear();
		}
	}

	@Override
	boolean hasDraft(String name) {
		return this.databases.containsKey(name + RaftDirectory.DRAFT);
	}

	@Override
	void commitDraft(String name) {
		Database draft = this.databases.remove(name + RaftDirectory.DRAFT);
		if (draft != null) {
			this.databases.put(name, draft);
		}
	}

	@Override
	void dropDraft(String name) {
		this.databases.remove(name + RaftDirectory.DRAFT);
	}

	@Override
	public void close() throws IOException {
		try (this.stored; this.scratchWriter; this.scratch) {
			super.close();
		}
	}

	/**
	 * The pages of a database, which count from 1.
	 */
	public final class Database {

		private final BitSet lost = new BitSet();

		private final BitSet guessed = new BitSet();

		private final BitSet inScratch = new BitSet();

		/** The pages with a slot of the scratch file that no branch uses too. */
		private final BitSet unshared = new BitSet();

		private long[] references = new long[1];

		private int size;

		private Database() {
		}

		/**
		 * Return the number of pages.
		 */
		public int size() {
			return this.size;
		}

		/**
		 * Return whether any page is lost or guessed.
		 */
		public boolean isDamaged() {
			return !this.lost.isEmpty() || !this.guessed.isEmpty();
		}

		/**
		 * Return whether a page may be an earlier version.
		 */
		public boolean isGuessed(int number) {
			return this.guessed.get(number);
		}

		/**
		 * Return whether a page exists, and is neither lost nor guessed.
		 */
		public boolean isSound(int number) {
			return number >= 1 && number <= this.size && !this.lost.get(number) && !this.guessed.get(number);
		}

		/**
		 * Return a page, or {@code null} if it is lost or does not exist.
		 * @throws IOException if it was sound, and is not any more
		 */
		public byte @Nullable [] read(int number) throws IOException {
			if (number < 1 || number > this.size || this.lost.get(number)) {
				return null;
			}
			ByteBuffer page = (this.inScratch.get(number) ? DamagedDatabases.this.scratch
					: DamagedDatabases.this.stored)
				.readIfSound(this.references[number]);
			if (page == null) {
				throw new IOException("The disk of " + DamagedDatabases.this.directory + " has lost another page during"
						+ " the recovery. Copy the directory to a sound disk, and recover the copy.");
			}
			return page.array();
		}

		private void put(int number, long reference) {
			resize(Math.max(this.size, number));
			this.references[number] = reference;
			this.lost.clear(number);
			this.guessed.clear(number);
		}

		private void lose(int number) {
			resize(Math.max(this.size, number));
			this.lost.set(number);
			this.guessed.clear(number);
		}

		private void resize(int pages) {
			if (pages >= this.references.length) {
				this.references = Arrays.copyOf(this.references, pages + pages / 4 + 1);
			}
			if (pages < this.size) {
				Arrays.fill(this.references, pages + 1, this.size + 1, 0);
				List.of(this.lost, this.guessed, this.inScratch, this.unshared)
					.forEach((set) -> set.clear(pages + 1, this.size + 1));
			}
			this.size = pages;
		}

	}

	/**
	 * Takes the pages of the snapshot, and looks for a lost one by its checksum.
	 */
	private final class Loader implements DamagedSnapshot.Visitor {

		private final List<DamagedDatabases> members;

		Loader(List<DamagedDatabases> members) {
			this.members = members;
		}

		@Override
		public void found(String database, int number, long reference, boolean isGuessed) {
			if (!database(database).isSound(number)) {
				database(database).put(number, reference);
				database(database).guessed.set(number, isGuessed);
			}
		}

		@Override
		public void lost(String database, int number, long reference) throws IOException {
			database(database).lose(number);
			for (DamagedDatabases member : this.members) {
				Database theirs = member.databases.get(database);
				byte[] content = (theirs != null && reference != 0) ? theirs.read(number) : null;
				if (content != null && Slots.matches(reference, content)) {
					write(database, number, content);
				}
			}
		}

		@Override
		public void mended(String database, int number, byte[] content) throws IOException {
			write(database, number, content);
		}

	}

}
