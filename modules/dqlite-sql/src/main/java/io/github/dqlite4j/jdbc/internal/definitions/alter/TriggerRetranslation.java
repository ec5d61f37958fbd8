package io.github.dqlite4j.jdbc.internal.definitions.alter;

import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLSyntaxErrorException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.definitions.changes.ColumnChange;
import io.github.dqlite4j.jdbc.internal.definitions.clauses.StoredCalculations;
import io.github.dqlite4j.jdbc.internal.definitions.model.ObjectName;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.StoredExpression;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.schema.TimeTrigger;

/**
 * The part of a {@link Retranslation} for triggers, which may be those of any table.
 * <p>
 * A trigger is translated from its originals. One of an earlier release has none. It
 * keeps its rules where it can, and the change is refused where that release has written
 * the old type into it.
 */
final class TriggerRetranslation {

	private static final List<String> ROUNDS = List.of("round((", "round(round(");

	private static final List<String> CUTS_TIME = List.of("date(", ", 1, 10)");

	private final TableAlteration alteration;

	private final SchemaSession session;

	private final List<TypeChange> changes;

	/** The texts to translate, by the names of their triggers. */
	private final Map<String, String> written = new HashMap<>();

	TriggerRetranslation(TableAlteration alteration, List<TypeChange> changes) {
		this.alteration = alteration;
		this.session = alteration.session();
		this.changes = changes;
	}

	/**
	 * Find the texts while the table has its old types, and leave the rest for
	 * afterwards.
	 */
	void plan() throws SQLException {
		for (SchemaObject trigger : this.alteration.catalog().all("trigger")) {
			for (TypeChange change : this.changes) {
				String text = uses(trigger, change) ? written(trigger, change) : null;
				if (text != null) {
					this.written.putIfAbsent(trigger.name(), text);
				}
			}
		}
		if (!this.written.isEmpty() || this.changes.stream().anyMatch(TypeChange::isOfLabels)) {
			this.alteration.afterwards((steps) -> replace());
		}
	}

	/**
	 * An INSERT need not name the columns that it fills.
	 */
	private boolean uses(SchemaObject trigger, TypeChange change) {
		return !trigger.isOfVersions() && ColumnChange.mentions(trigger.sql(), this.alteration.name())
				&& (ColumnChange.mentions(trigger.sql(), change.name())
						|| ColumnChange.mentions(trigger.sql(), "INTO"));
	}

	/**
	 * Return the text to translate, or {@code null} if the trigger can stay.
	 */
	private @Nullable String written(SchemaObject trigger, TypeChange change) throws SQLException {
		String stored = trigger.sql();
		if (stored.contains(TimeTrigger.MARK)) {
			return this.session.allHaveForms() ? stored : null;
		}
		if (StoredExpression.occursIn(stored) || change.isOfType() && needsNoTranslation(stored)) {
			return stored;
		}
		SqlType old = change.former();
		SqlType type = change.next();
		boolean isDate = old.kind() == SqlType.Kind.DATE;
		boolean decimals = (old.kind() == SqlType.Kind.DECIMAL || type.kind() == SqlType.Kind.DECIMAL)
				&& (old.kind() != type.kind() || old.scale() != type.scale());
		boolean days = old.kind().isTemporal() && type.kind().isTemporal()
				&& isDate != (type.kind() == SqlType.Kind.DATE);
		boolean form = old.form() != type.form();
		if (!decimals && !days && !form && !change.isOfWidth()) {
			return null;
		}
		if (StoredCalculations.hasAny(stored, isDate ? CUTS_TIME : ROUNDS)) {
			throw change.refusal("trigger " + trigger.name(), "which an earlier release has stored for the old type");
		}
		// as it is stored, it would miss the form, or compare texts with numbers
		return (form || change.isOfWidth() || old.isWide()) ? StoredCalculations.withoutDecimalTexts(stored) : null;
	}

	/**
	 * Such a trigger is its own original, whichever release has stored it.
	 */
	private boolean needsNoTranslation(String stored) throws SQLException {
		try {
			return Table.signature(this.session.translate(stored)).equals(Table.signature(stored));
		}
		catch (SQLSyntaxErrorException | SQLDataException | SQLFeatureNotSupportedException ex) {
			return false;
		}
	}

	/**
	 * The triggers of a table fire by their age, so those behind a changed one are
	 * created again too.
	 */
	private void replace() throws SQLException {
		List<String> tables = new ArrayList<>();
		for (SchemaObject trigger : this.alteration.catalog().all("trigger")) {
			String sql = translated(trigger);
			if (!Table.signature(sql).equals(Table.signature(trigger.sql()))) {
				tables.add(trigger.table());
			}
			if (ObjectName.isAmong(trigger.table(), tables) && !trigger.isOfVersions()) {
				this.session.executeStored(List.of(trigger.drop(), trigger.withSql(sql).create()));
			}
		}
	}

	private String translated(SchemaObject trigger) throws SQLException {
		String text = this.written.get(trigger.name());
		if (text != null) {
			return this.session.translate(text);
		}
		String sql = trigger.sql();
		for (TypeChange change : ColumnChange.mentions(sql, this.alteration.name()) ? this.changes
				: List.<TypeChange>of()) {
			sql = change.relabeled("trigger " + trigger.name(), sql, this.alteration.draft());
		}
		return sql;
	}

}
