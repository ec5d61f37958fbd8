package io.github.dqlite4j.jdbc.internal.schema;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.syntax.WrittenView;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * A table with the types of its columns and its indexes, or a view.
 */
public final class Table {

	private final TableDefinition definition;

	private final String name;

	private final List<Column> columns = new ArrayList<>();

	private final List<Statement.Index> indexes = new ArrayList<>();

	private final Set<String> indexedExpressions = new HashSet<>();

	/**
	 * The indexes on {@link SortKeys}, which are not among the others.
	 */
	private final List<Statement.Index> sortIndexes = new ArrayList<>();

	private final Statement.@Nullable Derived view;

	/**
	 * The columns of the unique keys by their names, also by those that PostgreSQL gives.
	 */
	private final Map<String, List<String>> namedKeys = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

	private final List<TimeTrigger> timeTriggers = new ArrayList<>();

	private final List<String> otherTriggers = new ArrayList<>();

	private final SpellingUses spellingUses;

	private final Map<String, String> collations = new HashMap<>();

	private final Map<String, String> labels = new HashMap<>();

	private final Set<String> alwaysGenerated = new HashSet<>();

	private @Nullable String rowidAlias;

	private @Nullable String numberedKey;

	/**
	 * Read the definitions that the database has stored.
	 * @param definition that of the table or view
	 * @param indexDefinitions those of its indexes and triggers
	 * @throws SQLException if one exceeds the limits of the parser
	 */
	public Table(String definition, List<String> indexDefinitions) throws SQLException {
		this(TableDefinition.parse(definition), definition.startsWith("CREATE VIEW") ? view(definition) : null,
				indexDefinitions);
	}

	/**
	 * Take a table that is being defined.
	 * @param definition its tree, or that of a part of it
	 * @param whole has the columns that the tree lacks; {@code null} if it lacks none
	 */
	public Table(TableDefinition definition, @Nullable Table whole) throws SQLException {
		this(definition, null, List.of());
		for (Column other : (whole != null) ? whole.columns : List.<Column>of()) {
			if (whole != null && column(other.name()) == null) {
				this.columns.add(other);
				this.collations.compute(other.name(), (name, none) -> whole.collations.get(name));
			}
		}
	}

	private Table(TableDefinition table, Statement.@Nullable Derived view, List<String> indexDefinitions)
			throws SQLException {
		this.definition = table;
		this.view = view;
		this.name = table.name();
		List<List<String>> keys = new ArrayList<>();
		table.keys().forEach((key) -> keys.add(key.columns()));
		table.keys().forEach(this::noteKey);
		for (String sql : indexDefinitions) {
			TimeTrigger trigger = TimeTrigger.parse(sql);
			if (trigger != null) {
				this.timeTriggers.add(trigger);
			}
			else if (sql.startsWith("CREATE TRIGGER")) {
				this.otherTriggers.add(sql);
			}
			else if (StatementParser.parse(sql) instanceof Statement.Index index) {
				if (index.name().startsWith(SortKeys.PREFIX)) {
					this.sortIndexes.add(index);
					continue;
				}
				this.indexes.add(index);
				List<String> terms = index.terms().stream().map(this::noteTerm).toList();
				keys.add(terms);
				if (index.unique() && index.where() == null && !terms.contains("")) {
					this.namedKeys.put(index.name(), terms);
				}
			}
		}
		if (!table.isVirtual()) {
			TableDefinition.Column alias = table.rowidAlias();
			this.rowidAlias = (alias != null) ? alias.name() : null;
			this.numberedKey = (DeclaredId.numberedKey(table) != null) ? this.rowidAlias : null;
			List<String> primary = table.primaryColumns();
			table.columns().forEach((column) -> this.columns.add(column(column, column == alias, primary, keys)));
		}
		List<String> stored = new ArrayList<>(indexDefinitions);
		table.columns()
			.forEach((column) -> Optional.ofNullable(column.generated())
				.ifPresent((generated) -> stored.add(generated.place().text())));
		this.spellingUses = new SpellingUses(this, stored);
	}

	private static Statement.@Nullable Derived view(String definition) throws SQLException {
		return (StatementParser.parse(definition) instanceof Statement.Derived stored)
				? WrittenView.restore(definition, stored) : null;
	}

	private void noteKey(Constraint key) {
		this.namedKeys.putIfAbsent(this.name + ((key.kind() == Constraint.Kind.PRIMARY_KEY) ? "_pkey"
				: "_" + String.join("_", key.columns()) + "_key"), key.columns());
		if (key.name() != null) {
			this.namedKeys.put(key.name(), key.columns());
		}
	}

	/**
	 * Return the columns of a unique key; none if there is no such key.
	 * @param keyName its name, or {@code null} for the primary key
	 */
	public List<String> key(@Nullable String keyName) {
		return (keyName != null) ? this.namedKeys.getOrDefault(keyName, List.of()) : this.definition.primaryColumns();
	}

	/**
	 * Return the columns of the primary key and of each other unique key.
	 */
	public List<List<String>> keys() {
		return this.namedKeys.values().stream().distinct().toList();
	}

	/**
	 * Return the keys by which rows refer to others.
	 */
	public List<Constraint> foreignKeys() {
		return this.definition.constraints(Constraint.Kind.FOREIGN_KEY);
	}

	/**
	 * Return the conditions of CHECK.
	 */
	public List<String> checks() {
		return this.definition.checks().stream().map((check) -> check.place().text()).toList();
	}

	/**
	 * Return the definitions of the triggers that are no {@link TimeTrigger}.
	 */
	public List<String> otherTriggers() {
		return this.otherTriggers;
	}

	/**
	 * Return where the spelling of a boolean, a UUID or a time matters.
	 */
	public SpellingUses spellingUses() {
		return this.spellingUses;
	}

	/**
	 * Return the name of the column whose value is the rowid.
	 */
	public @Nullable String rowidAlias() {
		return this.rowidAlias;
	}

	/**
	 * Return the serial or identity column, for which the engine keeps a counter.
	 */
	public @Nullable Column counted() {
		return (this.numberedKey != null && this.definition.hasCounter()) ? column(this.numberedKey) : null;
	}

	/**
	 * Return whether the engine numbers the rows that leave out a column.
	 */
	public boolean isNumbered(Column column) {
		return column.name().equals(this.numberedKey);
	}

	/**
	 * Return whether a column is GENERATED ALWAYS AS IDENTITY.
	 */
	public boolean isAlwaysGenerated(Column column) {
		return this.alwaysGenerated.contains(column.name());
	}

	/**
	 * Return the column of a term of an index, or an empty text for an expression.
	 */
	private String noteTerm(Expression term) {
		Expression bare = (term instanceof Expression.Unary unary && unary.operator().equals("COLLATE"))
				? unary.operand() : term;
		if (bare instanceof Expression.Name column) {
			return column.name();
		}
		this.indexedExpressions.add(signature(bare));
		return "";
	}

	private Column column(TableDefinition.Column column, boolean rowid, List<String> primary, List<List<String>> keys) {
		Use use = Use.NONE;
		boolean leads = false;
		for (List<String> key : keys) {
			for (int i = 0; i < key.size(); i++) {
				if (key.get(i).equalsIgnoreCase(column.name())) {
					leads |= i == 0;
					use = (i < key.size() - 1 || use == Use.BEFORE_OTHERS) ? Use.BEFORE_OTHERS : Use.LAST;
				}
			}
		}
		boolean key = primary.stream().anyMatch(column.name()::equalsIgnoreCase);
		for (Constraint clause : column.constraints()) {
			if (clause.kind() == Constraint.Kind.COLLATE) {
				List<SqlToken> words = SqlTokens.all(clause.main().text());
				this.collations.put(column.name(), words.get(words.size() - 1).name());
			}
		}
		this.labels.put(column.name(), column.identifier().label());

		DeclaredId id = DeclaredId.of(column);
		if (id != null && id.generation() == DeclaredId.Generation.ALWAYS) {
			this.alwaysGenerated.add(column.name());
		}
		Expression expression = column.defaultValue();
		String value = (expression != null) ? expression.place().text() : null;
		return new Column(this.name, column.name(), DeclaredId.typeOf(column, false),
				(id != null) ? SqlType.declared(id.type()) : type(column, rowid),
				(value != null) ? Objects.requireNonNullElse(StoredDefault.original(value), value) : null,
				column.generated() != null, rowid ? id != null : key && !column.notNull(), key || column.notNull(), use,
				leads, EnumColumn.labels(column), EnumColumn.name(column.declaredType()));
	}

	/**
	 * A generated id is a whole number, whatever its type is called until it is stored.
	 */
	private SqlType type(TableDefinition.Column column, boolean rowid) {
		// Flyway's history has a boolean in PostgreSQL, and all releases store an INTEGER
		if (column.name().equals("success") && column.declaredType().equals("INTEGER")
				&& this.definition.columns().get(0).name().equals("installed_rank")) {
			return SqlType.of(SqlType.Kind.BOOLEAN);
		}
		List<String> labels = EnumArrayColumn.labels(column);
		SqlType declared = labels.isEmpty() ? WideDecimals.type(this.definition, column).withForm(StoredForm.of(column))
				: ArrayType.ofEnum(labels).sqlType();
		return (rowid || column.identity() != null && declared.kind() == SqlType.Kind.UNKNOWN)
				? SqlType.declared("BIGINT") : declared;
	}

	/**
	 * Return a text that is equal for expressions that the engine matches with each
	 * other.
	 */
	public static String signature(Expression expression) {
		return signature(expression.place().text());
	}

	/**
	 * Return the signature of the text of an expression.
	 */
	public static String signature(String expression) {
		List<String> words = new ArrayList<>();
		for (SqlToken token : SqlTokens.all(expression)) {
			if (token.is('.') && !words.isEmpty()) {
				words.remove(words.size() - 1);
			}
			else if (!token.is('(') && !token.is(')')) {
				words.add(
						(token.type() == SqlToken.Type.LITERAL) ? token.text() : token.name().toUpperCase(Locale.ROOT));
			}
		}
		return String.join(" ", words);
	}

	/**
	 * Return the name without quotes.
	 */
	public String name() {
		return this.name;
	}

	/**
	 * Return the statement that defines the table or view.
	 */
	public String sql() {
		return this.definition.place().sql();
	}

	/**
	 * Return the columns; none for a view or a virtual table.
	 * @return the columns in their order
	 */
	public List<Column> columns() {
		return this.columns;
	}

	/**
	 * Return the types of the columns by name.
	 */
	public Map<String, StoredType> storedTypes() {
		return StoredType.of(this.definition);
	}

	/**
	 * Return the name of the collation that a column declares, or {@code null}.
	 */
	public @Nullable String collation(Column column) {
		return this.collations.get(column.name());
	}

	/**
	 * Find a column by its name, in any case.
	 */
	public @Nullable Column column(String columnName) {
		return this.columns.stream()
			.filter((column) -> column.name.equalsIgnoreCase(columnName))
			.findAny()
			.orElse(null);
	}

	/**
	 * Return the name of a column as a result shows it: in lower case, unless it was
	 * declared in quotes.
	 */
	public String label(Column column) {
		return this.labels.getOrDefault(column.name(), column.name());
	}

	/**
	 * Return the stored columns from which a column is generated, or else the column
	 * itself.
	 */
	public Stream<String> inputsOf(String columnName) {
		return this.definition.columns()
			.stream()
			.filter((column) -> column.name().equalsIgnoreCase(columnName))
			.flatMap((column) -> {
				Expression generated = column.generated();
				return (generated == null) ? Stream.of(column.name())
						: this.columns.stream().map(Column::name).filter(generated::uses).flatMap(this::inputsOf);
			});
	}

	/**
	 * Return the indexes that CREATE INDEX has made.
	 */
	public List<Statement.Index> indexes() {
		return this.indexes;
	}

	/**
	 * Return whether an index has the {@linkplain SortKeys sort key} of a column.
	 */
	public boolean hasSortKey(Column column) {
		return this.sortIndexes.stream()
			.flatMap((index) -> index.terms().stream())
			.anyMatch((term) -> term instanceof Expression.Case && term.uses(column.name()));
	}

	/**
	 * Return whether an index has all rows in the order of a term, under which only the
	 * same texts are equal.
	 * @param term a column, or a function of it
	 */
	public boolean isSortedBy(String term, Column column) {
		String wanted = signature(term);
		boolean collated = !CollationNames.hasExactEquality(collation(column));
		Stream<String> ofKeys = this.definition.keys()
			.stream()
			.filter((key) -> !key.columns().isEmpty() && !signature(key.place().text()).contains(" COLLATE "))
			.map((key) -> signature(Quoting.identifier(key.columns().get(0))));
		Stream<String> ofIndexes = this.indexes.stream()
			.filter((index) -> index.where() == null)
			.map((index) -> signature(index.terms().get(0)));
		return !collated && Stream.concat(ofKeys, ofIndexes).anyMatch(wanted::equals);
	}

	/**
	 * Return the triggers that set a column to the current time.
	 */
	public List<TimeTrigger> timeTriggers() {
		return this.timeTriggers;
	}

	/**
	 * Return the {@link #signature signatures} of the expressions in indexes.
	 */
	public Set<String> indexedExpressions() {
		return this.indexedExpressions;
	}

	/**
	 * Return the definition if this is a view.
	 */
	public Statement.@Nullable Derived view() {
		return this.view;
	}

	/**
	 * Return whether the table was defined without WITHOUT ROWID.
	 */
	public boolean hasRowid() {
		return !this.definition.withoutRowid();
	}

	/**
	 * Return whether a constraint may have {@code ON CONFLICT REPLACE}.
	 */
	public boolean mayReplaceRows() {
		return SqlTokens.all(sql()).stream().anyMatch((token) -> token.is("REPLACE"));
	}

	/**
	 * Return the indexes on {@link SortKeys}.
	 */
	public List<Statement.Index> sortIndexes() {
		return this.sortIndexes;
	}

	/**
	 * A column of a table.
	 *
	 * @param table the name of the table
	 * @param name its own name
	 * @param declaredType the type as it is written
	 * @param type its declared type
	 * @param defaultValue the SQL of its default
	 * @param generated whether the engine calculates it
	 * @param nullableKey whether it is a part of the primary key for which the engine
	 * accepts NULL, and the driver must refuse it
	 * @param required whether it is NOT NULL or a part of the primary key
	 * @param use its place in indexes
	 * @param leads whether an index begins with it
	 * @param labels those of its enum in their order; none for other types
	 * @param enumName the name of its type, if CREATE TYPE has defined it
	 */
	public record Column(String table, String name, String declaredType, SqlType type, @Nullable String defaultValue,
			boolean generated, boolean nullableKey, boolean required, Use use, boolean leads, List<String> labels,
			@Nullable String enumName) {

		/**
		 * Create a column of which only the type matters.
		 * @param type its type, which may be {@linkplain StoredForm#marked marked}
		 */
		public Column(String table, String name, String type, List<String> labels, @Nullable String enumName) {
			this(table, name, StoredForm.unmarked(type), SqlType.declared(type), null, false, false, false, Use.NONE,
					false, labels, enumName);
		}

		/**
		 * Return the name with that of the table, for messages.
		 * @return the name
		 */
		public String fullName() {
			return this.table + "." + this.name;
		}

		/**
		 * Return whether its type has a form, but its values are as they were written.
		 */
		public boolean lacksForm(StoredForm form) {
			return this.type.form() == StoredForm.NONE && StoredForm.ofType(this.declaredType) == form;
		}

		/**
		 * Return this column as an outer join gives it.
		 * @return the column, which may be NULL
		 */
		public Column optional() {
			return new Column(this.table, this.name, this.declaredType, this.type, this.defaultValue, this.generated,
					this.nullableKey, false, this.use, this.leads, this.labels, this.enumName);
		}

		/**
		 * Treat a value as the driver treats a parameter for this column.
		 * @param value a {@code Long}, {@code Double}, {@code String} or {@code byte[]}
		 * @throws SQLException if it would be refused
		 */
		public void check(@Nullable Object value) throws SQLException {
			new Slot(1, new StoredValues(this.type, fullName(), true), this.nullableKey ? fullName() : null)
				.value(new @Nullable Object[] { value });
		}

	}

	/**
	 * The place of a column in indexes.
	 */
	public enum Use {

		NONE, LAST, BEFORE_OTHERS

	}

}
