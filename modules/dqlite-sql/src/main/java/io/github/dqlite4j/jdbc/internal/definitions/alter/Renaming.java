package io.github.dqlite4j.jdbc.internal.definitions.alter;

import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.create.DependentViews;
import io.github.dqlite4j.jdbc.internal.definitions.model.Clause;
import io.github.dqlite4j.jdbc.internal.definitions.model.ColumnDraft;
import io.github.dqlite4j.jdbc.internal.definitions.model.ConstraintNames;
import io.github.dqlite4j.jdbc.internal.definitions.model.ObjectName;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredSchema;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredTable;
import io.github.dqlite4j.jdbc.internal.definitions.sequences.OwnedSequences;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renames a table or column. In PostgreSQL, constraints keep the names that they got from
 * the old one, and later scripts use those. So they are written into the definition.
 * <p>
 * After {@code ALTER TABLE u RENAME TO w}, the column {@code a int UNIQUE} is
 * {@code a int CONSTRAINT "u_a_key" UNIQUE}.
 */
public final class Renaming {

	private static final Logger logger = LoggerFactory.getLogger(Renaming.class);

	private Renaming() {
	}

	/**
	 * Run MySQL's RENAME TABLE.
	 */
	public static void tables(Definition.RenameTables rename, SchemaSession session) throws SQLException {
		StoredSchema catalog = new StoredSchema(session);
		for (int i = 0; i < rename.tables().size(); i++) {
			StoredTable table = catalog.get(ObjectName.of(rename.tables().get(i)));
			session
				.execute("ALTER TABLE " + table.qualified() + " RENAME TO " + Quoting.name(rename.newNames().get(i)));
		}
	}

	static void table(TableAlteration alteration, String newName) throws SQLException {
		alteration.apply();
		String oldName = alteration.name();
		List<String> names = names(alteration);
		new DependentViews(alteration.catalog(), alteration.table()).rename(List.of(), newName,
				(session) -> rename(alteration, "RENAME TO " + Quoting.name(newName),
						"there is already another table or index", SqlState.DUPLICATE_TABLE));
		alteration.renamed(newName);
		OwnedSequences.tableRenamed(alteration.session(), oldName, newName);
		keep(alteration, names);
		renameInLocks(new StoredSchema(alteration.session()), oldName, newName);
	}

	/**
	 * The lock of a row in a trigger has its table as a literal, which SQLite leaves
	 * alone. Triggers fire in the order of their creation, so all of a table are made
	 * anew.
	 */
	private static void renameInLocks(StoredSchema catalog, String oldName, String newName) throws SQLException {
		Pattern lock = Pattern.compile(
				"(dqlite_lock_row\\('[A-Z ]+', '[A-Z ]+', )" + Pattern.quote(Quoting.literal(oldName) + ","),
				Pattern.CASE_INSENSITIVE);
		String renamed = "$1" + Matcher.quoteReplacement(Quoting.literal(newName) + ",");
		for (SchemaObject locking : catalog.objects("type = 'trigger' AND instr(sql, 'dqlite_lock_row(')")) {
			if (lock.matcher(locking.sql()).find()) {
				List<SchemaObject> all = catalog.get(new ObjectName("", locking.table())).triggers();
				catalog.session().executeStored(all.stream().map(SchemaObject::drop).toList());
				catalog.session()
					.executeStored(all.stream()
						.map((each) -> each.withSql(lock.matcher(each.sql()).replaceAll(renamed)).create())
						.toList());
			}
		}
	}

	static void column(TableAlteration alteration, String name, String newName) throws SQLException {
		alteration.apply();
		ColumnDraft column = alteration.column(name);
		if (!column.name().equals(newName)) {
			List<String> names = names(alteration);
			new DependentViews(alteration.catalog(), alteration.table()).rename(List.of(name), newName,
					(session) -> rename(alteration,
							"RENAME COLUMN " + Quoting.name(name) + " TO " + Quoting.name(newName),
							"duplicate column name", SqlState.DUPLICATE_COLUMN));
			keep(alteration, names);
		}
	}

	/**
	 * Run SQLite's action, and give its error for a name that is taken an SQLState.
	 */
	private static void rename(TableAlteration alteration, String action, String taken, String state)
			throws SQLException {
		try {
			alteration.applyAnd(action);
		}
		catch (SQLSyntaxErrorException ex) {
			throw String.valueOf(ex.getMessage()).contains(taken)
					? new SQLSyntaxErrorException(ex.getMessage(), state, ex.getErrorCode(), ex) : ex;
		}
	}

	private static List<Clause> constraints(TableAlteration alteration) throws SQLException {
		return alteration.draft()
			.clauses()
			.stream()
			.filter((clause) -> clause.is(Kind.UNIQUE) || clause.is(Kind.FOREIGN_KEY) || clause.is(Kind.CHECK)
					|| clause.is(Kind.PRIMARY_KEY))
			.toList();
	}

	private static List<String> names(TableAlteration alteration) throws SQLException {
		Map<Clause, String> names = ConstraintNames.of(alteration.draft());
		return constraints(alteration).stream().map((clause) -> names.getOrDefault(clause, clause.name())).toList();
	}

	private static void keep(TableAlteration alteration, List<String> before) throws SQLException {
		List<String> now = names(alteration);
		if (now.equals(before)) {
			return;
		}
		if (alteration.table().hidden()) {
			logger.info("The constraints {} of {} are now called {}", before, alteration.name(), now);
			return;
		}
		List<Clause> constraints = constraints(alteration);
		for (int i = 0; i < constraints.size(); i++) {
			if (!now.get(i).equals(before.get(i))) {
				constraints.get(i).rename(before.get(i));
			}
		}
		alteration.needsNewDefinition();
		alteration.apply();
	}

}
