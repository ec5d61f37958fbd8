package io.github.dqlite4j.jdbc.internal.functions;

import java.nio.ByteBuffer;
import java.nio.IntBuffer;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.StringJoiner;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.schema.ArrayText;
import org.jspecify.annotations.Nullable;

/**
 * Runs a compiled regular expression on one text. This is the development node's twin of
 * the engine's {@code regex_matcher.c}, whose header describes the program.
 */
public final class RegexMatcher {

	/**
	 * The most instructions of a program, without its ranges.
	 */
	static final int MOST_INSTRUCTIONS = 10_000;

	/**
	 * The most groups of a program.
	 */
	static final int MOST_GROUPS = 99;

	private static final int MOST_STEPS = 100_000_000;

	private static final Op[] OPS = Op.values();

	private final int[] program;

	private final String text;

	private final int[] bounds = new int[2 * (MOST_GROUPS + 1)];

	private final int[] visited;

	private final boolean[] ends;

	/**
	 * The instructions that a path has reached without a character, and that are still to
	 * be followed.
	 */
	private final int[] open;

	private Paths paths;

	private Paths moved;

	private int round;

	private int steps;

	/**
	 * Create the matcher for one call of a function.
	 */
	public RegexMatcher(String text, Object program) throws SQLException {
		IntBuffer words = ByteBuffer.wrap((program instanceof byte[] bytes) ? bytes : new byte[0]).asIntBuffer();
		this.program = new int[words.limit() / 3 * 3];
		words.get(this.program);
		this.text = text;
		require(first(0) > 0 && first(0) <= MOST_INSTRUCTIONS && second(0) >= 0 && second(0) <= MOST_GROUPS);
		this.visited = new int[first(0) + 1];
		// In a round, each instruction adds at most one path or open instruction.
		this.open = new int[first(0) + 1];
		this.paths = new Paths(first(0) + 1);
		this.moved = new Paths(first(0) + 1);
		this.ends = new boolean[text.length() + 1];
	}

	/**
	 * Return whether the text has a match. The development node can't interrupt a
	 * function, so the limit of steps applies here too.
	 */
	public boolean hasMatch() throws SQLException {
		for (int at = 0;; at = this.text.offsetByCodePoints(at, 1)) {
			this.paths.add(1, at);
			boolean found = advance(first(0), at) >= 0;
			if (found || at == this.text.length()) {
				return found;
			}
		}
	}

	/**
	 * Return as JSON the groups of the first match, or the match if there are no groups.
	 */
	public @Nullable String match() throws SQLException {
		if (!find(0)) {
			return null;
		}
		StringJoiner groups = new StringJoiner(",", "[", "]");
		for (int i = Math.min(1, second(0)); i <= second(0); i++) {
			groups.add((this.bounds[2 * i] >= 0) ? ArrayText.quoted(group(i)) : "null");
		}
		return groups.toString();
	}

	/**
	 * Return as JSON the parts between the matches. An empty match counts neither at the
	 * ends nor directly behind another match.
	 */
	public String split() throws SQLException {
		StringJoiner parts = new StringJoiner(",", "[", "]");
		int copied = 0;
		for (boolean found = find(0); found; found = findNext()) {
			if (this.bounds[0] < this.text.length() && this.bounds[1] > copied) {
				parts.add(ArrayText.quoted(this.text.substring(copied, this.bounds[0])));
				copied = this.bounds[1];
			}
		}
		parts.add(ArrayText.quoted(this.text.substring(copied)));
		return parts.toString();
	}

	/**
	 * Replace the first match or all of them.
	 */
	public String replace(String replacement, boolean all) throws SQLException {
		StringBuilder result = new StringBuilder();
		int copied = 0;
		for (boolean found = find(0); found; found = all && findNext()) {
			result.append(this.text, copied, this.bounds[0]);
			for (int i = 0; i < replacement.length(); i++) {
				char next = (replacement.charAt(i) == '\\' && i + 1 < replacement.length()) ? replacement.charAt(i + 1)
						: 0;
				int group = "&123456789".indexOf(next);
				String part = (group >= 0) ? group(group) : replacement.substring(i, i + 1);
				spend(1 + part.length());
				result.append(part);
				i += (group >= 0 || next == '\\') ? 1 : 0;
			}
			copied = this.bounds[1];
		}
		return result.append(this.text, copied, this.text.length()).toString();
	}

	private String group(int number) {
		int start = this.bounds[2 * number];
		return (start >= 0) ? this.text.substring(start, this.bounds[2 * number + 1]) : "";
	}

	private boolean findNext() throws SQLException {
		int end = this.bounds[1];
		return (this.bounds[0] < end) ? find(end)
				: end < this.text.length() && find(this.text.offsetByCodePoints(end, 1));
	}

	private boolean find(int from) throws SQLException {
		Arrays.fill(this.bounds, -1);
		scan(1, first(0), from, this.text.length(), Goal.SEARCH);
		if (this.bounds[0] >= 0) {
			capture(1, first(0), this.bounds[0], this.bounds[1], 0);
		}
		return this.bounds[0] >= 0;
	}

	/**
	 * Follow all paths through some instructions at once.
	 * @return the last position at which one has ended, or -1
	 */
	private int scan(int entry, int exit, int from, int to, Goal goal) throws SQLException {
		boolean shortest = op(0) == Op.SHORTEST;
		this.paths.count = 0;
		int last = -1;
		for (int at = from;; at = this.text.offsetByCodePoints(at, 1)) {
			if (at == from || goal == Goal.SEARCH && last < 0) {
				this.paths.add(entry, at);
			}
			int start = advance(exit, at);
			last = (start >= 0) ? at : last;
			if (goal == Goal.ENDS) {
				this.ends[at] = start >= 0;
			}
			if (goal == Goal.SEARCH && start >= 0) {
				this.bounds[0] = start;
				this.bounds[1] = at;
				this.paths.removeAfter(shortest ? start - 1 : start);
			}
			if (at >= to || this.paths.count == 0 && (goal != Goal.SEARCH || last >= 0)) {
				return last;
			}
		}
	}

	/**
	 * Move the paths over one character.
	 * @return the earliest start of those that end before it, or -1
	 */
	private int advance(int exit, int at) throws SQLException {
		int point = (at < this.text.length()) ? this.text.codePointAt(at) : -1;
		Paths before = this.paths;
		Paths after = this.moved;
		after.count = 0;
		this.round++;
		int start = -1;
		for (int i = 0; i < before.count; i++) {
			this.open[0] = before.next[i];
			for (int opened = 1; opened > 0;) {
				int index = this.open[--opened];
				require(index > 0 && index <= exit);
				spend(1);
				if (this.visited[index] == this.round) {
					continue;
				}
				this.visited[index] = this.round;
				if (index == exit) {
					start = before.start[i];
					continue;
				}
				Op op = op(index);
				if (op != Op.CLASS) {
					opened = follow(op, index, at, opened);
				}
				else if (point >= 0 && contains(index, point)) {
					after.add(index + 1, before.start[i]);
				}
			}
		}
		this.paths = after;
		this.moved = before;
		return start;
	}

	/**
	 * Add the instructions behind one that takes no character to the open ones.
	 * @return how many are open then
	 */
	private int follow(Op op, int index, int at, int opened) throws SQLException {
		int count = opened;
		if (op == Op.JUMP || op == Op.FORK || op == Op.EITHER) {
			this.open[count++] = first(index);
		}
		if (op != Op.JUMP && (op != Op.START || at == 0) && (op != Op.END || at == this.text.length())) {
			this.open[count++] = index + 1;
		}
		return count;
	}

	private boolean contains(int index, int point) throws SQLException {
		int low = first(index);
		int high = second(index);
		while (low < high) {
			int middle = (low + high) >>> 1;
			if (point < first(middle)) {
				high = middle;
			}
			else if (point > second(middle)) {
				low = middle + 1;
			}
			else {
				return true;
			}
		}
		return false;
	}

	/**
	 * Find the groups in instructions that are known to match a part of the text.
	 */
	private void capture(int entry, int exit, int from, int to, int depth) throws SQLException {
		if (entry >= exit || op(entry).compareTo(Op.GROUP) < 0) {
			return;
		}
		int operand = first(entry);
		require(depth < 5 * MOST_GROUPS);
		if (op(entry) == Op.GROUP) {
			require(operand > 0 && operand <= second(0));
			this.bounds[2 * operand] = from;
			this.bounds[2 * operand + 1] = to;
			capture(entry + 1, exit, from, to, depth + 1);
			return;
		}
		require(operand > entry && operand <= exit);
		if (op(entry) == Op.EITHER) {
			boolean left = scan(entry + 1, operand - 1, from, to, Goal.TEST) == to;
			capture(left ? entry + 1 : operand, left ? operand - 1 : exit, from, to, depth + 1);
			return;
		}
		int middle = divide(entry, exit, from, to);
		require(middle >= 0);
		capture(entry + 1, operand, from, middle, depth + 1);
		capture(operand, exit, middle, to, depth + 1);
	}

	private int divide(int entry, int exit, int from, int to) throws SQLException {
		int last = scan(entry + 1, first(entry), from, to, Goal.ENDS);
		for (int i = 0; i <= last - from; i++) {
			int middle = (op(entry) == Op.SHORTEST) ? from + i : last - i;
			if (this.ends[middle] && scan(first(entry), exit, middle, to, Goal.TEST) == to) {
				return middle;
			}
		}
		return -1;
	}

	private Op op(int index) throws SQLException {
		int code = word(index, 0);
		require(code >= 0 && code < OPS.length);
		return OPS[code];
	}

	private int first(int index) throws SQLException {
		return word(index, 1);
	}

	private int second(int index) throws SQLException {
		return word(index, 2);
	}

	private int word(int index, int field) throws SQLException {
		require(index >= 0 && 3L * index < this.program.length);
		return this.program[3 * index + field];
	}

	private void spend(int count) throws SQLException {
		this.steps += count;
		if (this.steps > MOST_STEPS) {
			throw SqlErrors.data("A regular expression needs more than 100 million steps for one text: "
					+ "simplify it, or shorten the text", SqlState.INVALID_REGULAR_EXPRESSION);
		}
	}

	private static void require(boolean condition) throws SQLException {
		if (!condition) {
			throw SqlErrors.data("This is not a compiled regular expression: leave such calls to the driver",
					SqlState.INVALID_REGULAR_EXPRESSION);
		}
	}

	/**
	 * The instructions. Their ordinals are sent to nodes of other releases, so they must
	 * not change.
	 */
	enum Op {

		CLASS, RANGE, START, END, JUMP, FORK, GROUP, EITHER, LONGEST, SHORTEST

	}

	private enum Goal {

		SEARCH, ENDS, TEST

	}

	/**
	 * The next instruction of each path, and where in the text it has begun, by ascending
	 * start.
	 */
	private static final class Paths {

		private final int[] next;

		private final int[] start;

		private int count;

		Paths(int most) {
			this.next = new int[most];
			this.start = new int[most];
		}

		void add(int instruction, int position) {
			this.next[this.count] = instruction;
			this.start[this.count++] = position;
		}

		void removeAfter(int position) {
			while (this.count > 0 && this.start[this.count - 1] > position) {
				this.count--;
			}
		}

	}

}
