package io.github.dqlite4j.jdbc.internal.translation.model;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

import io.github.dqlite4j.jdbc.internal.analysis.Analysis;
import io.github.dqlite4j.jdbc.internal.analysis.Environment;
import io.github.dqlite4j.jdbc.internal.schema.Slot;
import io.github.dqlite4j.jdbc.internal.schema.StoredType;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Limits;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.translation.backend.Backend;
import io.github.dqlite4j.jdbc.internal.translation.backend.Slots;
import io.github.dqlite4j.jdbc.internal.translation.backend.Target;
import org.jspecify.annotations.Nullable;

/**
 * What the rules share while one statement is translated: its schema and analysis, what
 * it is translated for, and the records of what they have used. It calls no rule.
 */
public final class Context {

	/**
	 * The engine refuses a tree of expressions that is higher than 1000.
	 */
	private static final int MAX_DEPTH = 1100;

	private final Catalog catalog;

	private final Target target;

	private final Arguments arguments;

	private final Slots slots;

	private final Backend backend;

	private final SequenceUses sequences;

	private final Environment environment;

	private final Analysis analysis;

	private final Origins origins;

	private final TimeRules timeRules;

	private final Findings findings = new Findings();

	private final NamedLocks locks = new NamedLocks();

	private final RangeChecks ranges = new RangeChecks();

	private final KnownIndexes indexes = new KnownIndexes();

	private final List<String> sources = new ArrayList<>();

	private final List<Query> testedForRows = new ArrayList<>();

	private boolean exact;

	private int depth;

	private int addedColumns;

	/**
	 * Create the context of a statement, or of a part of a definition.
	 * @param environment makes what the analysis asks about this context
	 */
	public Context(Catalog catalog, Target target, Arguments arguments, Function<Context, Environment> environment) {
		this.catalog = catalog;
		this.target = target;
		this.arguments = arguments;
		this.slots = new Slots(arguments.count(), target);
		this.backend = Backend.of(target, this.slots);
		this.sequences = new SequenceUses(arguments.count());
		this.timeRules = new TimeRules(arguments.count(), this::analysis);
		this.environment = environment.apply(this);
		this.analysis = new Analysis(this.environment);
		this.origins = new Origins(this.analysis);
	}

	public Catalog catalog() {
		return this.catalog;
	}

	public Target target() {
		return this.target;
	}

	public Arguments arguments() {
		return this.arguments;
	}

	public Slots slots() {
		return this.slots;
	}

	public Backend backend() {
		return this.backend;
	}

	public SequenceUses sequences() {
		return this.sequences;
	}

	public Analysis analysis() {
		return this.analysis;
	}

	public Origins origins() {
		return this.origins;
	}

	public TimeRules timeRules() {
		return this.timeRules;
	}

	public Findings findings() {
		return this.findings;
	}

	public NamedLocks locks() {
		return this.locks;
	}

	/**
	 * Return whether a lock becomes a call that names its row or key. A trigger fires on
	 * connections of all kinds. The calls do nothing on those with the whole lock.
	 */
	public boolean namesLocks() {
		return this.target.rowLocks() || this.target.isTrigger() && !this.locks.isInView();
	}

	public RangeChecks ranges() {
		return this.ranges;
	}

	public KnownIndexes indexes() {
		return this.indexes;
	}

	public boolean isStored() {
		return this.target.isStored();
	}

	/**
	 * Return whether this is a query or write for a node that has only the functions of
	 * SQLite. It has the back end of a definition, but its SQL need not keep its bytes.
	 */
	public boolean isForOtherEngine() {
		return this.target.use() == Target.Use.OTHER_ENGINE;
	}

	/**
	 * Apply a rule with PostgreSQL's meaning, also in a definition. This is for what only
	 * another database parses, or what SQLite would calculate in another way.
	 */
	public Value byPostgresRules(Rule rule) throws SQLException {
		boolean before = this.exact;
		this.exact = true;
		try {
			return rule.apply();
		}
		finally {
			this.exact = before;
		}
	}

	/**
	 * Return whether PostgreSQL's rules apply here. In a table, an index, a default or
	 * the stored query of a view, they only do {@link #byPostgresRules on request}.
	 */
	public boolean hasPostgresRules() {
		return this.target.hasPostgresRules() || this.exact;
	}

	public boolean isQueryOrWrite() {
		return !isDefinition();
	}

	public boolean isTrigger() {
		return this.target.isTrigger();
	}

	public boolean failsClosed() {
		return this.target.failsClosed();
	}

	/**
	 * Return whether the node can refuse invalid values, and should.
	 */
	public boolean checksOnNode() {
		return hasPostgresRules() && this.backend.checksValues();
	}

	public @Nullable Table table(@Nullable String schema, String name) throws SQLException {
		Table table = this.environment.find(schema, name);
		if (table != null && !isStored()) {
			this.indexes.add(table);
		}
		return table;
	}

	/**
	 * Return the names of the tables, views and queries of WITH that were read so far.
	 */
	public List<String> sources() {
		return this.sources;
	}

	public @Nullable EarlierCtes earlierParts() {
		return this.catalog.earlierParts();
	}

	public List<String> labels(String type) throws SQLException {
		return this.catalog.labels(type);
	}

	/**
	 * Return whether texts that name no collation have the alphabetical order.
	 */
	public boolean sortsAlphabetically() throws SQLException {
		return this.catalog.sortsAlphabetically();
	}

	/**
	 * Return a name for an added column that no other has in this statement.
	 */
	public String newColumnName() {
		return "dqlite_key" + ++this.addedColumns;
	}

	public boolean isDefinition() {
		return this.target.isDefinition();
	}

	public boolean isInSchema() {
		return this.target.isInSchema();
	}

	/**
	 * Return the SQL for a value that is derived from a parameter or literal.
	 */
	public String derive(Value value, Slot.Conversion conversion) throws SQLException {
		Value.Known known = Objects.requireNonNull(value.known());
		if (known.parameter() > 0) {
			return this.slots.add(new Slot(known.parameter(), conversion, null));
		}
		Object literal = known.literal();
		if (literal == null) {
			return value.sql();
		}
		// a literal may be converted to an instant
		if (literal instanceof String text && !text.isEmpty() && text.charAt(0) <= '9') {
			this.slots.zone();
		}
		Object derived = conversion.apply(literal);
		return (derived == literal || literal instanceof String && literal.equals(derived)) ? value.sql()
				: SqlLiterals.of(derived);
	}

	public void descend(int levels) throws SQLException {
		this.depth += levels;
		Limits.requireDepth(this.depth, MAX_DEPTH);
	}

	public void ascend(int levels) {
		this.depth -= levels;
	}

	/**
	 * Return the type of a column with its collation, which a copy of its rows lacks.
	 */
	public StoredType storedType(Table.Column column) throws SQLException {
		Table table = StoredRows.has(column) ? null : table(null, column.table());
		StoredType type = (table != null) ? table.storedTypes().get(column.name()) : null;
		return (type != null) ? type : StoredType.of(column.declaredType());
	}

	/**
	 * Note the query of an EXISTS.
	 */
	public void testForRows(Query query) {
		this.testedForRows.add(query);
	}

	public boolean needsColumnsOf(Query query) {
		return query.comparesRows() || this.testedForRows.stream().noneMatch((tested) -> tested == query);
	}

	/**
	 * A translation that is put off until the context has changed its mode.
	 */
	@FunctionalInterface
	public interface Rule {

		Value apply() throws SQLException;

	}

}
