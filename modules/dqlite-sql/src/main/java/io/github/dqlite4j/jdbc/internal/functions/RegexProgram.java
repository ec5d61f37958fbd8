package io.github.dqlite4j.jdbc.internal.functions;

import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.jdbc.internal.functions.RegexMatcher.Op;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import org.jspecify.annotations.Nullable;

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

	private final WordMarks words;

	private final BoundaryCheck boundaries = new BoundaryCheck();

	/**
	 * How many alternatives and repetitions of varying length are being written.
	 */
	private int choices;

	private int groups;

	private int copies;

	private RegexProgram(RegexReader reader, boolean captures, WordMarks words) {
		this.words = words;
		this.reader = reader;
		this.captures = captures;
	}

	/**
	 * Compile a pattern.
	 * @param captures whether the caller needs the texts of the groups
	 * @throws SQLException if the pattern is not valid or not supported (0A500)
	 */
	public static byte[] compile(String pattern, boolean ignoresCase, boolean captures) throws SQLException {
		return compile(pattern, ignoresCase, captures, WordMarks.NONE, true);
	}

	/**
	 * Compile a pattern for a text that may have marks.
	 * @param returnsText whether it matters where the matches are
	 */
	public static byte[] compile(String pattern, boolean ignoresCase, boolean captures, WordMarks words,
			boolean returnsText) throws SQLException {
		if (WordMarks.of(pattern).compareTo(words) > 0) {
			throw Unsupported.of("A word boundary in a parameter",
					"Write it into the statement, as in '\\m' || ? || '\\M'");
		}
		return new RegexProgram(new RegexReader(pattern, ignoresCase, true), captures, words).compile(returnsText);
	}

	private byte[] compile(boolean returnsText) throws SQLException {
		Node whole = alternatives();
		this.reader.require(this.reader.isAtEnd() && this.groups <= RegexMatcher.MOST_GROUPS);
		int[] header = add(whole.preference.op(), 0);
		whole.write(true);
		if (this.words != WordMarks.NONE) {
			this.boundaries.check(this.code, returnsText, this.groups > 0);
		}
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

	/**
	 * Return the instructions that take a character of a class.
	 */
	private List<int[]> uses(Characters characters) {
		return this.classes.computeIfAbsent(characters, (key) -> new ArrayList<>());
	}

	private void skipMarks() throws SQLException {
		if (this.words != WordMarks.NONE) {
			int loop = this.code.size();
			int[] fork = add(Op.FORK, 0);
			uses(WordMarks.ALL).add(add(Op.CLASS, 0));
			add(Op.JUMP, loop);
			fork[1] = this.code.size();
		}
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
		Writer constraint = constraint();
		if (constraint != null) {
			return new Node(Preference.NONE, false, false, constraint);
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

	/**
	 * Read what matches between characters, if that follows.
	 */
	private @Nullable Writer constraint() {
		if (this.reader.skip("^") || this.reader.skip("\\A")) {
			return (marks) -> add(Op.START, 0);
		}
		if (this.reader.skip("$") || this.reader.skip("\\Z")) {
			return (marks) -> {
				skipMarks();
				add(Op.END, 0);
			};
		}
		for (Map.Entry<String, Characters> boundary : WordMarks.BY_SPELLING.entrySet()) {
			if (this.reader.skip(boundary.getKey())) {
				return (marks) -> {
					this.boundaries.add(this.code.size(), this.choices > 0);
					uses(boundary.getValue()).add(add(Op.CLASS, 0));
				};
			}
		}
		return null;
	}

	private Node atom() throws SQLException {
		if (!this.reader.skip("(")) {
			Characters written = this.reader.characters();
			List<int[]> uses = uses(
					(this.words != WordMarks.NONE) ? written.others().or(WordMarks.ALL).others() : written);
			return new Node(Preference.NONE, false, false, (marks) -> {
				skipMarks();
				uses.add(add(Op.CLASS, 0));
			});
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
			this.choices++;
			left.write(marks);
			int[] jump = add(Op.JUMP, 0);
			fork[1] = this.code.size();
			right.write(marks);
			jump[1] = this.code.size();
			this.choices--;
		});
	}

	private Node repeated(Node atom, int least, int most, Preference preference) {
		return new Node(preference, atom.differsFrom(preference), false, (marks) -> {
			List<int[]> exits = new ArrayList<>();
			int last = 0;
			int outer = this.choices;
			this.choices += (least < most) ? 1 : 0;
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
			this.choices = outer;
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
