package io.github.dqlite4j.jdbc.internal.definitions.alter;

import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLSyntaxErrorException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.definitions.clauses.StoredCalculations;
import io.github.dqlite4j.jdbc.internal.definitions.create.Views;
import io.github.dqlite4j.jdbc.internal.definitions.indexes.OldIndexes;
import io.github.dqlite4j.jdbc.internal.definitions.indexes.SortIndexes;
import io.github.dqlite4j.jdbc.internal.definitions.model.Clause;
import io.github.dqlite4j.jdbc.internal.definitions.model.ColumnDraft;
import io.github.dqlite4j.jdbc.internal.definitions.model.ConstraintNames;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredIndex;
import io.github.dqlite4j.jdbc.internal.definitions.model.TableDraft;
import io.github.dqlite4j.jdbc.internal.definitions.model.TypeConversion;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.StoredExpression;
import io.github.dqlite4j.jdbc.internal.schema.StoredRounding;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.translation.ddl.IndexDefinition;

/**
 * Translates the checks, generated columns, indexes and triggers of a column again when
 * it gets another type, collation or form, or its enum other labels. For a
 * {@code NUMERIC(9,2)}, {@code price * 2} is stored as
 * {@code dqlite_multiply(price, 2, 2, 0)}, which would go on calculating with two digits.
 * <p>
 * It runs when all actions of an ALTER TABLE have changed the draft, because a CHECK may
 * only fit the new types of both its columns.
 */
final class Retranslation {

	private final TableAlteration alteration;

	private final TableDraft stored;

	private final List<TypeChange> changes = new ArrayList<>();

	private final List<ColumnDraft> anew;

	/**
	 * Compare the draft with the stored table.
	 * @param columns those whose types were given anew
	 * @param anew the generated columns whose expressions a conversion asks for
	 */
	Retranslation(TableAlteration alteration, List<ColumnDraft> columns, List<ColumnDraft> anew) throws SQLException {
		this.alteration = alteration;
		this.stored = new TableDraft(alteration.table().object());
		for (ColumnDraft column : columns) {
			ColumnDraft old = this.stored.find(column.name());
			TypeChange change = (old != null) ? new TypeChange(alteration.name(), old, column) : null;
			if (change != null && !change.isNone()) {
				this.changes.add(change);
			}
		}
		this.anew = anew;
	}

	/**
	 * Change the draft and its indexes, and leave the steps for what needs the new table.
	 */
	void run() throws SQLException {
		List<String> known = this.stored.clauses().stream().map(Clause::expression).toList();
		for (Clause clause : this.alteration.draft().clauses()) {
			if (OldDefinitions.isOfApplication(clause) && known.contains(clause.expression())) {
				translate(clause);
			}
		}
		for (SchemaObject index : List.copyOf(this.alteration.indexes())) {
			if (!SortIndexes.isSortIndex(index)) {
				translate(index);
			}
		}
		new TriggerRetranslation(this.alteration, this.changes).plan();
		if (this.changes.stream().anyMatch((change) -> change.former().isWide() || change.next().isWide())) {
			this.alteration.afterwards(Views::translateWritable);
		}
	}

	private void translate(Clause clause) throws SQLException {
		Expression expression = Objects.requireNonNull(clause.node().expression());
		if (clause.is(Kind.GENERATED) && this.anew.stream().anyMatch((column) -> column.clauses().contains(clause))) {
			clause.redefine(translated(clause, OldDefinitions.written(this.stored, clause)));
			return;
		}
		List<TypeChange> reasons = this.changes.stream()
			.filter((change) -> expression.uses(change.name()) || generates(clause, change))
			.toList();
		if (reasons.isEmpty()) {
			return;
		}
		String name = describe(clause);
		String written = clause.stored().original();
		if (written == null && reasons.stream().anyMatch((change) -> change.isOfType() || generates(clause, change))) {
			written = OldDefinitions.written(this.stored, clause);
			for (TypeChange change : reasons) {
				requireKnownRounding(name, clause, written, change);
			}
		}
		String relabeled = Objects.requireNonNullElse(written, clause.expression());
		for (TypeChange change : reasons) {
			relabeled = change.relabeled(name, relabeled, this.alteration.draft());
		}
		if (written != null) {
			for (TypeChange change : reasons) {
				relabeled = change.withCasts(relabeled);
			}
			redefine(name, clause, relabeled, reasons);
		}
		else if (!relabeled.equals(clause.expression())) {
			clause.setExpression(relabeled);
		}
	}

	/**
	 * What an earlier release has accepted may break today's rules. It stays as it is if
	 * the values that it sees are stored as before.
	 */
	private void redefine(String name, Clause clause, String written, List<TypeChange> reasons) throws SQLException {
		try {
			clause.redefine(translated(clause, written));
		}
		catch (SQLSyntaxErrorException | SQLDataException | SQLFeatureNotSupportedException ex) {
			if (clause.stored().original() != null || reasons.stream().anyMatch(TypeChange::isOfValues)) {
				throw reasons.getFirst().refusal(name, ex);
			}
		}
	}

	private static boolean generates(Clause clause, TypeChange change) {
		return clause.is(Kind.GENERATED) && change.after().clauses().contains(clause);
	}

	/**
	 * An early release has stored {@code round(a / 3, 2)} and {@code a / 3} alike for a
	 * column with two digits.
	 */
	private static void requireKnownRounding(String name, Clause clause, String written, TypeChange change)
			throws SQLException {
		int scale = change.former().scale();
		boolean unknown = generates(clause, change) && !StoredRounding.isMarked(clause.expression())
				&& !StoredCalculations.withoutRounding(written, scale).equals(written);
		if (change.former().kind() == SqlType.Kind.DECIMAL && scale != change.next().scale() && unknown) {
			throw change.refusal(name, "which may or may not have been written to round to " + scale + " digits");
		}
	}

	private Clause translated(Clause clause, String written) throws SQLException {
		if (clause.is(Kind.CHECK)) {
			return new Clause(this.alteration.translate(TableDefinition.Item.read("CHECK (" + written + ")"))
				.constraints()
				.getFirst());
		}
		ColumnDraft generated = this.alteration.draft().column(clause.columns().getFirst());
		String storage = clause.node().has(Constraint.Option.Kind.STORED) ? " STORED" : "";
		return Objects
			.requireNonNull(
					this.alteration
						.translateColumn(generated,
								TypeConversion.plainType(generated) + " GENERATED ALWAYS AS (" + written + ")"
										+ storage)
						.clause(Kind.GENERATED));
	}

	/**
	 * An index is created again from its stored text, once the table has its new types.
	 * Its translation takes the originals from there.
	 */
	private void translate(SchemaObject index) throws SQLException {
		Statement.Index tree = StoredIndex.of(index).tree();
		List<TypeChange> reasons = this.changes.stream()
			.filter((change) -> Stream.concat(tree.terms().stream(), Stream.ofNullable(tree.where()))
				.anyMatch((part) -> !(part instanceof Expression.Name) && part.uses(change.name())))
			.toList();
		String written = reasons.isEmpty() ? null : StoredExpression.occursIn(index.sql()) ? index.sql()
				: reasons.stream().anyMatch(TypeChange::isOfType) ? OldIndexes.written(index.sql()) : null;
		String sql = Objects.requireNonNullElse(written, index.sql());
		for (TypeChange change : StoredExpression.occursIn(sql) ? List.<TypeChange>of() : reasons) {
			sql = change.relabeled("index " + index.name(), sql, this.alteration.draft());
		}
		SchemaObject next = index.withSql(sql);
		if (written != null || reasons.stream().anyMatch(TypeChange::isOfWidth)) {
			// what an earlier release has translated keeps its rules, and so does an
			// index
			// that changes no answer during an upgrade
			boolean plain = written == null || !tree.unique() && !this.alteration.session().allHaveForms();
			String text = StoredCalculations.withoutDecimalTexts(sql);
			this.alteration.indexes().remove(index);
			this.alteration.afterwards((steps) -> steps
				.executeWithoutRules(plain ? IndexDefinition.PLAIN + text.substring("CREATE ".length()) : text));
		}
		else if (!next.equals(index)) {
			this.alteration.indexes().remove(index);
			this.alteration.afterwards((steps) -> steps.executeStored(List.of(next.create())));
		}
	}

	private String describe(Clause clause) throws SQLException {
		return clause.is(Kind.CHECK) ? "constraint " + ConstraintNames.of(this.alteration.draft()).get(clause)
				: "generated column " + clause.columns().getFirst();
	}

}
