package io.github.dqlite4j.jdbc.internal.analysis;

import java.sql.SQLException;

import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import org.jspecify.annotations.Nullable;

/**
 * What the analysis must be told, because the statement does not say it.
 */
public interface Environment {

	/**
	 * Find a table or view.
	 * @param schema {@code main}, {@code temp}, or {@code null} for either
	 */
	@Nullable Table find(@Nullable String schema, String name) throws SQLException;

	/**
	 * Return the columns of a source for which the driver supplies the rows, such as an
	 * earlier write of WITH, or {@code null}.
	 * @param inView whether the definition of a view names it
	 */
	@Nullable RowType supplied(Query.Source source, boolean inView) throws SQLException;

	/**
	 * Return the columns that a query of versions declares for itself, or {@code null}.
	 */
	@Nullable Table declaredBy(Query query) throws SQLException;

	/**
	 * Return the columns of the table or view that a statement writes to.
	 */
	default RowType written(Query.Source target) throws SQLException {
		return RowType.of(find(target.schema(), target.name()));
	}

	/**
	 * Return the name of a result column that is no star.
	 */
	String nameOf(Query.Item item);

	/**
	 * Return the kind of the value that is bound to a parameter, numbered from 1.
	 */
	Kind boundKind(int parameter);

	/**
	 * Return whether the rules of PostgreSQL apply where SQLite has others.
	 */
	boolean hasPostgresRules();

	/**
	 * Return whether the engine can convert between local times and instants.
	 */
	default boolean convertsTimes() {
		return false;
	}

	/**
	 * Return whether CREATE TYPE has defined an enum.
	 */
	default boolean hasEnum(String name) throws SQLException {
		return true;
	}

	/**
	 * Return whether to report what PostgreSQL would refuse.
	 */
	boolean checksStatement();

}
