package io.github.dqlite4j.jdbc.internal.replay;

import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.github.dqlite4j.client.internal.EventTable;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.internal.catalog.WriteEffectQueries;
import io.github.dqlite4j.jdbc.internal.syntax.WriteTarget;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.jdbc.sql.StatementKind;

/**
 * Finds out whether a transaction can step aside, and which tables it has changed. It
 * only reads, so the transaction goes on if it can't.
 */
public final class Survey {

	private static final Pattern ROWID = Pattern.compile("\\b(rowid|_rowid_|oid)\\b", Pattern.CASE_INSENSITIVE);

	private static final Pattern REPLACE = Pattern.compile("\\bREPLACE\\b(?!\\s*\\()", Pattern.CASE_INSENSITIVE);

	private static final Pattern ENGINE_TABLE = Pattern.compile("\\bsqlite_(sequence|stat\\d)\\b",
			Pattern.CASE_INSENSITIVE);

	/**
	 * The tables of dqlite-versions for the images of changed rows. Whether a row needs
	 * one depends on the last commit of the data, so their triggers are left to decide.
	 */
	private static final Pattern ROW_IMAGES = Pattern.compile("vc_d_\\d+");

	private static final Pattern VERSION_TABLE = Pattern.compile("\\bvc_(d_\\d+|commit|point|staged)\\b");

	/**
	 * The counter that dqlite-versions gives a plain key before a branch generates one.
	 * It does not change what a write does with given keys.
	 */
	public static final String BRANCH_COUNTER = "' /* for branches */ AUTOINCREMENT'";

	private final Savepoints savepoints;

	private final List<Step> steps;

	private final Map<Table.Name, Table> tables = new LinkedHashMap<>();

	private final Set<Table.Name> replaced = new HashSet<>();

	private final boolean versions;

	private final boolean isolated;

	private List<List<String>> definitions = List.of();

	public Survey(Recording recording, Exchanges exchanges)
			throws IOException, EngineException, NotRepeatableException {
		if (exchanges.column("PRAGMA recursive_triggers").contains("1")) {
			throw new NotRepeatableException("its connection has recursive triggers");
		}
		this.savepoints = new Savepoints(recording.steps());
		this.steps = this.savepoints.steps();
		this.versions = this.steps.stream().anyMatch(Survey::writesVersions);
		if (this.versions && this.steps.stream().anyMatch((step) -> step.action() != null)) {
			// the actions would make commits with other hashes than those it builds on
			throw new NotRepeatableException("it has both @VersionCommit and a commit of a version by other means");
		}
		this.isolated = recording.isIsolated() || this.versions;
		explain(exchanges);
		readTables(exchanges);
	}

	private void explain(Exchanges exchanges) throws IOException, EngineException, NotRepeatableException {
		Map<List<String>, Table.Name> roots = Footprint.roots(exchanges);
		Map<String, Footprint> explained = new HashMap<>();
		boolean written = false;
		for (Step step : this.steps) {
			SqlStatement statement = step.statement();
			if (step.changesRows() || step.onlyReads() && !statement.words().contains("EXPLAIN")) {
				Footprint footprint = explained.get(statement.sql());
				step.footprint((footprint != null) ? footprint : Footprint.of(step, roots, exchanges));
				explained.put(statement.sql(), step.footprint());
			}
			requireRepeatable(step, written);
			written |= step.changesRows();
		}
	}

	private static void requireRepeatable(Step step, boolean followsWrite) throws NotRepeatableException {
		SqlStatement statement = step.statement();
		if (statement.kind() == StatementKind.OTHER
				|| statement.kind() == StatementKind.DEFINITION && !createsEmptyObject(statement)) {
			throw new NotRepeatableException(step, "changes the schema in a way that depends on the data");
		}
		if (step.changesRows() && mentions(step, ENGINE_TABLE)) {
			throw new NotRepeatableException(step, "uses a table of the engine, as restarting the ids of a table does");
		}
		requireOwnCounters(step, followsWrite);
		WriteTarget target = step.footprint().writesVirtualTable() ? WriteTarget.of(statement) : null;
		if (step.footprint().writesVirtualTable() && (target == null || !target.singleRow())) {
			throw new NotRepeatableException(step, "changes rows of a virtual table");
		}
	}

	/**
	 * Refuse a write that uses {@code changes()} or the like of an earlier transaction.
	 */
	public static void requireOwnCounters(Step step, boolean followsWrite) throws NotRepeatableException {
		SqlStatement statement = step.statement();
		if (step.changesRows() && statement.has(SqlStatement.Trait.ASKS_CONNECTION)
				&& (!followsWrite || statement.sql().toLowerCase(Locale.ROOT).contains("total_changes"))) {
			throw new NotRepeatableException(step, "depends on writes before the transaction");
		}
	}

	public static boolean writesVersions(Step step) {
		return step.changesRows() && mentions(step, VERSION_TABLE);
	}

	private static boolean createsEmptyObject(SqlStatement statement) {
		SqlTokens tokens = new SqlTokens(statement.sql());
		if (!tokens.skip("CREATE")) {
			return false;
		}
		if (!tokens.skip("TEMP")) {
			tokens.skip("TEMPORARY");
		}
		if (!tokens.skip("TABLE")) {
			return true;
		}
		tokens.skipTo(Set.of("AS"));
		return tokens.isAtEnd();
	}

	private void readTables(Exchanges exchanges) throws IOException, EngineException, NotRepeatableException {
		List<Table.Name> names = this.steps.stream()
			.flatMap((step) -> step.footprint().written().stream())
			.distinct()
			.filter((name) -> this.versions || !ROW_IMAGES.matcher(name.name()).matches())
			.toList();
		this.definitions = definitions(names, exchanges);
		String schema = this.definitions.stream()
			.filter((row) -> !row.get(0).startsWith("vc_"))
			.map((row) -> row.get(1))
			.collect(Collectors.joining("\n"));
		boolean schemaUsesRowid = ROWID.matcher(schema.replaceAll("(?i)WITHOUT\\s+ROWID", "")).find();
		for (Table.Name name : names) {
			// an event must come after those of inner transactions, which commit first
			boolean keepsRowid = !name.name().equals(EventTable.NAME) && (schemaUsesRowid || isRowidSeen(name));
			Table table = Table.read(name, keepsRowid, exchanges);
			this.tables.put(name, table);
			if (REPLACE.matcher(schema).find() || this.steps.stream()
				.anyMatch((step) -> step.footprint().written().contains(name) && mentions(step, REPLACE))) {
				if (table.indexes().stream().anyMatch((index) -> index.unique() && index.columns().contains(""))) {
					throw new NotRepeatableException(
							"it may replace rows of " + name.name() + ", which has a unique index on an expression");
				}
				this.replaced.add(name);
			}
		}
	}

	private boolean isRowidSeen(Table.Name name) {
		for (Step step : this.steps) {
			boolean writes = step.footprint().written().contains(name);
			if (step.statement().has(SqlStatement.Trait.ASKS_CONNECTION) || writes && step.isKeyRead()
					|| (writes || step.footprint().read().contains(name)) && mentions(step, ROWID)) {
				return true;
			}
		}
		return false;
	}

	private static boolean mentions(Step step, Pattern words) {
		return words.matcher(step.statement().sql()).find();
	}

	/**
	 * Return the parts of the schema that determine what a write to the tables does.
	 */
	private static List<List<String>> definitions(Collection<Table.Name> names, Exchanges exchanges)
			throws IOException, EngineException, NotRepeatableException {
		return exchanges
			.rows(WriteEffectQueries.definitionsAround(names.stream().map(Table.Name::name).toList(), BRANCH_COUNTER));
	}

	public void requireSameSchema(Exchanges exchanges) throws IOException, EngineException, NotRepeatableException {
		if (!definitions(this.tables.keySet(), exchanges).equals(this.definitions)) {
			throw new NotRepeatableException("the definition of a table that it has written to was changed");
		}
	}

	public List<Step> steps() {
		return this.steps;
	}

	/**
	 * Return the steps whose effect is not known yet, from the first one that uses the
	 * clock or chance. Only their values can differ in a rehearsal.
	 */
	public List<Step> uncertain() {
		return this.steps.stream()
			.filter((step) -> step.changesRows() && step.effect() == null)
			.dropWhile((step) -> !step.footprint().varies())
			.toList();
	}

	public Savepoints savepoints() {
		return this.savepoints;
	}

	public Collection<Table> tables() {
		return this.tables.values();
	}

	public Table table(Table.Name name) {
		return Objects.requireNonNull(this.tables.get(name));
	}

	public boolean replaces(Table table) {
		return this.replaced.contains(table.id());
	}

	/**
	 * Return whether the transaction must be as if it had run after all that came
	 * between, with nothing that it has read being different.
	 */
	public boolean isIsolated() {
		return this.isolated;
	}

	/**
	 * Return whether the application may know a key that a step has generated.
	 */
	public boolean isKeySeen(int index, Table.Name table) {
		Step step = this.steps.get(index);
		boolean told = step.isKeyRead() || step.rows() != null;
		Effect effect = step.effect();
		if (told && effect != null && table.equals(effect.target())) {
			return true;
		}
		return this.steps.subList(index + 1, this.steps.size())
			.stream()
			.anyMatch((later) -> later.statement().has(SqlStatement.Trait.ASKS_CONNECTION) || later.rows() != null
					&& (later.footprint().read().contains(table) || later.footprint().written().contains(table)));
	}

}
