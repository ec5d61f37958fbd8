package io.github.dqlite4j.jdbc.internal.functions;

import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.functions.RegexMatcher.Op;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;

/**
 * Refuses a program for which {@link WordMarks} would give another result than real word
 * boundaries. It follows each path for as long as that stays in one place of the text.
 */
final class BoundaryCheck {

	private static final Op[] OPS = Op.values();

	/**
	 * The positions of the instructions that take the mark of a boundary.
	 */
	private final BitSet boundaries = new BitSet();

	private boolean optional;

	/**
	 * Note a boundary.
	 * @param avoidable whether it is in an alternative, or may be repeated zero times
	 */
	void add(int position, boolean avoidable) {
		this.boundaries.set(position);
		this.optional |= avoidable;
	}

	/**
	 * Check the instructions of a program, without its ranges.
	 * @param returnsText whether it matters where the matches are
	 */
	void check(List<int[]> code, boolean returnsText, boolean hasGroups) throws SQLException {
		// the longest match would prefer a path that ends with a mark
		require(!hasGroups || !this.optional, "Write the boundaries outside of alternatives, as in \\m(a|b)\\M");
		Deque<Path> open = new ArrayDeque<>();
		for (int i = 1; i < code.size(); i++) {
			open.push(new Path(i, 0, false, i == 1));
		}
		Set<Path> seen = new HashSet<>();
		while (!open.isEmpty()) {
			Path path = open.pop();
			if (path.position == code.size()) {
				// it would match beside each mark
				require(!path.whole || !returnsText, "Let it match at least one character, as in \\m(\\w)");
			}
			else if (seen.add(path)) {
				follow(path, code.get(path.position), open);
			}
		}
	}

	private void follow(Path path, int[] instruction, Deque<Path> open) throws SQLException {
		Op op = OPS[instruction[0]];
		boolean boundary = this.boundaries.get(path.position);
		int marks = path.marks + (boundary ? 1 : 0);
		require(marks <= WordMarks.MOST_IN_ONE_PLACE, "Remove the boundaries that repeat another one");
		require((op != Op.START || marks == 0) && !(path.ended && (boundary || op == Op.START)),
				"Write ^ before a boundary, and $ behind it");
		if (op == Op.JUMP || op == Op.FORK || op == Op.EITHER) {
			open.push(new Path(instruction[1], marks, path.ended, path.whole));
		}
		if (op != Op.JUMP && (op != Op.CLASS || boundary)) {
			open.push(new Path(path.position + 1, marks, path.ended || op == Op.END, path.whole));
		}
	}

	private static void require(boolean condition, String remedy) throws SQLException {
		if (!condition) {
			throw Unsupported.of("This use of word boundaries in a regular expression", remedy);
		}
	}

	/**
	 * A path that has taken no character.
	 *
	 * @param position its next instruction
	 * @param marks how many boundaries it has passed
	 * @param ended whether it has passed a {@code $}
	 * @param whole whether it has begun with the first instruction
	 */
	private record Path(int position, int marks, boolean ended, boolean whole) {
	}

}
