package io.github.dqlite4j.node.internal.salvage;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What the salvage of a database has cost, and what is left to do.
 */
public final class Outcome {

	static final String SCHEMA = "sqlite_schema";

	private final String database;

	private final Map<String, Harm> tables = new TreeMap<>();

	private final Set<String> withEmptyIndexes = new TreeSet<>();

	private final List<String> remarks = new ArrayList<>();

	private boolean isRebuilt;

	Outcome(String database) {
		this.database = database;
	}

	/**
	 * Return the name of the database.
	 */
	public String database() {
		return this.database;
	}

	/**
	 * Return whether the database had damage, and so needs its {@link Completion}.
	 */
	public boolean isRebuilt() {
		return this.isRebuilt;
	}

	/**
	 * Return the tables that have lost rows, or may have.
	 */
	public List<String> tables() {
		return List.copyOf(this.tables.keySet());
	}

	/**
	 * Return a sentence for each of these tables.
	 */
	public List<String> losses() {
		return this.tables.entrySet().stream().map((each) -> describe(each.getKey(), each.getValue())).toList();
	}

	/**
	 * Return sentences on what else the operator should check.
	 */
	public List<String> remarks() {
		return List.copyOf(this.remarks);
	}

	private String describe(String table, Harm harm) {
		if (table.equals(SCHEMA)) {
			return "The schema of the database " + this.database + harm.loss().finding.replace("rows", "definitions")
					+ ". Compare its tables, indexes, views and" + " triggers with those that the application creates.";
		}
		return "The table " + table + " of the database " + this.database + harm.loss().finding
				+ ((harm.loss() == Loss.DEFINITION) ? "." : ". Rows that are saved: " + harm.rows() + ".");
	}

	void note(String table, Loss loss, long rows) {
		this.tables.put(table, new Harm(loss, rows));
	}

	/**
	 * Withdraw the loss of a table that was computed again.
	 */
	void forget(String table) {
		this.tables.remove(table);
	}

	/**
	 * Report the loss of a table under the name by which the application knows it.
	 */
	void rename(String table, String known) {
		Harm harm = this.tables.remove(table);
		if (harm != null) {
			this.tables.put(known, harm);
		}
	}

	void noteEmptyIndexes(String table) {
		this.withEmptyIndexes.add(table);
	}

	Set<String> withEmptyIndexes() {
		return this.withEmptyIndexes;
	}

	void noteHeader(FileHeader header) {
		this.isRebuilt = true;
		if (header.isLost()) {
			remark("its first page is lost, so user_version and application_id are 0 now.");
		}
		if (header.hasAutoVacuum()) {
			remark("auto_vacuum is off now.");
		}
	}

	void noteStrays(String table, long rows) {
		remark("the new table " + table + " has " + rows + " rows whose table is not certain. Some may be deleted rows"
				+ " or entries of indexes.");
	}

	void remark(String sentence) {
		this.remarks.add("In the database " + this.database + ", " + sentence);
	}

	/**
	 * What is known about the rows of a table.
	 */
	enum Loss {

		/** A page with rows is lost. */
		CERTAIN(" has lost rows"),

		/** A page is lost that may have had rows. */
		POSSIBLE(" may have lost rows"),

		/** It has guessed pages. */
		OUTDATED(" may have lost rows, and may have rows in an earlier state"),

		/** Only an index or a trigger tells that it has existed. */
		DEFINITION(" has lost its definition, and is gone");

		private final String finding;

		Loss(String finding) {
			this.finding = finding;
		}

	}

	private record Harm(Loss loss, long rows) {

	}

}
