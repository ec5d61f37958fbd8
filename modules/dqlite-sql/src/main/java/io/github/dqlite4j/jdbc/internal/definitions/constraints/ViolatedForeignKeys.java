package io.github.dqlite4j.jdbc.internal.definitions.constraints;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.definitions.model.ForeignKey;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredSchema;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import org.jspecify.annotations.Nullable;

/**
 * Finds the foreign key that a write has violated, of which SQLite says nothing.
 * <p>
 * Often the write can reach only one. Otherwise it is tried once more, with all keys
 * deferred and under an {@link OrphanWatch}.
 */
public final class ViolatedForeignKeys {

	private final SchemaSession session;

	private final StoredSchema catalog;

	/**
	 * Create a search in the schema of a connection.
	 */
	public ViolatedForeignKeys(SchemaSession session) {
		this.session = session;
		this.catalog = new StoredSchema(session);
	}

	/**
	 * Describe the violation of a suspected key, if there is any.
	 */
	public @Nullable String describe(List<Suspect> suspects, Trial trial) throws SQLException {
		// in a transaction, a deferred key only fails at the commit
		List<Suspect> all = suspects.stream()
			.filter((suspect) -> !suspect.key().deferred() || this.session.isAlone() || suspect.restricts())
			.sorted(Comparator.comparing((suspect) -> suspect.key().deferred()))
			.toList();
		if (all.size() < 2 || ForeignKeyChecks.of(this.session).deferred()) {
			return describe(all);
		}
		OrphanWatch watch = new OrphanWatch(this.catalog, all);
		List<String> before = new ArrayList<>(List.of(ForeignKeyChecks.DEFER));
		before.addAll(watch.start());
		List<String> found = trial.run(before, watch.query() + " LIMIT 1", ForeignKeyChecks.RESET);
		return describe(found.isEmpty() ? all : List.of(watch.suspect(found.get(0))));
	}

	/**
	 * Describe the violation for which a commit has failed. Its transaction must still be
	 * open.
	 */
	public @Nullable String describeDeferred() throws SQLException {
		ForeignKeyChecks checks = ForeignKeyChecks.of(this.session);
		List<ForeignKey> keys = KeyTiming.keysWith(checks.deferred() ? "REFERENCES" : "DEFERRED", this.catalog)
			.stream()
			.filter((key) -> checks.areSuspended() || key.deferred() || checks.deferred() && key.isDeferrable())
			.toList();
		List<Suspect> violated = new ArrayList<>();
		for (ForeignKey key : keys) {
			if (keys.size() == 1 || new ParentKeys(this.catalog).hasOrphan(key)) {
				violated.add(new Suspect(key, Suspect.Change.ADDS));
			}
		}
		return (violated.size() != 1) ? describe(violated) : violated.get(0).describeDeferred(this.catalog);
	}

	private @Nullable String describe(List<Suspect> found) throws SQLException {
		if (found.size() == 1) {
			return found.get(0).describe(this.catalog);
		}
		List<String> names = new ArrayList<>();
		for (Suspect suspect : found) {
			names.add(suspect.name(this.catalog));
		}
		return ViolatedConstraints.oneOf(names.stream().distinct().toList());
	}

	/**
	 * Runs the write once more, and undoes everything.
	 */
	@FunctionalInterface
	public interface Trial {

		/**
		 * Run statements, the write, a query, and in any case a last statement.
		 * @return the first column of the query; nothing if a step has failed
		 */
		List<String> run(List<String> before, String query, String last) throws SQLException;

	}

}
