package io.github.dqlite4j.tool.internal.convert;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import io.github.dqlite4j.tool.internal.findings.Finding;

/**
 * What the conversion of one database changes in its schema.
 *
 * @param before the schema as it is
 * @param after the schema as the {@link Rehearsal} has left it
 * @param tables all tables of the application, also those that stay as they are
 * @param questions what the owner has yet to say
 * @param kept the old definitions that can't be translated, and so stay
 */
public record Plan(Schema before, Schema after, List<TablePlan> tables, List<Finding> questions, List<Finding> kept) {

	/**
	 * Return the names of the tables and views with old columns or definitions. This
	 * reads no rows.
	 * @param connection a connection to a cluster or to a SQLite file
	 */
	public static List<String> oldTables(Connection connection) throws IOException, SQLException {
		try (Rehearsal rehearsal = Rehearsal.start()) {
			return List.copyOf(rehearsal.plan(new Statements(connection), new OldColumns()).changedTables());
		}
	}

	/**
	 * Return the tables and views that change, or one of whose indexes and triggers does.
	 */
	Set<String> changedTables() {
		Set<String> changed = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
		this.after.objects()
			.stream()
			.filter((object) -> !this.before.has(object))
			.forEach((object) -> changed.add(object.table()));
		this.before.objects()
			.stream()
			.filter((object) -> !this.after.has(object))
			.forEach((object) -> changed.add(object.table()));
		return changed;
	}

}
