package io.github.dqlite4j.jdbc.internal.alter;

import java.sql.SQLException;
import java.util.Locale;

import io.github.dqlite4j.jdbc.internal.schema.SchemaChange;
import io.github.dqlite4j.jdbc.internal.schema.SchemaSession;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * An ALTER TABLE in the spellings of PostgreSQL, H2, MySQL and SQLite.
 */
final class AlterTable implements SchemaChange {

	private final String sql;

	private final boolean ifExists;

	private final Name name;

	private final ActionReader reader = new ActionReader();

	/**
	 * Read a statement.
	 * @param tokens its tokens, behind ALTER TABLE
	 * @throws SQLException if an action is unknown or not supported
	 */
	AlterTable(String sql, SqlTokens tokens) throws SQLException {
		this.sql = sql;
		this.ifExists = tokens.skip("IF", "EXISTS");
		this.name = Name.takeTable(tokens);
		do {
			int start = tokens.start();
			while (!tokens.isAtEnd() && !tokens.is(',')) {
				tokens.skipOne();
			}
			this.reader.read(tokens.since(start));
		}
		while (tokens.skip(','));
	}

	Name name() {
		return this.name;
	}

	ActionReader actions() {
		return this.reader;
	}

	@Override
	public void run(SchemaSession session) throws SQLException {
		Catalog catalog = new Catalog(session);
		StoredTable table = catalog.find(this.name);
		if (table == null) {
			runWithoutTable(catalog);
		}
		else if (!table.object().isPlainTable()) {
			session.executeWithoutRules(this.sql);
		}
		else {
			Alteration alteration = new Alteration(catalog, table);
			for (Action action : this.reader.inOrder()) {
				action.run(alteration);
			}
			alteration.finish();
		}
	}

	/**
	 * PostgreSQL also renames a sequence with ALTER TABLE.
	 */
	private void runWithoutTable(Catalog catalog) throws SQLException {
		SchemaSession session = catalog.session();
		String newName = this.reader.newName();
		if (newName != null && this.name.text().toLowerCase(Locale.ROOT).endsWith("_seq")) {
			session.execute("ALTER SEQUENCE " + (this.ifExists ? "IF EXISTS " : "") + Quoting.name(this.name.text())
					+ " RENAME TO " + Quoting.name(newName));
		}
		else if (!this.ifExists) {
			catalog.get(this.name);
		}
	}

}
