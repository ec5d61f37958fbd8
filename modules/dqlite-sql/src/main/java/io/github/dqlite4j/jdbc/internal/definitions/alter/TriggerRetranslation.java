package io.github.dqlite4j.jdbc.internal.definitions.alter;

import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLSyntaxErrorException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.definitions.changes.ColumnChange;
import io.github.dqlite4j.jdbc.internal.definitions.clauses.StoredCalculations;
import io.github.dqlite4j.jdbc.internal.definitions.model.ObjectName;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.StoredExpression;
import io.github.dqlite4j.jdbc.internal.schema.StoredRounding;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.schema.TimeTrigger;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * The part of a {@link Retranslation} for triggers, which may be those of any table.
 * <p>
 * A trigger that has its originals is translated from its stored text. For one without,
 * {@link StoredCalculations} guesses the written text, and the guess is only used if the
 * old types translate it to what is stored. Otherwise the change is refused.
 */
final class TriggerRetranslation {

	private static final List<String> ROUNDS = List.of("round((", "round(round(");

	private static final List<String> CUTS_TIME = List.of("date(", ", 1, 10)");

	private static final Pattern MESSAGE = Pattern.compile("'(!\\w{5}) (?:[^']++|'')*+'");

	private final TableAlteration alteration;

	private final SchemaSession session;

	private final List<TypeChange> changes;

	/** The texts to translate, by the names of their triggers. */
	private final Map<String, String> written = new LinkedHashMap<>();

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
			List<String> words = SqlTokens.all(trigger.sql()).stream().map(SqlToken::name).toList();
			if (trigger.isOfVersions() || trigger.sql().contains(TimeTrigger.MARK)
					|| !ObjectName.isAmong(this.alteration.name(), words)) {
				continue;
			}
			for (TypeChange change : this.changes) {
				if (ObjectName.isAmong(change.name(), words) || ObjectName.isAmong("INTO", words)) {
					String text = StoredExpression.occursIn(trigger.sql()) ? trigger.sql() : guess(trigger, change);
					if (text != null) {
						this.written.putIfAbsent(trigger.name(), text);
					}
				}
			}
		}
		if (!this.written.isEmpty() || this.changes.stream().anyMatch(TypeChange::isOfLabels)) {
			this.alteration.afterwards((steps) -> replace());
		}
	}

	/**
	 * Return the text that a trigger was translated from, or {@code null} if it can stay.
	 */
	private @Nullable String guess(SchemaObject trigger, TypeChange change) throws SQLException {
		SqlType old = change.former();
		SqlType type = change.next();
		boolean decimals = (old.kind() == SqlType.Kind.DECIMAL || type.kind() == SqlType.Kind.DECIMAL)
				&& (old.kind() != type.kind() || old.scale() != type.scale());
		boolean isDate = old.kind() == SqlType.Kind.DATE;
		boolean days = old.kind().isTemporal() && type.kind().isTemporal()
				&& isDate != (type.kind() == SqlType.Kind.DATE);
		if (!decimals && !days && !change.isOfWidth()) {
			return null;
		}
		String stored = trigger.sql();
		String plain = StoredCalculations.plainDecimals(StoredCalculations.plainTimes(StoredRounding.unmarked(stored)));
		if (!isDate || !StoredCalculations.hasAny(plain, CUTS_TIME)) {
			// a cast to an integer rounds too
			for (String guess : new LinkedHashSet<>(List.of(StoredCalculations.withoutRounding(plain, old.scale()),
					plain, StoredCalculations.withoutRounding(plain, 0)))) {
				if (yields(guess, stored)) {
					return guess;
				}
			}
		}
		if (StoredCalculations.hasAny(stored, isDate ? CUTS_TIME : ROUNDS)) {
			throw change.refusal("trigger " + trigger.name(), "which is stored for the old type");
		}
		boolean wide = (change.isOfWidth() || old.isWide())
				&& (ColumnChange.mentions(stored, change.name()) || ColumnChange.mentions(stored, "INSERT"));
		// as it is stored, it would compare texts with numbers
		return wide ? StoredCalculations.withoutDecimalTexts(stored) : null;
	}

	private boolean yields(String guess, String stored) throws SQLException {
		try {
			return comparable(this.session.translate(guess)).equals(comparable(stored));
		}
		catch (SQLSyntaxErrorException | SQLDataException | SQLFeatureNotSupportedException ex) {
			return false;
		}
	}

	/**
	 * The message of a stored failure still has the old name of a renamed table or
	 * column.
	 */
	private static String comparable(String sql) {
		return Table.signature(MESSAGE.matcher(StoredCalculations.plainTimes(sql)).replaceAll("'$1'"));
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
				for (TypeChange change : this.changes) {
					requireSameRounding(trigger, sql, change);
				}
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
			return StoredRounding.following(trigger.sql(), this.session.translate(text));
		}
		String sql = trigger.sql();
		for (TypeChange change : ColumnChange.mentions(sql, this.alteration.name()) ? this.changes
				: List.<TypeChange>of()) {
			sql = change.relabeled("trigger " + trigger.name(), sql, this.alteration.draft());
		}
		return sql;
	}

	/**
	 * For a column with two digits, {@code round(a * b, 2)} and {@code a * b} are stored
	 * alike, but for their {@link StoredRounding}. Earlier releases have not written
	 * that.
	 */
	private static void requireSameRounding(SchemaObject trigger, String after, TypeChange change) throws SQLException {
		int scale = change.former().scale();
		String before = trigger.sql();
		if (!StoredExpression.occursIn(before) && roundsTo(scale, before) && !roundsTo(scale, after)
				&& !StoredRounding.isByColumns(before)) {
			throw change.refusal("trigger " + trigger.name(),
					"which may or may not have been written to round to " + scale + " digits");
		}
	}

	private static boolean roundsTo(int scale, String stored) {
		String plain = StoredCalculations.plainDecimals(stored);
		return !StoredCalculations.withoutRounding(plain, scale).equals(plain);
	}

}
