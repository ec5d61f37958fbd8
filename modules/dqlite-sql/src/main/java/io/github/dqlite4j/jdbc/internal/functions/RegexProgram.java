package io.github.dqlite4j.jdbc.internal.functions;

import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.jdbc.internal.functions.RegexMatcher.Op;

/**
 * Compiles a regular expression for the node's {@link RegexMatcher}.
 * <p>
 * PostgreSQL does not take the first match that backtracking finds, as Java does. The
 * whole match is as long as possible, or as short if the first quantifier is lazy:
 * {@code a|ab} finds {@code ab}. Only then is it divided among the groups, from left to
 * right, each part being as long or short as it prefers.
 */
public final class RegexProgram {

	private static final int MOST_RANGES = 20_000;

	private static final int MOST_REPETITIONS = 255;

	private static final Node EMPTY = new Node(Preference.NONE, false, false, (marks) -> {
	});

	private final RegexReader reader;

	private final boolean captures;

	private final List<int[]> code = new ArrayList<>();

	private final Map<Characters, List<int[]>> classes = new LinkedHashMap<>();

	private int groups;

	private int copies;

	private RegexProgram(RegexReader reader, boolean captures) {
		this.reader = reader;
		this.captures = captures;
	}

	/**
	 * Compile a pattern.
	 * @param captures whether the caller needs the texts of the groups
	 * @throws SQLException if the pattern is not valid or not supported (0A500)
	 */
	public static byte[] compile(String pattern, boolean ignoresCase, boolean captures) throws SQLException {
		return new RegexProgram(new RegexReader(pattern, ignoresCase, true), captures).compile();
	}

	private byte[] compile() throws SQLException {
		Node whole = alternatives();
		this.reader.require(this.reader.isAtEnd() && this.groups <= RegexMatcher.MOST_GROUPS);
		int[] header = add(whole.preference.op(), 0);
		whole.write(true);
		header[1] = this.code.size();
		header[2] = this.groups;
		for (Map.Entry<Characters, List<int[]>> entry : this.classes.entrySet()) {
			int start = this.code.size();
			addRanges(entry.getKey());
			for (int[] use : entry.getValue()) {
				use[1] = start;
				use[2] = this.code.size();
			}
			this.reader.require(this.code.size() - header[1] <= MOST_RANGES);
		}
		ByteBuffer bytes = ByteBuffer.allocate(this.code.size() * header.length * Integer.BYTES);
		this.code.forEach(bytes.asIntBuffer()::put);
		return bytes.array();
	}

	private void addRanges(Characters characters) {
		BitSet set = (BitSet) characters.listed().clone();
		if (characters.negated()) {
			set.flip(0, Character.MAX_CODE_POINT + 1);
		}
		for (int first = set.nextSetBit(0); first >= 0; first = set.nextSetBit(set.nextClearBit(first))) {
			this.code.add(new int[] { Op.RANGE.ordinal(), first, set.nextClearBit(first) - 1 });
		}
	}

	private int[] add(Op op, int operand) throws SQLException {
		this.reader.require(this.code.size() < RegexMatcher.MOST_INSTRUCTIONS);
		int[] instruction = { op.ordinal(), operand, 0 };
		this.code.add(instruction);
		return instruction;
	}

	private Node alternatives() throws SQLException {
		Node first = branch();
		return this.reader.skip("|") ? either(first, alternatives(), Preference.LONGEST) : first;
	}

	/**
	 * Pieces without groups count as one part for as long as they prefer the same.
	 */
	private Node branch() throws SQLException {
		Node plain = EMPTY;
		while (!this.reader.isAtEnd() && !this.reader.isAt("|") && !this.reader.isAt(")")) {
			Node piece = piece();
			Node longer = sequence(plain, piece);
			if (longer.hasGroups || longer.mixed) {
				return sequence(plain, sequence(piece, branch()));
			}
			plain = longer;
		}
		return plain;
	}

	private Node piece() throws SQLException {
		Op anchor = this.reader.skip("^") ? Op.START : this.reader.skip("$") ? Op.END : null;
		if (anchor != null) {
			return new Node(Preference.NONE, false, false, (marks) -> add(anchor, 0));
		}
		Node atom = atom();
		RegexReader.Repetition times = this.reader.repetition();
		if (times == null) {
			return atom;
		}
		boolean endless = times.most() == RegexReader.UNLIMITED;
		this.reader.require((endless ? times.least() : times.most()) <= MOST_REPETITIONS);
		Preference preference = times.exact() ? atom.preference
				: times.lazy() ? Preference.SHORTEST : Preference.LONGEST;
		if (!atom.hasGroups || times.most() == 0) {
			return (times.most() == 0) ? EMPTY : repeated(atom, times.least(), times.most(), preference);
		}
		if (times.least() > 0) {
			// the groups are those of the last repetition
			return sequence(repeated(atom, times.least() - 1, times.most() - (endless ? 0 : 1), preference), atom);
		}
		this.reader.require(times.most() == 1);
		return (atom.preference == Preference.SHORTEST) ? either(EMPTY, atom, preference)
				: either(atom, EMPTY, preference);
	}

	private Node atom() throws SQLException {
		if (!this.reader.skip("(")) {
			List<int[]> uses = this.classes.computeIfAbsent(this.reader.characters(), (key) -> new ArrayList<>());
			return new Node(Preference.NONE, false, false, (marks) -> uses.add(add(Op.CLASS, 0)));
		}
		int number = (!this.reader.skip("?:") && this.captures) ? ++this.groups : 0;
		Node inner = alternatives();
		this.reader.require(this.reader.skip(")"));
		return (number == 0) ? inner : new Node(inner.preference, inner.mixed, true, (marks) -> {
			if (marks) {
				add(Op.GROUP, number);
			}
			inner.write(marks);
		});
	}

	private Node sequence(Node left, Node right) {
		if (left == EMPTY || right == EMPTY) {
			return (left == EMPTY) ? right : left;
		}
		return left.with(right, (left.preference != Preference.NONE) ? left.preference : right.preference, (marks) -> {
			int[] mark = marks ? add(left.preference.op(), 0) : null;
			left.write(marks);
			if (mark != null) {
				mark[1] = this.code.size();
			}
			right.write(marks);
		});
	}

	private Node either(Node left, Node right, Preference preference) {
		return left.with(right, preference, (marks) -> {
			int[] fork = add(marks ? Op.EITHER : Op.FORK, 0);
			left.write(marks);
			int[] jump = add(Op.JUMP, 0);
			fork[1] = this.code.size();
			right.write(marks);
			jump[1] = this.code.size();
		});
	}

	private Node repeated(Node atom, int least, int most, Preference preference) {
		return new Node(preference, atom.differsFrom(preference), false, (marks) -> {
			List<int[]> exits = new ArrayList<>();
			int last = 0;
			for (int i = 0; i < ((most == RegexReader.UNLIMITED) ? least + 1 : most); i++) {
				// copies of an empty group take time too
				this.reader.require(++this.copies <= RegexMatcher.MOST_INSTRUCTIONS);
				last = this.code.size();
				if (i >= least) {
					exits.add(add(Op.FORK, 0));
				}
				atom.write(false);
			}
			if (most == RegexReader.UNLIMITED) {
				add(Op.JUMP, last);
			}
			exits.forEach((exit) -> exit[1] = this.code.size());
		});
	}

	private enum Preference {

		NONE, LONGEST, SHORTEST;

		Op op() {
			return (this == SHORTEST) ? Op.SHORTEST : Op.LONGEST;
		}

	}

	/**
	 * A part of the pattern. It is mixed if it has both greedy and lazy parts.
	 */
	private record Node(Preference preference, boolean mixed, boolean hasGroups, Writer writer) {

		Node with(Node other, Preference common, Writer both) {
			return new Node(common, differsFrom(common) || other.differsFrom(common), this.hasGroups || other.hasGroups,
					both);
		}

		boolean differsFrom(Preference other) {
			return this.mixed || this.preference != Preference.NONE && this.preference != other;
		}

		void write(boolean marks) throws SQLException {
			this.writer.write(marks && this.hasGroups);
		}

	}

	private interface Writer {

		/**
		 * Add the instructions of a node.
		 * @param marks whether to add those that find its groups
		 */
		void write(boolean marks) throws SQLException;

	}

}
