package io.github.dqlite4j.jdbc.internal.definitions.constraints;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.model.Clause;
import io.github.dqlite4j.jdbc.internal.definitions.model.ConstraintNames;
import io.github.dqlite4j.jdbc.internal.definitions.model.ForeignKey;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredIndex;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredSchema;
import io.github.dqlite4j.jdbc.internal.definitions.model.TableDraft;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import org.jspecify.annotations.Nullable;

/**
 * When a transaction checks its deferrable foreign keys, as SET CONSTRAINTS has left it.
 *
 * @param all whether ALL were last deferred, or made immediate; {@code null} for neither
 * @param named the same for the keys that were named since
 */
public record KeyTiming(@Nullable Boolean all, Map<List<Object>, Boolean> named) {

	/**
	 * The timing at the beginning of a transaction.
	 */
	public static final KeyTiming AS_DECLARED = new KeyTiming(null, Map.of());

	/**
	 * Return the foreign keys of the tables whose definition has a word.
	 */
	public static List<ForeignKey> keysWith(String word, StoredSchema catalog) throws SQLException {
		return catalog.objects("type = 'table' AND sql LIKE ?", "%" + word + "%")
			.stream()
			.filter(SchemaObject::isPlainTable)
			.flatMap((table) -> new TableDraft(table).references().stream())
			.toList();
	}

	/**
	 * Return whether a key is checked at the commit.
	 */
	public boolean defers(ForeignKey key) {
		return key.isDeferrable()
				&& this.named.getOrDefault(identity(key), Objects.requireNonNullElse(this.all, key.deferred()));
	}

	private static List<Object> identity(ForeignKey key) {
		return List.of(key.child().qualified(), key.columns(), key.parent(), key.clause().name());
	}

	/**
	 * Return the timing after a SET CONSTRAINTS.
	 * @throws SQLException if it names a constraint that is missing or can't be deferred
	 */
	public KeyTiming after(Definition.SetConstraints command, StoredSchema catalog) throws SQLException {
		if (command.names().isEmpty()) {
			return new KeyTiming(command.deferred(), Map.of());
		}
		Map<List<Object>, Boolean> keys = new HashMap<>(this.named);
		List<SchemaObject> tables = catalog.all("table");
		for (String name : command.names()) {
			boolean found = catalog.all("index")
				.stream()
				.anyMatch((index) -> index.name().equalsIgnoreCase(name) && (index.isConstraint()
						|| index.mark().isEmpty() && !StoredIndex.of(index).keyColumns().isEmpty()));
			for (SchemaObject table : tables) {
				Clause clause = table.isPlainTable() ? ConstraintNames.find(new TableDraft(table), name) : null;
				ForeignKey key = (clause != null && clause.is(Constraint.Kind.FOREIGN_KEY))
						? ForeignKey.of(table, clause) : null;
				found |= clause != null;
				if (key != null && key.isDeferrable()) {
					keys.put(identity(key), command.deferred());
				}
				// a stored unique key does not say whether it was declared as deferrable
				else if (clause != null && !clause.isKey() && command.deferred()) {
					throw SqlErrors.syntax(
							"The constraint " + name + " of " + table.name() + " is not deferrable. "
									+ "A foreign key becomes so by ALTER TABLE … ALTER CONSTRAINT … DEFERRABLE",
							SqlState.WRONG_OBJECT_TYPE);
				}
			}
			if (!found) {
				throw SqlErrors.syntax("no such constraint: " + name, SqlState.UNDEFINED_OBJECT);
			}
		}
		return new KeyTiming(this.all, keys);
	}

}
