package io.github.dqlite4j.benchmarks.wide.data;

import java.util.List;
import java.util.Optional;
import java.util.function.IntUnaryOperator;

/**
 * A table and the rule for its rows. In its SQL, <code>{name}</code> is the number of
 * rows of that table, and <code>{1}</code> to <code>{9}</code> are unrelated numbers
 * below a million that look random but depend only on the row.
 *
 * @param name its name
 * @param rows calculates the number of its rows from the size of the benchmark
 * @param definition its columns and keys
 * @param columns the columns that are filled
 * @param values their values in the row {@code i}, which counts from 1
 * @param afterwards creates its indexes and foreign keys when it is full
 */
record Table(String name, IntUnaryOperator rows, String definition, String columns, String values,
		List<String> afterwards) {

	Table(String name, IntUnaryOperator rows, String definition, String columns, String values, String afterwards) {
		this(name, rows, definition, columns, values, afterwards.lines().toList());
	}

	/**
	 * Return the name of the last index that has all rows.
	 */
	Optional<String> lastIndex() {
		return this.afterwards.reversed()
			.stream()
			.filter((sql) -> sql.startsWith("create index ") && !sql.contains(" where "))
			.map((sql) -> sql.split(" ")[2])
			.findFirst();
	}

	/**
	 * Return the rule for a table that has a part of the size, but at least some rows.
	 */
	static IntUnaryOperator part(int divisor, int least) {
		return (size) -> Math.max(size / divisor, least);
	}

	static IntUnaryOperator fixed(int rows) {
		return (size) -> rows;
	}

	/**
	 * Return the SQL that chooses one of some texts by a number.
	 */
	static String pick(String number, String... texts) {
		StringBuilder sql = new StringBuilder("case " + number + " % " + texts.length);
		for (int i = 0; i < texts.length; i++) {
			sql.append(" when ").append(i).append(" then '").append(texts[i]).append("'");
		}
		return sql.append(" end").toString();
	}

}
