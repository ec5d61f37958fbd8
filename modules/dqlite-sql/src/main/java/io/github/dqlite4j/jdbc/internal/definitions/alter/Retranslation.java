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
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.changes.ColumnChange;
import io.github.dqlite4j.jdbc.internal.definitions.clauses.StoredCalculations;
import io.github.dqlite4j.jdbc.internal.definitions.create.Views;
import io.github.dqlite4j.jdbc.internal.definitions.indexes.SortIndexes;
import io.github.dqlite4j.jdbc.internal.definitions.model.Clause;
import io.github.dqlite4j.jdbc.internal.definitions.model.ColumnDraft;
import io.github.dqlite4j.jdbc.internal.definitions.model.ConstraintNames;
import io.github.dqlite4j.jdbc.internal.definitions.model.ObjectName;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredIndex;
import io.github.dqlite4j.jdbc.internal.definitions.model.TypeConversion;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.schema.SortKeys;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.StoredRounding;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.schema.TimeTrigger;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * Translates checks, generated columns and triggers again when a column gets another
 * scale or more labels, or changes between date and timestamp. For example,
 * {@code price * 2} is stored as {@code round((price) * (2), 2)}, which would go on
 * rounding to two digits.
 * <p>
 * The written text is not stored. {@link StoredCalculations} guesses it, and the guess is
 * only used if the old types translate it to what is stored. Otherwise the change is
 * refused.
 */
final class Retranslation {

	private static final List<String> ROUNDS = List.of("round((", "round(round(");

	private static final List<String> CUTS_TIME = List.of("date(", ", 1, 10)");

	private static final Pattern MESSAGE = Pattern.compile("'(!\\w{5}) (?:[^']++|'')*+'");

	private final TableAlteration alteration;

	private final SchemaSession session;

	private final ColumnDraft column;

	private final SqlType old;

	private final List<String> oldLabels;

	private final List<String> labels;

	private final Map<Clause, String> clauses = new LinkedHashMap<>();

	private final Map<String, String> triggers = new LinkedHashMap<>();

	/** Whether the column becomes a wide decimal, or is no longer one. */
	private boolean changesWidth;

	private Retranslation(TableAlteration alteration, ColumnDraft column, ColumnDraft next) {
		this.alteration = alteration;
		this.session = alteration.session();
		this.column = column;
		this.old = SqlType.declared(column.type());
		this.oldLabels = column.labels();
		this.labels = next.labels();
	}

	/**
	 * Find the written texts, while the column still has its old type.
	 */
	static Retranslation before(TableAlteration alteration, ColumnDraft column, ColumnDraft next) throws SQLException {
		Retranslation result = new Retranslation(alteration, column, next);
		SqlType old = result.old;
		SqlType type = SqlType.declared(next.type());
		boolean decimals = (old.kind() == SqlType.Kind.DECIMAL || type.kind() == SqlType.Kind.DECIMAL)
				&& (old.kind() != type.kind() || old.scale() != type.scale());
		boolean days = old.kind().isTemporal() && type.kind().isTemporal()
				&& (old.kind() == SqlType.Kind.DATE) != (type.kind() == SqlType.Kind.DATE);
		result.changesWidth = old.isWide() != type.isWide();
		if (result.changesWidth) {
			result.replaceIndexes();
		}
		if (decimals || days || result.changesWidth) {
			result.findClauses();
			result.findTriggers();
		}
		return result;
	}

	/**
	 * Create the indexes again that calculate with the column, once it has its new type.
	 */
	private void replaceIndexes() throws SQLException {
		for (SchemaObject index : List.copyOf(this.alteration.indexes())) {
			Statement.Index tree = StoredIndex.of(index).tree();
			if (!SortIndexes.isSortIndex(index) && Stream.concat(tree.terms().stream(), Stream.ofNullable(tree.where()))
				.anyMatch((part) -> !(part instanceof Expression.Name) && part.uses(this.column.name()))) {
				this.alteration.indexes().remove(index);
				this.alteration.afterwards(
						(steps) -> steps.executeWithoutRules(StoredCalculations.withoutDecimalTexts(index.sql())));
			}
		}
	}

	private void findClauses() throws SQLException {
		for (Clause clause : this.alteration.draft().clauses()) {
			Expression value = clause.is(Constraint.Kind.GENERATED) ? clause.node().expression() : null;
			boolean own = value != null && this.column.clauses().contains(clause);
			if (own || value != null && value.uses(this.column.name())
					|| clause.checks(this.column.name()) && !clause.isOfEnum()) {
				String written = written(describe(clause), clause.expression(), own, (sql) -> translate(clause, sql));
				if (written != null) {
					this.clauses.put(clause, written);
				}
			}
		}
	}

	private void findTriggers() throws SQLException {
		for (SchemaObject trigger : this.alteration.catalog().all("trigger")) {
			List<String> words = SqlTokens.all(trigger.sql()).stream().map(SqlToken::name).toList();
			if (trigger.isOfVersions() || trigger.sql().contains(TimeTrigger.MARK)
					|| !ObjectName.isAmong(this.alteration.name(), words)
					|| !ObjectName.isAmong(this.column.name(), words) && !ObjectName.isAmong("INTO", words)) {
				continue;
			}
			String written = written("trigger " + trigger.name(), trigger.sql(), true, this.session::translate);
			if (written != null) {
				this.triggers.put(trigger.name(), written);
			}
		}
	}

	/**
	 * Return the text that a definition was translated from, or {@code null}.
	 * @param stores whether it may round a value only to store it in the column
	 */
	private @Nullable String written(String name, String stored, boolean stores, Rule rule) throws SQLException {
		String plain = StoredCalculations.plainDecimals(StoredCalculations.plainTimes(StoredRounding.unmarked(stored)));
		boolean isDate = this.old.kind() == SqlType.Kind.DATE;
		if (!isDate || !StoredCalculations.hasAny(plain, CUTS_TIME)) {
			// a cast to an integer rounds too
			List<String> guesses = List.of(stores ? StoredCalculations.withoutRounding(plain, this.old.scale()) : plain,
					plain, StoredCalculations.withoutRounding(plain, 0));
			for (String guess : new LinkedHashSet<>(guesses)) {
				if (yields(rule, guess, stored)) {
					return guess;
				}
			}
		}

		boolean wide = (this.changesWidth || this.old.isWide()) && (!stored.startsWith("CREATE TRIGGER")
				|| ColumnChange.mentions(stored, this.column.name()) || ColumnChange.mentions(stored, "INSERT"));
		if (!stores && !wide || StoredCalculations.hasAny(stored, isDate ? CUTS_TIME : ROUNDS)) {
			throw refusal(name, "which is stored for the old type");
		}
		// as it is stored, it would compare texts with numbers
		return wide ? StoredCalculations.withoutDecimalTexts(stored) : null;
	}

	private static boolean yields(Rule rule, String guess, String stored) throws SQLException {
		try {
			return comparable(rule.translate(guess)).equals(comparable(stored));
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
	 * Translate the texts, now that the draft has the new type.
	 */
	void run() throws SQLException {
		for (Map.Entry<Clause, String> each : this.clauses.entrySet()) {
			Clause clause = each.getKey();
			String sql = StoredRounding.following(clause.expression(), translate(clause, each.getValue()));
			if (this.column.clauses().contains(clause)) {
				requireSameRounding(describe(clause), clause.expression(), sql);
			}
			clause.setExpression(sql);
		}
		if (relabels()) {
			relabel();
		}
		if (!this.triggers.isEmpty() || relabels()) {
			this.alteration.afterwards((steps) -> replaceTriggers());
		}
		if (this.changesWidth || this.old.isWide()) {
			this.alteration.afterwards(Views::translateWritable);
		}
	}

	private boolean relabels() {
		return !this.oldLabels.isEmpty() && !this.labels.isEmpty() && !this.labels.equals(this.oldLabels);
	}

	/**
	 * Give the comparisons in stored SQL the new labels of the enum. Those of another
	 * enum with the same labels look alike.
	 */
	private String relabeled(String name, String stored) throws SQLException {
		if (!relabels() || !ColumnChange.mentions(stored, this.column.name())) {
			return stored;
		}
		String sql = SortKeys.relabeled(stored, this.oldLabels, this.labels);
		for (ColumnDraft other : sql.equals(stored) ? List.<ColumnDraft>of() : this.alteration.draft().columns()) {
			if (other.labels().equals(this.oldLabels) && !other.type().equals(this.column.type())
					&& ColumnChange.mentions(stored, other.name())) {
				throw refusal(name, "which also uses " + other.name() + " of an enum with the same labels");
			}
		}
		return sql;
	}

	private void relabel() throws SQLException {
		for (Clause clause : this.alteration.draft().clauses()) {
			if (clause.is(Constraint.Kind.CHECK) || clause.is(Constraint.Kind.GENERATED)) {
				String sql = relabeled(describe(clause), clause.expression());
				if (!sql.equals(clause.expression())) {
					clause.setExpression(sql);
				}
			}
		}
		for (SchemaObject index : List.copyOf(this.alteration.indexes())) {
			String sql = SortIndexes.isSortIndex(index) ? index.sql() : relabeled("index " + index.name(), index.sql());
			if (!sql.equals(index.sql())) {
				this.alteration.indexes().remove(index);
				this.alteration.afterwards((steps) -> steps.executeStored(List.of(index.withSql(sql).create())));
			}
		}
	}

	/**
	 * The triggers of a table fire by their age, so those behind a changed one are
	 * created again too.
	 */
	private void replaceTriggers() throws SQLException {
		List<String> tables = new ArrayList<>();
		for (SchemaObject trigger : this.alteration.catalog().all("trigger")) {
			String written = this.triggers.get(trigger.name());
			String sql = (written != null) ? StoredRounding.following(trigger.sql(), this.session.translate(written))
					: ColumnChange.mentions(trigger.sql(), this.alteration.name())
							? relabeled("trigger " + trigger.name(), trigger.sql()) : trigger.sql();
			if (!Table.signature(sql).equals(Table.signature(trigger.sql()))) {
				requireSameRounding("trigger " + trigger.name(), trigger.sql(), sql);
				tables.add(trigger.table());
			}
			if (ObjectName.isAmong(trigger.table(), tables) && !trigger.isOfVersions()) {
				this.session.executeStored(List.of(trigger.drop(),
						new SchemaObject(trigger.schema(), trigger.type(), trigger.name(), trigger.table(), sql)
							.create()));
			}
		}
	}

	/**
	 * For a column with two digits, {@code round(a * b, 2)} and {@code a * b} are stored
	 * alike, but for their {@link StoredRounding}. Earlier releases have not written
	 * that.
	 */
	private void requireSameRounding(String name, String before, String after) throws SQLException {
		if (roundsToOldScale(before) && !roundsToOldScale(after) && !StoredRounding.isByColumns(before)) {
			throw refusal(name, "which may or may not have been written to round to " + this.old.scale() + " digits");
		}
	}

	private boolean roundsToOldScale(String stored) {
		String plain = StoredCalculations.plainDecimals(stored);
		return !StoredCalculations.withoutRounding(plain, this.old.scale()).equals(plain);
	}

	private String translate(Clause clause, String sql) throws SQLException {
		if (clause.is(Constraint.Kind.CHECK)) {
			return new Clause(this.alteration.retranslate("CHECK (" + sql + ")", null).constraints().get(0))
				.expression();
		}
		ColumnDraft generated = this.alteration.draft().column(clause.columns().get(0));
		String definition = Quoting.name(generated.name()) + " " + TypeConversion.plainType(generated)
				+ " GENERATED ALWAYS AS (" + sql + ")";
		ColumnDraft translated = new ColumnDraft(
				Objects.requireNonNull(this.alteration.retranslate(definition, generated).column()));
		return Objects.requireNonNull(translated.clause(Constraint.Kind.GENERATED)).expression();
	}

	private String describe(Clause clause) throws SQLException {
		return clause.is(Constraint.Kind.CHECK)
				? "constraint " + ConstraintNames.of(this.alteration.draft()).get(clause)
				: "generated column " + clause.columns().get(0);
	}

	private SQLException refusal(String name, String reason) {
		return SqlErrors.state(
				"The type of " + this.alteration.name() + "." + this.column.name() + " can't be changed beside the "
						+ name + ", " + reason + ". Drop that first, and define it again afterwards",
				SqlState.NOT_SUPPORTED);
	}

	@FunctionalInterface
	private interface Rule {

		String translate(String sql) throws SQLException;

	}

}
