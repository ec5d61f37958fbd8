package io.github.dqlite4j.node.internal.salvage;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

import io.github.dqlite4j.node.internal.databases.DamagedDatabases.Database;
import io.github.dqlite4j.node.internal.salvage.Tree.Gap;
import io.github.dqlite4j.node.internal.salvage.Tree.Piece;
import io.github.dqlite4j.node.internal.salvage.TreePage.Cell;
import org.jspecify.annotations.Nullable;

/**
 * Finds out what each page of a damaged database is used for, and reads the rows of the
 * trees that it has walked. A page has one use. So a second reference to it, which only a
 * guessed page can have, counts like one to a lost page.
 * <p>
 * SQLite does not erase a page that it frees. Only the list of free pages tells the
 * deleted rows on it from those of an orphan.
 */
final class Survey {

	/** The page at 1 GB, whose bytes SQLite locks and never uses. */
	static final int LOCK_PAGE = (1 << 30) / TreePage.SIZE + 1;

	private static final int DEEPEST = 20;

	/** A trunk of the free list has the next trunk, a count, and that many free pages. */
	private static final int TRUNK_HEADER = 2 * Integer.BYTES;

	/** With auto_vacuum, page 2 and then every so many pages map pages to parents. */
	private static final int MAP_DISTANCE = TreePage.SIZE / 5 + 1;

	private final Database database;

	private final boolean usesGuesses;

	private final BitSet used = new BitSet();

	/** The pages that an apparent trunk lists, if the free list is broken. */
	private final BitSet probablyFree = new BitSet();

	/** The rows that have lost an overflow page, as their page and place. */
	private final Set<List<Integer>> brokenRows = new HashSet<>();

	private final FileHeader header;

	private final boolean knowsFreePages;

	Survey(Database database, boolean usesGuesses) throws IOException {
		this.database = database;
		this.usesGuesses = usesGuesses;
		this.header = new FileHeader(read(1));
		this.used.set(LOCK_PAGE);
		for (int map = 2; this.header.hasAutoVacuum() && map <= database.size(); map += MAP_DISTANCE) {
			this.used.set((map == LOCK_PAGE) ? map + 1 : map);
		}
		this.knowsFreePages = database.isSound(1) && walkFreeList();
		for (int number = 2; !this.knowsFreePages && number <= database.size(); number++) {
			Objects.requireNonNullElse(listedBy(number), List.<Integer>of()).forEach(this.probablyFree::set);
		}
	}

	FileHeader header() {
		return this.header;
	}

	boolean knowsFreePages() {
		return this.knowsFreePages;
	}

	private byte @Nullable [] read(int number) throws IOException {
		return (this.usesGuesses || this.database.isSound(number)) ? this.database.read(number) : null;
	}

	private boolean isUnused(int number) {
		return number >= 1 && number <= this.database.size() && !this.used.get(number);
	}

	private boolean walkFreeList() throws IOException {
		long count = 0;
		for (int trunk = this.header.firstFreePage(); trunk != 0;) {
			List<Integer> listed = listedBy(trunk);
			if (!isUnused(trunk)) {
				return false;
			}
			this.used.set(trunk);
			if (listed == null) {
				// SQLite's count tells whether it has listed any
				return count + 1 == this.header.freePages();
			}
			listed.forEach(this.used::set);
			count += 1 + listed.size();
			trunk = ByteBuffer.wrap(Objects.requireNonNull(read(trunk))).getInt();
		}
		return count == this.header.freePages();
	}

	/**
	 * Return the pages that a trunk lists, or {@code null} if a page can't be one.
	 */
	private @Nullable List<Integer> listedBy(int trunk) throws IOException {
		if (!this.database.isSound(trunk)) {
			return null;
		}
		ByteBuffer page = ByteBuffer.wrap(Objects.requireNonNull(read(trunk)));
		int next = page.getInt();
		int count = page.getInt();
		if (next < 0 || next > this.database.size() || count < 0
				|| count > (TreePage.SIZE - TRUNK_HEADER) / Integer.BYTES) {
			return null;
		}
		List<Integer> listed = new ArrayList<>();
		while (listed.size() < count) {
			listed.add(page.getInt());
		}
		return listed.stream().allMatch((number) -> number > 1 && number <= this.database.size()) ? listed : null;
	}

	/**
	 * Walk a tree, and mark its pages as used.
	 */
	Tree walk(int root, boolean hasRowIds) throws IOException {
		Tree tree = new Tree(root, hasRowIds);
		visit(tree, new Gap(root, 0, Long.MIN_VALUE, Long.MAX_VALUE));
		return tree;
	}

	/**
	 * Visit a page and those below it.
	 * @param place the gap that the page leaves if it is lost
	 * @return whether there is no gap in or below it
	 */
	private boolean visit(Tree tree, Gap place) throws IOException {
		TreePage page = take(tree, place);
		if (page == null) {
			tree.add(place);
			return false;
		}
		tree.notePage(page, place.depth());
		List<Cell> cells = page.cells();
		int start = tree.pieceCount();
		if (page.hasRows() && !cells.isEmpty()) {
			tree.add(new Piece(page.number(), false, cells.get(0).key(), cells.get(cells.size() - 1).key()));
			for (int i = 0; i < cells.size(); i++) {
				if (!walkOverflow(tree, cells.get(i))) {
					tree.noteLostRow();
					this.brokenRows.add(List.of(page.number(), i));
				}
			}
		}
		if (page.isLeaf()) {
			return true;
		}
		boolean isWhole = true;
		long lowest = place.lowest();
		for (Cell cell : cells) {
			isWhole &= visit(tree, new Gap(cell.child(), place.depth() + 1, lowest, cell.key()));
			lowest = cell.key() + 1;
		}
		isWhole &= visit(tree, new Gap(page.lastChild(), place.depth() + 1, lowest, place.highest()));
		if (isWhole) {
			tree.join(start, page.number());
		}
		return isWhole;
	}

	private @Nullable TreePage take(Tree tree, Gap place) throws IOException {
		int number = place.page();
		if (!isUnused(number) || place.depth() > DEEPEST) {
			return null;
		}
		TreePage page = parse(number);
		if (page != null && (page.hasRowIds() != tree.hasRowIds() || page.hasRowIds() && page.cells()
			.stream()
			.anyMatch((cell) -> cell.key() < place.lowest() || cell.key() > place.highest()))) {
			return null;
		}
		use(tree, number);
		return page;
	}

	private void use(Tree tree, int number) {
		this.used.set(number);
		if (this.usesGuesses && this.database.isGuessed(number)) {
			tree.noteGuessedPage();
		}
	}

	private @Nullable TreePage parse(int number) throws IOException {
		byte[] content = read(number);
		return (content != null) ? TreePage.parse(number, content) : null;
	}

	/**
	 * A guessed overflow page could give a row a value that it never had, so it counts as
	 * lost.
	 */
	private boolean walkOverflow(Tree tree, Cell cell) throws IOException {
		int number = cell.overflow();
		for (long left = cell.overflowPages(); left > 0; left--) {
			if (!isUnused(number)) {
				return false;
			}
			use(tree, number);
			if (!this.database.isSound(number)) {
				return false;
			}
			number = ByteBuffer.wrap(Objects.requireNonNull(read(number))).getInt();
		}
		return number == 0;
	}

	/**
	 * Return a page of a tree that has no known use so far, or {@code null}.
	 */
	@Nullable TreePage unusedPage(int number) throws IOException {
		return (isUnused(number) && !this.probablyFree.get(number)) ? parse(number) : null;
	}

	/**
	 * Walk the trees to which nothing refers.
	 */
	List<Tree> walkOrphans() throws IOException {
		BitSet children = new BitSet();
		for (int number = 2; number <= this.database.size(); number++) {
			TreePage page = unusedPage(number);
			if (page != null && !page.isLeaf()) {
				page.cells().stream().mapToInt(Cell::child).filter(this::isUnused).forEach(children::set);
				children.set(isUnused(page.lastChild()) ? page.lastChild() : 0);
			}
		}
		List<Tree> orphans = new ArrayList<>();
		// an outdated parent may leave its children for the second round
		for (BitSet skipped : List.of(children, new BitSet())) {
			for (int number = 2; number <= this.database.size(); number++) {
				TreePage page = skipped.get(number) ? null : unusedPage(number);
				if (page != null && !page.cells().isEmpty()) {
					orphans.add(walk(number, page.hasRowIds()));
				}
			}
		}
		return orphans;
	}

	/**
	 * Return whether the use of each lost page is known.
	 */
	boolean explainsLostPages() {
		for (int number = 1; number <= this.database.size(); number++) {
			if (isUnused(number) && !this.database.isSound(number)) {
				return false;
			}
		}
		return true;
	}

	/**
	 * Pass on the rows of a tree that are whole.
	 */
	void readRows(Tree tree, Rows rows) throws IOException {
		for (Piece piece : tree.pieces()) {
			readRows(piece.page(), piece.isWhole(), rows);
		}
	}

	private void readRows(int number, boolean withChildren, Rows rows) throws IOException {
		TreePage page = Objects.requireNonNull(parse(number));
		boolean descends = withChildren && !page.isLeaf();
		for (int i = 0; i < page.cells().size(); i++) {
			Cell cell = page.cells().get(i);
			if (descends) {
				readRows(cell.child(), true, rows);
			}
			if (page.hasRows() && !this.brokenRows.contains(List.of(number, i))) {
				rows.take(cell.key(), cell.size(), new RowInput(cell));
			}
		}
		if (descends) {
			readRows(page.lastChild(), true, rows);
		}
	}

	/**
	 * Receives rows.
	 */
	@FunctionalInterface
	interface Rows {

		/**
		 * Take a row.
		 * @param key its row ID, or 0 in a tree without
		 * @param size its bytes, of which no more must be read
		 */
		void take(long key, long size, InputStream record) throws IOException;

	}

	/**
	 * The bytes of a row, a page at a time.
	 */
	private final class RowInput extends InputStream {

		private ByteArrayInputStream part;

		private int next;

		RowInput(Cell cell) {
			this.part = new ByteArrayInputStream(cell.local().array(), cell.local().arrayOffset(),
					cell.local().limit());
			this.next = cell.overflow();
		}

		@Override
		public int read() throws IOException {
			return rest().read();
		}

		@Override
		public int read(byte[] bytes, int start, int most) throws IOException {
			return (most > 0) ? rest().read(bytes, start, most) : 0;
		}

		private InputStream rest() throws IOException {
			if (this.part.available() == 0 && this.next != 0) {
				byte[] page = Objects.requireNonNull(Survey.this.read(this.next));
				this.next = ByteBuffer.wrap(page).getInt();
				this.part = new ByteArrayInputStream(page, Integer.BYTES, TreePage.OVERFLOW);
			}
			return this.part;
		}

	}

}
