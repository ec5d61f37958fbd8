package io.github.dqlite4j.jdbc.internal.analysis;

import java.sql.SQLException;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.jdbc.internal.functions.SqliteTimeFunctions;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import org.jspecify.annotations.Nullable;

/**
 * Decides which {@code generate_series} of a statement have instants although their start
 * is none, as {@code generate_series(date '2025-01-01', …)} has in PostgreSQL.
 * <p>
 * They keep local times if the statement or one of its views calls a function such as
 * {@code strftime}, which would read midnight in Berlin as the day before. Such a
 * statement is not PostgreSQL's.
 */
public final class ZonedSeries {

	private final Analysis analysis;

	private final Map<Query, Expression> starts = new IdentityHashMap<>(2);

	private @Nullable Statement statement;

	private @Nullable Namespace outer;

	private @Nullable Boolean staysLocal;

	ZonedSeries(Analysis analysis) {
		this.analysis = analysis;
	}

	void enter(Statement whole, Namespace names) {
		this.statement = whole;
		this.outer = names;
	}

	/**
	 * Return the columns of the first part of a query, with a zone if it is such a
	 * series.
	 */
	RowType firstRow(Query query, RowType row) throws SQLException {
		SeriesBounds series = SeriesBounds.of(query);
		if (series == null || !this.analysis.environment().convertsTimes() || !series.gainsZone(this.analysis)
				|| staysLocal()) {
			return row;
		}
		this.starts.put(query, series.start());
		return new RowType(List.of(new RowType.Field("", Facts.of(SqlType.of(Kind.INSTANT)).with(Facts.Trait.SERIES))),
				true, null);
	}

	/**
	 * The calls that read a series are analyzed after it, so a second analysis looks
	 * ahead.
	 */
	private boolean staysLocal() throws SQLException {
		if (this.staysLocal == null && this.statement != null && this.outer != null) {
			Analysis ahead = new Analysis(this.analysis.environment());
			ahead.series().staysLocal = true;
			ahead.setChecked(false);
			ahead.add(this.statement, this.outer);
			this.staysLocal = ahead.expressions()
				.stream()
				.anyMatch((part) -> part instanceof Expression.Call call
						&& SqliteTimeFunctions.readsInUtc(call.name(), call.arguments().size()));
		}
		return Boolean.TRUE.equals(this.staysLocal);
	}

	/**
	 * Return the start that must become an instant, or {@code null} for any other query.
	 */
	public @Nullable Expression start(Query query) {
		return this.starts.get(query);
	}

	/**
	 * Return whether the statement has no such series.
	 */
	public boolean isEmpty() {
		return this.starts.isEmpty();
	}

}
