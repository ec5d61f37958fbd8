package io.github.dqlite4j.jdbc.internal.definitions.alter;

import java.sql.SQLException;
import java.util.List;
import java.util.Objects;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.clauses.Defaults;
import io.github.dqlite4j.jdbc.internal.definitions.model.Clause;
import io.github.dqlite4j.jdbc.internal.definitions.model.ColumnDraft;
import io.github.dqlite4j.jdbc.internal.definitions.model.ConstraintNames;
import io.github.dqlite4j.jdbc.internal.definitions.model.ObjectName;
import io.github.dqlite4j.jdbc.internal.definitions.model.TableDraft;
import io.github.dqlite4j.jdbc.internal.definitions.sequences.OwnedSequences;
import io.github.dqlite4j.jdbc.internal.definitions.steps.Refusals;
import io.github.dqlite4j.jdbc.internal.schema.DeclaredId;
import io.github.dqlite4j.jdbc.internal.schema.DeclaredId.Generation;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.StoredIdentity;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.syntax.TypeName;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import org.jspecify.annotations.Nullable;

/**
 * Columns whose values are generated. SQLite only counts for a primary key of one column,
 * so any other column gets a sequence.
 * <p>
 * In a table {@code n} with another key, {@code no serial} becomes
 * {@code no integer NOT NULL DEFAULT (nextval('n_no_seq'))}.
 */
final class Identities {

	private Identities() {
	}

	/**
	 * Return the name of the sequence that PostgreSQL has for a column.
	 */
	static String sequenceName(String table, ColumnDraft column) {
		return ConstraintNames.shortened(table, column.name(), "seq");
	}

	/**
	 * Return the sequence that the default of a column takes its values from, or
	 * {@code null}.
	 */
	private static @Nullable String sequenceOf(ColumnDraft column) {
		Clause clause = column.clause(Kind.DEFAULT);
		Expression value = (clause != null) ? clause.node().expression() : null;
		while (value != null && value.bare() instanceof Expression.Binary calculation) {
			value = calculation.left();
		}
		return (value != null) ? Defaults.sequence(value.bare()) : null;
	}

	/**
	 * Return the name by which ALTER SEQUENCE knows what generates the values of a
	 * column, or {@code null} if nothing does.
	 */
	private static @Nullable String generator(TableAlteration alteration, ColumnDraft column) {
		return column.isIdentity() ? sequenceName(alteration.name(), column) : sequenceOf(column);
	}

	/**
	 * Drop the sequence of a column that no longer uses it, if the table owns it.
	 */
	static void dropSequence(TableAlteration alteration, ColumnDraft column) throws SQLException {
		String sequence = sequenceOf(column);
		if (sequence != null) {
			OwnedSequences.columnDropped(alteration.session(), alteration.name(), sequence);
		}
	}

	/**
	 * Let a column generate its values.
	 * @param clause such as {@code GENERATED ALWAYS AS IDENTITY (START WITH 5)}
	 */
	static void add(TableAlteration alteration, String name, String clause) throws SQLException {
		remove(alteration, name);
		ColumnDraft column = alteration.column(name);
		if (SqlType.declared(column.type()).kind() != SqlType.Kind.INTEGER) {
			throw SqlErrors.syntax(
					"The column " + alteration.name() + "." + name + " can't be an identity, because " + "its type is "
							+ column.type() + ". Change it to a type of whole numbers first",
					SqlState.DATATYPE_MISMATCH);
		}
		TableDraft draft = alteration.draft();
		boolean declarable = DeclaredId.ofType(TypeName.parse(column.type())) != null;
		String definition = (declarable ? draft.typeOf(column) : "BIGINT") + " " + clause;
		alteration.needsNewDefinition();
		column.setNotNull();
		if (draft.primaryKey() == null || ObjectName.areSame(draft.primaryColumns(), List.of(name))) {
			count(draft, column, alteration.translateColumn(column, definition + " PRIMARY KEY"));
		}
		else {
			ColumnDraft translated = alteration.translateColumn(column, definition);
			DeclaredId id = translated.declared();
			column.set(Kind.DEFAULT, translated.clause(Kind.DEFAULT));
			if (id != null) {
				column.declare(id.generation());
			}
			passRows(alteration, column);
		}
	}

	/**
	 * Make a column the counting key of its table, which has no other.
	 * @param translated the column as CREATE TABLE would store it
	 */
	static void count(TableDraft draft, ColumnDraft column, ColumnDraft translated) {
		Clause old = draft.primaryKey();
		Clause key = Clause.of(column.name(), "PRIMARY KEY AUTOINCREMENT");
		if (old != null) {
			key.rename(old.name());
			draft.remove(old);
		}
		else {
			key.makeProvisional();
		}
		column.takeType(translated);
		column.set(Kind.DEFAULT, null);
		column.add(key);
	}

	/**
	 * Let the new sequence of a column, if it has one, start behind the values that the
	 * rows have.
	 */
	static void passRows(TableAlteration alteration, ColumnDraft column) {
		String sequence = sequenceOf(column);
		if (sequence != null) {
			alteration.afterwards((session) -> {
				for (String next : session.texts("SELECT highest + 1 FROM (SELECT max("
						+ Quoting.identifier(column.name()) + ") AS highest FROM " + alteration.table().qualified()
						+ "), dqlite_sequence " + "WHERE name = ? AND highest >= start_value", sequence)) {
					session.execute("ALTER SEQUENCE " + Quoting.name(sequence) + " RESTART WITH " + next);
				}
			});
		}
	}

	/**
	 * Run MySQL's {@code AUTO_INCREMENT = next}, which never goes below the rows.
	 */
	static void raise(TableAlteration alteration, long next) throws SQLException {
		alteration.apply();
		for (ColumnDraft column : alteration.draft().columns()) {
			if (generator(alteration, column) != null) {
				alter(alteration, column.name(),
						" RESTART WITH (SELECT max(coalesce(max(" + Quoting.identifier(column.name()) + "), 0) + 1, "
								+ next + ") FROM " + alteration.table().qualified() + ")");
			}
		}
	}

	/**
	 * Give a column with a {@link DeclaredId} another type of whole numbers. Its own
	 * sequence follows.
	 */
	static void setType(TableAlteration alteration, ColumnDraft column, String type) {
		DeclaredId id = column.declared();
		if (id == null || id.type().equals(type)) {
			return;
		}
		column.declare(new DeclaredId(type, id.generation()));
		alteration.needsNewDefinition();
		String sequence = sequenceOf(column);
		if (sequence != null && id.isGenerated()) {
			alteration
				.afterwards((session) -> session.execute("ALTER SEQUENCE " + Quoting.name(sequence) + " AS " + type));
		}
	}

	/**
	 * Run SET GENERATED ALWAYS, or BY DEFAULT.
	 */
	static void setAlways(TableAlteration alteration, String name, boolean always) throws SQLException {
		ColumnDraft column = alteration.column(name);
		DeclaredId id = DeclaredId.ofType(TypeName.parse(alteration.draft().typeOf(column)));
		if (always || column.declared() != null) {
			if (id == null) {
				throw Refusals.unsupported("GENERATED ALWAYS for the type " + column.type() + " of " + name,
						"change it to smallint, integer or bigint first");
			}
			column.declare(id.with(always ? Generation.ALWAYS : Generation.BY_DEFAULT));
			alteration.needsNewDefinition();
		}
	}

	/**
	 * Change the options of an identity.
	 * @param options those of ALTER SEQUENCE, behind a space; empty for none
	 */
	static void alter(TableAlteration alteration, String name, String options) throws SQLException {
		ColumnDraft column = alteration.column(name);
		String sequence = generator(alteration, column);
		if (sequence == null) {
			throw SqlErrors.state("The column " + alteration.name() + "." + name + " is not an identity",
					SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
		}
		if (!options.isEmpty()) {
			alteration.apply();
			alteration.session().execute("ALTER SEQUENCE " + Quoting.name(sequence) + options);
		}
	}

	/**
	 * Stop generating the values of a column, and drop its own sequence.
	 */
	static void remove(TableAlteration alteration, String name) throws SQLException {
		ColumnDraft column = alteration.column(name);
		String sequence = sequenceOf(column);
		drop(alteration, column);
		if (sequence != null) {
			column.set(Kind.DEFAULT, null);
			alteration.needsNewDefinition();
			alteration.apply();
			OwnedSequences.columnDropped(alteration.session(), alteration.name(), sequence);
		}
	}

	/**
	 * Take the engine's counter from a serial column whose default changes. As in
	 * PostgreSQL, a sequence of its name stays. An identity stays one if it gets a
	 * sequence, as for the options that the counter lacks.
	 */
	static void release(TableAlteration alteration, ColumnDraft column) throws SQLException {
		DeclaredId id = column.declared();
		if (id != null && id.isGenerated() && id.generation() != Generation.SERIAL) {
			alteration.finallyRun((later) -> {
				ColumnDraft changed = later.draft().find(column.name());
				if (changed != null && sequenceOf(changed) != null) {
					changed.declare(id.generation());
					later.needsNewDefinition();
				}
			});
		}
		if (column.isIdentity()) {
			alteration.session()
				.execute("CREATE SEQUENCE IF NOT EXISTS " + Quoting.name(sequenceName(alteration.name(), column))
						+ " START WITH " + alteration.catalog().content(alteration.table()).nextId() + " OWNED BY "
						+ Quoting.name(alteration.name()) + ".rowid");
		}
		drop(alteration, column);
	}

	/**
	 * Let a column no longer be an identity, and take the engine's counter from it.
	 */
	static void drop(TableAlteration alteration, ColumnDraft column) throws SQLException {
		Clause key = column.clause(Kind.PRIMARY_KEY);
		if (key != null && column.isIdentity()) {
			if (column.declared() == null) {
				// an INTEGER key would still get values
				column.setType("BIGINT");
			}
			column.setNotNull();
			key.dropCounter();
			if (key.isProvisional()) {
				alteration.draft().remove(key);
			}
			alteration.needsNewDefinition();
		}
		DeclaredId id = column.declared();
		if (id != null && id.isGenerated()) {
			column.declare(Generation.NONE);
			alteration.needsNewDefinition();
		}
	}

	/**
	 * Replace a provisional key by a sequence that continues its counter.
	 */
	static void moveToSequence(TableAlteration alteration) throws SQLException {
		Clause key = alteration.draft().primaryKey();
		if (key == null || !key.isProvisional()) {
			return;
		}
		String name = key.columns().get(0);
		ColumnDraft column = alteration.column(name);
		long next = Math.max(alteration.catalog().content(alteration.table()).nextId(),
				StoredIdentity.firstId(TableDefinition.parse(alteration.draft().toString())));
		DeclaredId id = column.declared();
		drop(alteration, column);
		if (id != null) {
			column.declare(id);
		}
		add(alteration, column, next);
	}

	private static void add(TableAlteration alteration, ColumnDraft column, long next) throws SQLException {
		String definition = column.type() + " GENERATED BY DEFAULT AS IDENTITY";
		column.set(Kind.DEFAULT, alteration.translateColumn(column, definition).clause(Kind.DEFAULT));
		alteration.session()
			.execute("ALTER SEQUENCE " + Quoting.name(Objects.requireNonNull(sequenceOf(column))) + " RESTART WITH "
					+ next);
	}

}
