package io.github.dqlite4j.jdbc.internal.definitions.create;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.definitions.clauses.Edits;
import io.github.dqlite4j.jdbc.internal.definitions.indexes.IndexTerm;
import io.github.dqlite4j.jdbc.internal.definitions.model.ConstraintNames;
import io.github.dqlite4j.jdbc.internal.definitions.model.ForeignKey;
import io.github.dqlite4j.jdbc.internal.definitions.steps.Refusals;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.syntax.Term;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.values.Difference;

/**
 * Translates the constraints in one item of a table, or one of MySQL's indexes among its
 * columns.
 * <p>
 * {@code UNIQUE KEY uq (a)} becomes {@code CONSTRAINT "uq" UNIQUE (a)}.
 */
final class DialectConstraint {

	private final TableDefinition.Item item;

	private final TableContext table;

	private final Edits edits;

	DialectConstraint(TableDefinition.Item item, TableContext table) {
		this.item = item;
		this.table = table;
		this.edits = new Edits(item.place());
	}

	String translate() throws SQLException {
		for (Constraint constraint : this.item.constraints()) {
			if (constraint.kind() == Constraint.Kind.EXCLUDE) {
				throw Refusals.unsupported("EXCLUDE",
						"write a trigger function for BEFORE INSERT OR UPDATE that takes a lock and then looks for conflicting rows: "
								+ "PERFORM pg_advisory_xact_lock(hashtext('stay ' || NEW.room)); IF EXISTS (SELECT 1 FROM stay s WHERE "
								+ "s.room = NEW.room AND s.id <> NEW.id AND …) THEN RAISE EXCEPTION …; END IF. See docs/definitions.md");
			}
			if (constraint.detail() instanceof Constraint.Key key && becomesIndex(constraint, key)) {
				addIndex(constraint, key, this.table);
				this.edits.remove(constraint.place());
			}
			else {
				translate(constraint);
				options(constraint, this.edits, constraint.kind() == Constraint.Kind.FOREIGN_KEY);
				addFullMatch(constraint);
			}
		}
		return this.edits.text();
	}

	private void translate(Constraint constraint) throws SQLException {
		boolean nameless = constraint.label() != null && constraint.name() == null;
		if (constraint.detail() instanceof Constraint.Reference reference) {
			if (nameless || !reference.index().isEmpty()) {
				this.edits.replace(upTo(constraint, reference.headEnd()),
						label(constraint, reference.index()) + "FOREIGN KEY");
			}
			else {
				label(constraint, this.edits);
			}
			reference(reference, this.edits);
		}
		else if (constraint.detail() instanceof Constraint.Key key && !key.terms().isEmpty()) {
			translateKey(constraint, key, nameless);
		}
		else {
			label(constraint, this.edits);
		}
	}

	private void addFullMatch(Constraint key) {
		if (key.detail() instanceof Constraint.Reference reference && reference.matchesFully()
				&& key.columns().size() > 1 && !key.has(Constraint.Option.Kind.FULL_MATCH)) {
			this.edits.replace(key.place().behind(), "CONSTRAINT " + Quoting.name(Constraint.Reference.FULL_MATCH)
					+ " CHECK (" + ForeignKey.fullMatch(key.columns()) + ")");
		}
	}

	private static Place upTo(Constraint constraint, int end) {
		return constraint.place().part(constraint.place().start(), end);
	}

	/**
	 * Return CONSTRAINT with the name of a constraint or else another one; empty if both
	 * are missing.
	 */
	private static String label(Constraint constraint, String other) {
		String name = Objects.requireNonNullElse(constraint.name(), other);
		return name.isEmpty() ? "" : "CONSTRAINT " + Quoting.name(name) + " ";
	}

	/**
	 * Let the label of a constraint have only what SQLite reads.
	 */
	static void label(Constraint constraint, Edits edits) {
		Constraint.Label label = constraint.label();
		if (label == null) {
			return;
		}
		if (constraint.name() == null) {
			edits.remove(label.place());
		}
		else if (label.conditional() || label.name().isQualified()) {
			edits.replace(label.place(), label(constraint, "").strip());
		}
		else {
			edits.quote(label.name());
		}
	}

	/**
	 * Translate the names in a foreign key. Its parent can't have a schema.
	 */
	static void reference(Constraint.Reference reference, Edits edits) {
		reference.columns().forEach(edits::quote);
		if (reference.parent().isQualified()) {
			edits.replace(reference.parent().place(), Quoting.name(reference.parent().text()));
		}
		else {
			edits.quote(reference.parent());
		}
		reference.parentColumns().forEach(edits::quote);
	}

	/**
	 * Return whether a key is stored as an index, which is created after its table. That
	 * of a deferrable one can have a mark.
	 */
	static boolean becomesIndex(Constraint constraint, Constraint.Key key) {
		return !constraint.columns().isEmpty() && (constraint.kind() == Constraint.Kind.INDEX
				|| constraint.kind() == Constraint.Kind.UNIQUE && (key.nullsEqual() || isDeferrable(constraint)
						|| !key.terms().stream().allMatch(Term::isWholeColumn)));
	}

	private static boolean isDeferrable(Constraint constraint) {
		return constraint.has(Constraint.Option.Kind.DEFERRABLE) || constraint.has(Constraint.Option.Kind.DEFERRED)
				|| constraint.has(Constraint.Option.Kind.INITIALLY_DEFERRED);
	}

	static void addIndex(Constraint constraint, Constraint.Key key, TableContext table) {
		boolean unique = constraint.kind() == Constraint.Kind.UNIQUE;
		String mark = !unique ? "" : isDeferrable(constraint) ? SchemaObject.DEFERRABLE : SchemaObject.CONSTRAINT;
		String terms = key.terms().isEmpty() ? Quoting.identifier(constraint.columns().get(0))
				: key.terms().stream().map((term) -> term.place().text()).collect(Collectors.joining(", "));
		table.after()
			.add("CREATE " + (unique ? "UNIQUE " : key.search() ? "FULLTEXT " : "") + "INDEX "
					+ Quoting.name(indexName(constraint, key, table.name())) + mark + " ON "
					+ Quoting.name(table.name()) + " (" + terms + ")"
					+ (key.nullsEqual() ? " NULLS NOT DISTINCT" : ""));
	}

	private static String indexName(Constraint constraint, Constraint.Key key, String table) {
		if (constraint.name() == null && (key.nullsEqual() || isDeferrable(constraint))) {
			return ConstraintNames.shortened(table, String.join("_", constraint.columns()), "key");
		}
		String name = Objects.requireNonNullElseGet(constraint.name(),
				() -> key.name().isEmpty() ? new IndexTerm(key.terms().get(0)).label() : key.name());
		return (constraint.kind() == Constraint.Kind.UNIQUE && constraint.label() != null) ? name : table + "." + name;
	}

	private void translateKey(Constraint constraint, Constraint.Key key, boolean nameless) throws SQLException {
		if (key.terms().stream().anyMatch((term) -> !term.prefix().isEmpty())) {
			throw Refusals.unsupported("A primary key of a prefix", "remove the length behind the column");
		}
		List<String> terms = new ArrayList<>();
		for (Term term : key.terms()) {
			terms.add(new IndexTerm(term).stored(false));
		}
		if (key.foreign() || nameless
				|| !terms.equals(key.terms().stream().map((term) -> term.place().text()).toList())) {
			this.edits.replace(upTo(constraint, constraint.main().end()),
					label(constraint, key.name())
							+ ((constraint.kind() == Constraint.Kind.PRIMARY_KEY) ? "PRIMARY KEY" : "UNIQUE") + " ("
							+ String.join(", ", terms) + ")");
		}
		else {
			label(constraint, this.edits);
		}
	}

	/**
	 * Remove the options of a constraint that SQLite lacks.
	 * @param refers whether they belong to a foreign key, which alone can be deferred
	 */
	static void options(Constraint constraint, Edits edits, boolean refers) throws SQLException {
		for (Constraint.Option option : constraint.options()) {
			Constraint.Option.Kind kind = option.kind();
			if (kind == Constraint.Option.Kind.NOT_ENFORCED) {
				throw Refusals.unsupported("NOT ENFORCED", "every constraint is enforced: remove the constraint");
			}
			if (refers && (kind == Constraint.Option.Kind.INITIALLY_DEFERRED
					|| kind == Constraint.Option.Kind.INITIALLY_IMMEDIATE)) {
				edits.replace(option.place(), "DEFERRABLE " + option.place().text());
			}
			else if (kind.isTiming() ? !refers
					: kind == Constraint.Option.Kind.WITHOUT_EFFECT || kind == Constraint.Option.Kind.NOT_VALID) {
				edits.remove(option.place());
			}
			if (!refers && (kind == Constraint.Option.Kind.DEFERRABLE || kind == Constraint.Option.Kind.DEFERRED
					|| kind == Constraint.Option.Kind.INITIALLY_DEFERRED)) {
				Difference.DEFERRED_KEY.appliesTo(option.place().text());
			}
		}
	}

}
