package io.github.dqlite4j.jdbc.internal.translation.rewrites;

import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.analysis.Binding;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;

/**
 * Gives the condition of a keyset a bound for its first column, at which the scan of an
 * index can begin.
 * <p>
 * {@code made > ? OR made = ? AND id > ?} becomes
 * {@code made >= ? AND (made > ? OR made = ? AND id > ?)}.
 * <p>
 * Each branch of the OR must compare the same indexed column with the same value, by
 * {@code =} or in one direction. That two parameters have the same value is a
 * {@link Premise}. The bound then has the very operands of the first branch, and so its
 * collation and its rules for old spellings, which {@code least(?, ?)} would not have.
 */
final class KeysetBounds {

	private final Draft draft;

	private final Edits edits;

	KeysetBounds(Draft draft, Edits edits) {
		this.draft = draft;
		this.edits = edits;
	}

	void apply() throws SQLException {
		for (Expression filter : this.draft.filters()) {
			for (Expression test : filter.connectedBy("AND")) {
				List<Expression> branches = test.connectedBy("OR");
				Expression.Binary first = (branches.size() > 1) ? leadingRange(branches) : null;
				if (first != null) {
					this.edits.replace(test.place(), this.edits.text(first.left()) + " " + first.operator().charAt(0)
							+ "= " + this.edits.text(first.right()) + " AND (" + this.edits.text(test.bare()) + ")");
				}
			}
		}
	}

	/**
	 * Return the branch such as {@code made > ?} at whose value all others begin, or
	 * {@code null}.
	 */
	private Expression.@Nullable Binary leadingRange(List<Expression> branches) {
		for (Expression branch : List.of(branches.getFirst(), branches.getLast())) {
			if (branch.bare() instanceof Expression.Binary range && Set.of("<", ">").contains(range.operator())
					&& canBound(range)
					&& branches.stream()
						.allMatch((other) -> other == branch
								|| other.connectedBy("AND").stream().anyMatch((test) -> isInside(test, range)))) {
				return range;
			}
		}
		return null;
	}

	/**
	 * Only where the value has the type of the column does {@code >=} find all that
	 * {@code =} does. For a text, that may also look for other spellings of a UUID, a
	 * boolean or a time.
	 */
	private boolean canBound(Expression.Binary range) {
		if (!(this.draft.column(range.left()) instanceof Binding.Column bound)
				|| !(bound.facts().column() instanceof Table.Column column) || column.use() == Table.Use.NONE
				|| !StoredColumn.isPlain(column) || bound.facts().collation() != null) {
			return false;
		}
		Kind kind = column.type().kind();
		Kind value = this.draft.analysis().of(range.right()).type().kind();
		return kind.isNumber() && value.isNumber() || kind.isTemporal() && value.isTemporal()
				|| kind == Kind.TEXT && value == Kind.TEXT;
	}

	private boolean isInside(Expression test, Expression.Binary range) {
		return test.bare() instanceof Expression.Binary other
				&& Set.of("=", range.operator(), range.operator() + "=").contains(other.operator())
				&& Objects.equals(this.draft.column(other.left()), this.draft.column(range.left()))
				&& isSameValue(range.right().bare(), other.right().bare());
	}

	private boolean isSameValue(Expression one, Expression other) {
		if (one instanceof Expression.Parameter first && other instanceof Expression.Parameter second) {
			return first.number() == second.number() || this.draft.premises()
				.compare(first, new Premise.OtherParameter(second.number())) == Premise.Answer.SAME;
		}
		if (one.castType() instanceof String type) {
			return type.equals(other.castType()) && isSameValue(Expression.operands(one).getFirst().bare(),
					Expression.operands(other).getFirst().bare());
		}
		return one instanceof Expression.Literal && one.place().text().equals(other.place().text());
	}

}
