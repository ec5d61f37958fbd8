package io.github.dqlite4j.node.internal.salvage;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * What a {@link Survey} has found of a B-tree: the pieces that can be read, and the gaps
 * between them.
 * <p>
 * The pages below a lost inner page are orphans, to which nothing refers. They don't say
 * whose they are. But they must fit the gap by their kind, their height, their keys and
 * the number of their values.
 */
final class Tree {

	private static final int UNKNOWN = -1;

	private final int root;

	private final boolean hasRowIds;

	private final List<Piece> pieces = new ArrayList<>();

	private final List<Gap> gaps = new ArrayList<>();

	/** The gaps for which orphans were found. */
	private final Set<Gap> filled = new HashSet<>();

	/** The pieces of a tree with row IDs, once it is offered an orphan. */
	private final NavigableMap<Long, Piece> byFirstKey = new TreeMap<>();

	private int height = UNKNOWN;

	private long lowestKey = Long.MAX_VALUE;

	private long highestKey = Long.MIN_VALUE;

	private int values;

	private boolean hasLostRows;

	private boolean isGuessed;

	private boolean isDoubtful;

	Tree(int root, boolean hasRowIds) {
		this.root = root;
		this.hasRowIds = hasRowIds;
	}

	int root() {
		return this.root;
	}

	boolean hasRowIds() {
		return this.hasRowIds;
	}

	/**
	 * Return the most values in a row that was seen.
	 */
	int values() {
		return this.values;
	}

	void notePage(TreePage page, int depth) {
		this.height = page.isLeaf() ? depth : this.height;
		for (TreePage.Cell cell : page.cells()) {
			this.lowestKey = Math.min(this.lowestKey, cell.key());
			this.highestKey = Math.max(this.highestKey, cell.key());
			this.values = Math.max(this.values, Records.count(cell.local().duplicate()));
		}
	}

	void noteLostRow() {
		this.hasLostRows = true;
	}

	void noteGuessedPage() {
		this.isGuessed = true;
	}

	/**
	 * Note that rows of it may be among those that have got no table.
	 */
	void noteDoubt() {
		this.isDoubtful = true;
	}

	void add(Gap gap) {
		this.gaps.add(gap);
	}

	void add(Piece piece) {
		this.pieces.add(piece);
	}

	int pieceCount() {
		return this.pieces.size();
	}

	/**
	 * Replace the last pieces by their parent, so that a sound tree takes no memory.
	 */
	void join(int from, int parent) {
		List<Piece> children = this.pieces.subList(from, this.pieces.size());
		if (!children.isEmpty()) {
			Piece whole = new Piece(parent, true, children.get(0).first(), children.get(children.size() - 1).last());
			children.clear();
			this.pieces.add(whole);
		}
	}

	/**
	 * Return the pieces in the order of their row IDs. Without these, only the engine
	 * knows where adopted ones belong.
	 */
	List<Piece> pieces() {
		return this.pieces.stream().sorted(Comparator.comparingLong(Piece::first)).toList();
	}

	boolean isSound() {
		return this.gaps.isEmpty() && !this.hasLostRows && !this.isGuessed;
	}

	boolean isGuessed() {
		return this.isGuessed;
	}

	/**
	 * Return whether a lost page may have had children.
	 */
	boolean mayHaveOrphans() {
		return this.gaps.stream().anyMatch((gap) -> !isLeaf(gap));
	}

	private boolean isLeaf(Gap gap) {
		return gap.depth() == this.height;
	}

	/**
	 * Return the gaps in which an orphan may have been.
	 */
	List<Gap> gapsFor(Tree orphan) {
		return this.gaps.stream()
			.filter((gap) -> orphan.hasRowIds == this.hasRowIds && !isLeaf(gap))
			.filter((gap) -> this.height == UNKNOWN || orphan.height < this.height - gap.depth())
			.filter((gap) -> !this.hasRowIds || gap.lowest() <= orphan.lowestKey && orphan.highestKey <= gap.highest())
			.toList();
	}

	/**
	 * Take the rows of an orphan that fits a gap, unless their keys are taken.
	 * @return whether they were taken
	 */
	boolean adopt(Tree orphan) {
		if (this.hasRowIds) {
			if (this.byFirstKey.isEmpty()) {
				this.pieces.forEach((piece) -> this.byFirstKey.put(piece.first(), piece));
			}
			if (orphan.pieces.stream().anyMatch(this::overlaps)) {
				return false;
			}
			orphan.pieces.forEach((piece) -> this.byFirstKey.put(piece.first(), piece));
		}
		this.pieces.addAll(orphan.pieces);
		this.filled.addAll(gapsFor(orphan));
		this.hasLostRows |= orphan.hasLostRows();
		this.isGuessed |= orphan.isGuessed;
		// without any leaf, it is unknown whether its gaps were leaves
		this.isDoubtful |= orphan.height == UNKNOWN;
		return true;
	}

	private boolean overlaps(Piece piece) {
		Map.Entry<Long, Piece> before = this.byFirstKey.floorEntry(piece.last());
		return before != null && before.getValue().last() >= piece.first();
	}

	/**
	 * Return whether rows are known to be lost. A lost root may have been empty.
	 */
	boolean hasLostRows() {
		return this.hasLostRows || this.gaps.stream()
			.anyMatch((gap) -> isLeaf(gap) || !this.hasRowIds && (gap.depth() > 0 || this.filled.contains(gap)));
	}

	/**
	 * Return whether rows may be lost.
	 * @param areOrphansComplete whether each lost page has a known parent, so that none
	 * was the child of a gap
	 */
	boolean mayHaveLostRows(boolean areOrphansComplete) {
		return hasLostRows() || this.isGuessed || this.isDoubtful
				|| !this.gaps.isEmpty() && !(areOrphansComplete && this.filled.containsAll(this.gaps));
	}

	/**
	 * Pages that can be read.
	 *
	 * @param page the highest one
	 * @param isWhole whether all below it belong to the piece
	 * @param first its first row ID, or 0
	 * @param last its last row ID, or 0
	 */
	record Piece(int page, boolean isWhole, long first, long last) {

	}

	/**
	 * A lost page.
	 *
	 * @param page its number
	 * @param depth how far below the root it was
	 * @param lowest the lowest row ID that it may have had
	 * @param highest the highest one
	 */
	record Gap(int page, int depth, long lowest, long highest) {

	}

}
