package io.github.dqlite4j.jdbc.internal.analysis;

import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.syntax.DialectClause;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import org.jspecify.annotations.Nullable;

/**
 * A table, query or function under the name that it has in one FROM.
 *
 * @param name its alias or name; empty for a query without an alias
 * @param row its columns
 * @param source its node, or {@code null} for an implied row such as {@code excluded}
 * @param nullable whether an outer join may fill its columns with NULL
 */
public record FromItem(String name, RowType row, Query.@Nullable Source source, boolean nullable) {

	/**
	 * Return whether it is a function such as {@code unnest}.
	 */
	public boolean isSetReturning() {
		return this.source != null && SetReturningCalls.isRespelled(this.source);
	}

	/**
	 * Return whether it has the numbered rows of a DISTINCT ON with a star.
	 */
	public boolean isDistinctOn() {
		return this.name.equals(DialectClause.DistinctOn.ROWS);
	}

	boolean isLateralQuery() {
		return this.source != null && SetReturningCalls.calls(this.source, SetReturningCalls.LATERAL);
	}

	FromItem asNullable() {
		return new FromItem(this.name, this.row, this.source, true);
	}

	FromItem with(DoubleText digits) {
		return new FromItem(this.name, this.row.map((facts) -> facts.with(digits)), this.source, this.nullable);
	}

	boolean isSame(FromItem other) {
		return this.source == other.source && this.name.equals(other.name);
	}

	List<Binding.Column> columns() {
		List<Binding.Column> columns = new ArrayList<>();
		int visible = isDistinctOn() ? this.row.indexOf(DialectClause.DistinctOn.NUMBER) : this.row.fields().size();
		for (int i = 0; i < visible; i++) {
			columns.add(new Binding.Column(this, i, false));
		}
		return columns;
	}

	Binding.@Nullable Column find(String column) {
		int index = this.row.indexOf(column);
		return (index >= 0) ? new Binding.Column(this, index, false) : null;
	}

}
