package io.github.dqlite4j.jdbc.internal.translation;

import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.analysis.Analysis;
import io.github.dqlite4j.jdbc.internal.analysis.Environment;
import io.github.dqlite4j.jdbc.internal.schema.OtherSpellings;
import io.github.dqlite4j.jdbc.internal.schema.Slot;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.StoredType;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.schema.TimeValue;
import io.github.dqlite4j.jdbc.internal.syntax.Doubt;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Limits;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.queries.StoredRows;
import io.github.dqlite4j.jdbc.internal.translation.stored.CreateTableAs;
import io.github.dqlite4j.jdbc.internal.translation.text.TextOrder;
import io.github.dqlite4j.jdbc.internal.translation.time.TimeLiterals;
import io.github.dqlite4j.jdbc.internal.translation.writes.EarlierCtes;
import io.github.dqlite4j.jdbc.internal.translation.writes.KeyLookups;
import io.github.dqlite4j.jdbc.internal.translation.writes.SequenceCalls;
import io.github.dqlite4j.jdbc.internal.values.Difference;
import io.github.dqlite4j.jdbc.internal.values.LikePatterns;
import io.github.dqlite4j.jdbc.internal.values.Zones;
import org.jspecify.annotations.Nullable;

/**
 * What the rules may use while one statement is translated, and a record of what they
 * have used.
 */
public final class Context {

	/**
	 * The engine refuses a tree of expressions that is higher than 1000.
	 */
	private static final int MAX_DEPTH = 1100;

	private static final int LONGEST_INDEXED = 1000;

	private final Translator translator;

	private final Kind[] kinds;

	private final @Nullable Kind[] usedKinds;

	private final List<Slot> slots = new ArrayList<>();

	private final @Nullable Object[] arguments;

	private final List<OtherSpellings.Assumption> assumptions = new ArrayList<>();

	private final Set<String> indexedExpressions = new HashSet<>();

	private final List<Expression.Cast> indexedCasts = new ArrayList<>();

	private final List<String> sources = new ArrayList<>();

	private @Nullable ZoneId usedZone;

	private @Nullable String zoneSlot;

	private @Nullable String offsetSlot;

	private final SequenceCalls sequences;

	private final TextOrder textOrder = new TextOrder(this);

	private final Environment environment;

	private final Analysis analysis;

	private final Origins origins;

	private @Nullable Doubt firstDoubt;

	private boolean exact;

	private boolean asWritten;

	private boolean foreign;

	private boolean arrays;

	private boolean lateral;

	private @Nullable String original;

	private int wideDecimals;

	private int randomValues;

	private int depth;

	private int addedColumns;

	private @Nullable CreateTableAs copy;

	private @Nullable KeyLookups keyLookups;

	private final List<Query> testedForRows = new ArrayList<>();

	/**
	 * Create the context of a definition.
	 */
	public Context(Translator translator) {
		this(translator, new Kind[0], new Object[0]);
	}

	Context(Translator translator, Kind[] kinds, @Nullable Object[] arguments) {
		this.arguments = arguments;
		this.translator = translator;
		this.kinds = kinds;
		this.environment = new StatementEnvironment(this, translator.catalog(), kinds);
		this.analysis = new Analysis(this.environment);
		this.origins = new Origins(this.analysis);
		this.sequences = new SequenceCalls(this, kinds.length);
		this.usedKinds = new Kind[kinds.length];
		for (int number = 1; number <= kinds.length; number++) {
			this.slots.add(new Slot(number, null, null));
		}
	}

	public Analysis analysis() {
		return this.analysis;
	}

	public Origins origins() {
		return this.origins;
	}

	public Target target() {
		return this.translator.target();
	}

	/**
	 * Note that the SQL is stored as it is written, so that the rules only look for
	 * doubts.
	 */
	public void leaveAsWritten() {
		this.asWritten = true;
	}

	/**
	 * Note a difference that a rule would mend, if its result were used.
	 */
	public void doubtIfLeftAsWritten(String problem, String remedy) {
		if (this.asWritten) {
			doubt(problem, new Place("", 0, 0), remedy);
		}
	}

	public boolean isStored() {
		return target().storedClock() != null;
	}

	public SemanticDifferences semanticDifferences() {
		return new SemanticDifferences(this);
	}

	public TextOrder textOrder() {
		return this.textOrder;
	}

	public SequenceCalls sequences() {
		return this.sequences;
	}

	/**
	 * Apply a rule as if the connection were strict. No older program depends on what
	 * only another database parses.
	 */
	public Value strictly(Rule rule) throws SQLException {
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
	 * Note a part that is left to the rules of SQLite, although PostgreSQL's may differ.
	 */
	public void doubt(String problem, Place place, String remedy) {
		if (this.firstDoubt == null) {
			this.firstDoubt = new Doubt(problem, place, remedy);
		}
	}

	public @Nullable Doubt firstDoubt() {
		return this.firstDoubt;
	}

	/**
	 * Note an expression that SQLite lacks. No older program reads the results of such a
	 * statement.
	 */
	public Value foreign(Value value) {
		this.foreign = true;
		return value;
	}

	/**
	 * Note a use of a wide decimal, which must not be left as it is written.
	 */
	public void noteWideDecimal() {
		this.wideDecimals++;
	}

	public int wideDecimals() {
		return this.wideDecimals;
	}

	/**
	 * Note a LATERAL query, whose columns have no type that the engine could tell.
	 */
	public void noteLateral() {
		this.lateral = true;
	}

	boolean hasLateral() {
		return this.lateral;
	}

	/**
	 * Note the statement as the application wrote it, before any name was quoted.
	 */
	void original(String sql) {
		this.original = sql;
	}

	public @Nullable String original() {
		return this.original;
	}

	public void noteArray() {
		this.arrays = true;
	}

	public boolean hasArrays() {
		return this.arrays;
	}

	public boolean isForeign() {
		return this.foreign;
	}

	/**
	 * Note a value that differs each time the engine calculates it.
	 */
	public Value random(Value value) {
		this.randomValues++;
		return value;
	}

	public int randomValues() {
		return this.randomValues;
	}

	public boolean isStrict() {
		return target().isStrict() || this.exact;
	}

	/**
	 * Return whether this is a query or write of a strict connection, or of a trigger
	 * that one creates.
	 */
	public boolean isStrictStatement() {
		return target().isStrict() && !isDefinition() || isStrictTrigger();
	}

	/**
	 * Return whether the node has the functions whose names begin with {@code dqlite_}.
	 */
	public boolean hasFunctions() {
		return target().hasFunctions();
	}

	/**
	 * Return whether the node can refuse invalid values, and should.
	 */
	public boolean checksOnNode() {
		return isStrict() && hasFunctions();
	}

	public @Nullable Table table(@Nullable String schema, String name) throws SQLException {
		Table table = this.environment.find(schema, name);
		if (table != null && !isStored()) {
			if (this.indexedExpressions.addAll(table.indexedExpressions())) {
				table.indexes()
					.stream()
					.flatMap((index) -> index.terms().stream())
					.map(Expression::bare)
					.filter(Expression.Cast.class::isInstance)
					.map(Expression.Cast.class::cast)
					.forEach(this.indexedCasts::add);
			}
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
		return this.translator.catalog().earlierParts();
	}

	public List<String> labels(String type) throws SQLException {
		return this.translator.catalog().labels(type);
	}

	public boolean mayBeIndexed(Expression expression) {
		return !this.indexedExpressions.isEmpty()
				&& expression.place().end() - expression.place().start() < LONGEST_INDEXED;
	}

	public boolean isIndexed(Expression expression) {
		return mayBeIndexed(expression) && isIndexed(expression.place().text());
	}

	public List<Expression.Cast> indexedCasts() {
		return this.indexedCasts;
	}

	public boolean isIndexed(String sql) {
		return this.indexedExpressions.contains(Table.signature(sql));
	}

	/**
	 * Return a name for an added column that no other has in this statement.
	 */
	public String newColumnName() {
		return "dqlite_key" + ++this.addedColumns;
	}

	public boolean isDefinition() {
		return target().isDefinition();
	}

	/**
	 * Return whether a literal or parameter is a text in another spelling than a column
	 * of a kind stores.
	 */
	public boolean isOtherSpelling(Value.Known known, Kind kind) {
		if (isDefinition() || known.parameter() > this.arguments.length) {
			return false;
		}
		if (known.parameter() == 0) {
			return OtherSpellings.isOther(known.literal(), kind)
					|| kind.isTemporal() && known.literal() instanceof String text
							&& !text.equals(TimeLiterals.standard(SqlLiterals.text(text)).text());
		}
		boolean other = OtherSpellings.isOther(this.arguments[known.parameter() - 1], kind);
		this.assumptions.add(new OtherSpellings.Assumption(known.parameter(), kind, 0, other));
		return other;
	}

	/**
	 * Return whether a parameter that begins a pattern gives it a prefix.
	 */
	public boolean hasPrefix(int parameter) {
		boolean lacks = parameter <= this.arguments.length && LikePatterns.lacksPrefix(this.arguments[parameter - 1]);
		this.assumptions.add(new OtherSpellings.Assumption(parameter, null, 0, lacks));
		return !lacks;
	}

	/**
	 * Return whether a literal or parameter does not fill a {@code CHAR(n)}.
	 */
	public boolean leavesBlanks(Value.Known known, int width) {
		if (known.parameter() == 0 || known.parameter() > this.arguments.length) {
			return OtherSpellings.leavesBlanks(known.literal(), width);
		}
		boolean leaves = OtherSpellings.leavesBlanks(this.arguments[known.parameter() - 1], width);
		this.assumptions.add(new OtherSpellings.Assumption(known.parameter(), Kind.TEXT, width, leaves));
		return leaves;
	}

	List<OtherSpellings.Assumption> assumptions() {
		return this.assumptions.stream().distinct().toList();
	}

	Kind kindOf(int parameter) {
		this.usedKinds[parameter - 1] = this.kinds[parameter - 1];
		return this.kinds[parameter - 1];
	}

	/**
	 * Return the SQL for a value that is derived from a parameter or literal.
	 */
	public String derive(Value value, Slot.Conversion conversion) throws SQLException {
		Value.Known known = Objects.requireNonNull(value.known());
		if (known.parameter() > 0) {
			return add(new Slot(known.parameter(), conversion, null));
		}
		Object literal = known.literal();
		if (literal == null) {
			return value.sql();
		}
		// a literal may be converted to an instant
		if (literal instanceof String text && !text.isEmpty() && text.charAt(0) <= '9') {
			zone();
		}
		Object derived = conversion.apply(literal);
		return (derived == literal || literal instanceof String && literal.equals(derived)) ? value.sql()
				: SqlLiterals.of(derived);
	}

	public String add(Slot slot) {
		this.slots.add(slot);
		return "?" + this.slots.size();
	}

	public ZoneId zone() {
		ZoneId zone = (this.usedZone != null) ? this.usedZone : ZoneId.systemDefault();
		this.usedZone = zone;
		return zone;
	}

	public boolean isInUtc() {
		return TimeValue.isUtc(zone());
	}

	/**
	 * Return the SQL for the rules of the JVM's zone.
	 */
	public String zoneRules() {
		byte[] rules = Zones.table(zone());
		this.zoneSlot = (this.zoneSlot != null) ? this.zoneSlot : add(new Slot(0, (none) -> rules, null));
		return this.zoneSlot;
	}

	/**
	 * Return the SQL for the JVM's offset at the time of an execution, in the form that
	 * {@code dqlite_shift} takes.
	 */
	public String currentOffset() {
		this.offsetSlot = (this.offsetSlot != null) ? this.offsetSlot
				: add(new Slot(0, (none) -> Zones.table(offset()), null));
		return this.offsetSlot;
	}

	/**
	 * Like {@link #currentOffset()}, as a modifier of SQLite's date functions.
	 */
	public String currentOffsetModifier() {
		return add(new Slot(0, (none) -> offset().getTotalSeconds() + " seconds", null));
	}

	private static ZoneOffset offset() {
		return ZoneId.systemDefault().getRules().getOffset(Instant.now());
	}

	public void descend(int levels) throws SQLException {
		this.depth += levels;
		Limits.requireDepth(this.depth, MAX_DEPTH);
	}

	public void ascend(int levels) {
		this.depth -= levels;
	}

	public List<Slot> slots() {
		return this.slots;
	}

	@Nullable Kind[] usedKinds() {
		return this.usedKinds;
	}

	@Nullable ZoneId usedZone() {
		return this.usedZone;
	}

	/**
	 * Return the SQL that fails where the engine calculates it. Plain SQLite reports the
	 * message as a bad path, which {@link EngineErrors} reads.
	 */
	public String failure(String state, String message) {
		return hasFunctions() ? "dqlite_fail('" + state + "', " + Quoting.literal(message) + ")"
				: plainFailure(state, message);
	}

	public static String plainFailure(String state, String message) {
		return "json_extract('0', " + Quoting.literal("!" + state + " " + message) + ")";
	}

	/**
	 * Note an operator that SQLite has too, but for other values.
	 */
	Value respelled(Value value) {
		if (!isStrict()) {
			doubtIfLeftAsWritten("SQLite takes JSON and arrays for texts in || and -",
					"cast an operand, which makes the driver translate this part");
		}
		return foreign(value);
	}

	/**
	 * Return whether stored SQL should refuse a row for which plain SQLite has no right
	 * answer.
	 */
	public boolean failsClosed() {
		return target().runsOnWrites() && target().strictness() == Target.Strictness.STRICT;
	}

	public boolean isStrictTrigger() {
		return target().use() == Target.Use.TRIGGER && target().isStrict();
	}

	/**
	 * Note that a rule needs the zone of the JVM, which stored SQL does not know.
	 */
	public void needsZone() {
		if (target().runsOnWrites() && !isInUtc()) {
			Difference.STORED_ZONE
				.appliesTo((target().use() == Target.Use.TRIGGER) ? "A trigger" : "A CHECK or a generated column");
		}
	}

	/**
	 * Return the SQL for the time at which the transaction or the statement began. The
	 * driver gives it, or else the engine if there is no transaction.
	 */
	public String clock(boolean ofStatement) {
		Slot slot = ofStatement ? Translation.STATEMENT_CLOCK : Translation.CLOCK;
		int index = this.slots.indexOf(slot);
		return "coalesce(" + ((index >= 0) ? "?" + (index + 1) : add(slot)) + ", dqlite_now())";
	}

	/**
	 * Return the clause COLLATE of a column, or an empty text.
	 */
	public String collation(Table.Column column) throws SQLException {
		Table table = StoredRows.has(column) ? null : table(null, column.table());
		StoredType type = (table != null) ? table.storedTypes().get(column.name()) : null;
		return (type != null) ? type.collation() : "";
	}

	void runAs(@Nullable CreateTableAs steps) {
		this.copy = steps;
	}

	@Nullable CreateTableAs copy() {
		return this.copy;
	}

	public void keyLookups(@Nullable KeyLookups lookups) {
		this.keyLookups = lookups;
	}

	@Nullable KeyLookups keyLookups() {
		return this.keyLookups;
	}

	/**
	 * Note the query of an EXISTS.
	 */
	void testForRows(Query query) {
		this.testedForRows.add(query);
	}

	boolean needsColumnsOf(Query query) {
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
