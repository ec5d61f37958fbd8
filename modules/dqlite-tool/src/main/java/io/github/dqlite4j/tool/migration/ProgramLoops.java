package io.github.dqlite4j.tool.migration;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

import io.github.dqlite4j.jdbc.metadata.CatalogConnection;

/**
 * Finds the tables through which a query or write loops, in the program that EXPLAIN
 * lists. Unlike the plan, that includes triggers and foreign keys, and has no aliases.
 */
final class ProgramLoops {

	private static final Set<String> OPENING = Set.of("OpenRead", "OpenWrite", "ReopenIdx");

	private static final Set<String> SCANNING = Set.of("Rewind", "Last");

	private ProgramLoops() {
	}

	/**
	 * Find the loops of a statement.
	 * @param sql its text as it is sent
	 * @param found gets the root page of each table or index in {@code main}, and the
	 * work
	 */
	static void find(CatalogConnection connection, String sql, int parameters, BiConsumer<Integer, Work> found)
			throws SQLException {
		List<List<Instruction>> programs = explain(connection, sql, parameters);
		for (int i = 0; i < programs.size(); i++) {
			find(programs.get(i), i == 0, found);
		}
	}

	/**
	 * Return whether a statement or one of its triggers may write to a virtual table.
	 */
	static boolean writesVirtualTable(CatalogConnection connection, String sql, int parameters) throws SQLException {
		return explain(connection, sql, parameters).stream()
			.flatMap(List::stream)
			.anyMatch((step) -> step.is("VUpdate"));
	}

	private static List<List<Instruction>> explain(CatalogConnection connection, String sql, int parameters)
			throws SQLException {
		List<List<Instruction>> programs = new ArrayList<>();
		try (PreparedStatement explain = connection.prepareCatalogQuery("EXPLAIN " + sql, parameters)) {
			for (int i = 1; i <= parameters; i++) {
				explain.setObject(i, null);
			}
			try (ResultSet rows = explain.executeQuery()) {
				while (rows.next()) {
					// each trigger has a program of its own
					if (rows.getInt(1) == 0) {
						programs.add(new ArrayList<>());
					}
					programs.get(programs.size() - 1)
						.add(new Instruction(rows.getString(2), rows.getInt(3), rows.getInt(4), rows.getInt(5)));
				}
			}
		}
		return programs;
	}

	/**
	 * The searches of triggers and foreign keys are for one row each, so only their scans
	 * count.
	 */
	private static void find(List<Instruction> program, boolean main, BiConsumer<Integer, Work> found) {
		Map<Integer, Integer> roots = new HashMap<>();
		Map<Integer, Boolean> scans = new HashMap<>();
		int skippedUntil = 0;
		for (int address = 0; address < program.size(); address++) {
			Instruction step = program.get(address);
			Integer root = (address < skippedUntil) ? null : roots.get(step.p1());
			if (OPENING.contains(step.opcode()) && step.p3() == 0) {
				roots.put(step.p1(), step.p2());
			}
			else if (SCANNING.contains(step.opcode()) || step.opcode().matches("Seek[GL][ET]")) {
				scans.put(step.p1(), SCANNING.contains(step.opcode()));
			}
			else if (step.is("FkIfZero")) {
				// a new parent only looks for its children while a key is violated
				skippedUntil = step.p2();
			}
			else if (step.is("Clear") && step.p2() == 0) {
				found.accept(step.p1(), Work.EMPTIES);
			}
			else if (step.is("Count") && root != null) {
				found.accept(root, Work.SCANS);
			}
			else if ((step.is("Next") || step.is("Prev")) && root != null && !endsEarly(program, step.p2(), address)) {
				if (scans.getOrDefault(step.p1(), false)) {
					found.accept(root, Work.SCANS);
				}
				else if (main && !program.get(address - 1).is("FkCounter")) {
					found.accept(root, Work.SEARCHES);
				}
			}
		}
	}

	/**
	 * Return whether a loop skips no row, and is left after the first ones: for a
	 * {@code LIMIT}, {@code EXISTS}, {@code min} or {@code max}.
	 */
	private static boolean endsEarly(List<Instruction> program, int start, int end) {
		Instruction last = program.get(end - 1);
		return (last.is("DecrJumpZero") || last.is("Goto")) && last.p2() > end
				&& program.subList(start, end).stream().noneMatch((step) -> step.p2() == end);
	}

	private record Instruction(String opcode, int p1, int p2, int p3) {

		boolean is(String name) {
			return this.opcode.equals(name);
		}

	}

}
