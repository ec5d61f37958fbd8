package io.github.dqlite4j.jdbc.internal.translation.ddl;

import java.sql.SQLException;

import io.github.dqlite4j.jdbc.internal.schema.NameChange;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.syntax.WrittenView;
import io.github.dqlite4j.jdbc.internal.translation.model.Catalog;

/**
 * Edits a stored view so that a change of a table leaves its columns and its meaning as
 * they are. PostgreSQL binds the names of a view once, and SQLite at each use.
 * <p>
 * The query that the engine runs and its {@linkplain WrittenView original} get the same
 * edits by {@link ViewQuery}.
 */
public final class ViewDefinitions {

	private final NameChange change;

	private final Catalog catalog;

	private final boolean marked;

	private ViewDefinitions(Statement.Derived view, NameChange change, Catalog catalog) {
		this.change = change;
		// a lasting view does not see temporary tables
		this.catalog = view.written().head().temporary() ? catalog
				: (schema, name) -> catalog.table((schema != null) ? schema : "main", name);
		this.marked = WrittenView.isMarked(view);
	}

	/**
	 * Return the definition for the time after a change, which has not happened yet. A
	 * view that is beyond the analysis stays as it is.
	 */
	public static String after(NameChange change, String definition, Catalog catalog) throws SQLException {
		try {
			if (!(StatementParser.parse(definition) instanceof Statement.Derived stored)) {
				return definition;
			}
			ViewDefinitions edits = new ViewDefinitions(stored, change, catalog);
			Statement.Derived written = WrittenView.restore(definition, stored);
			return WrittenView.with(stored, (written != stored) ? edits.edited(written) : null, edits.edited(stored));
		}
		catch (SQLException ex) {
			if (ex.getErrorCode() != 0 || !String.valueOf(ex.getSQLState()).matches("(0A|42|54).*")) {
				throw ex;
			}
			return definition;
		}
	}

	private String edited(Statement.Derived view) throws SQLException {
		String listed = analyze(view.query().place().text()).withListedStars(this.marked);
		String fixed = this.change.columns().isEmpty() ? listed : analyze(listed).withFixedNames();
		return (this.change.newName() != null) ? analyze(fixed).withNewName() : fixed;
	}

	private ViewQuery analyze(String sql) throws SQLException {
		if (StatementParser.parse(sql) instanceof Query query) {
			return new ViewQuery(query, this.change, this.catalog);
		}
		throw Unsupported.of("This query of a view", "Create the view again");
	}

}
