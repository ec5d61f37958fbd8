package io.github.dqlite4j.jdbc.internal.alter;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.definitions.ForeignTable;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * Reads the actions of an ALTER TABLE.
 */
final class ActionReader {

	private static final Set<String> CONSTRAINTS = Set.of("CONSTRAINT", "PRIMARY", "UNIQUE", "FOREIGN", "CHECK");

	private static final Set<String> INDEXES = Set.of("KEY", "INDEX");

	/**
	 * The starts of actions about owners, storage and replication, which can't affect
	 * data.
	 */
	private static final List<String[]> WITHOUT_EFFECT = Stream
		.of("OWNER TO", "CLUSTER ON", "SET WITHOUT", "SET TABLESPACE", "SET LOGGED", "SET UNLOGGED",
				"SET ACCESS METHOD", "SET SCHEMA PUBLIC", "REPLICA IDENTITY", "RESET", "DISABLE ROW LEVEL",
				"NO FORCE ROW LEVEL", "ENABLE TRIGGER", "DISABLE KEYS", "ENABLE KEYS", "FORCE")
		.map((words) -> words.split(" "))
		.toList();

	private static final Set<String> TABLE_OPTIONS = Set.of("ENGINE", "COMMENT", "CHARSET", "COLLATE", "ALGORITHM",
			"LOCK", "ROW_FORMAT", "KEY_BLOCK_SIZE");

	private static final Set<String> COLUMN_OPTIONS = Set.of("STATISTICS", "STORAGE", "COMPRESSION");

	private static final Set<String> SEQUENCE_OPTIONS = Set.of("GENERATED", "INCREMENT", "START", "MINVALUE",
			"MAXVALUE", "NO", "CACHE", "CYCLE");

	private final List<Action> actions = new ArrayList<>();

	/**
	 * As in PostgreSQL, constraints are added last, and foreign keys after their targets.
	 */
	private final List<Action> constraints = new ArrayList<>();

	private final List<Action> foreignKeys = new ArrayList<>();

	private final Map<String, String> renamedColumns = new LinkedHashMap<>();

	private @Nullable String newName;

	private boolean dropsColumns;

	private int appended;

	private SqlTokens tokens = new SqlTokens("");

	List<Action> inOrder() {
		List<Action> all = new ArrayList<>(this.actions);
		all.addAll(this.constraints);
		all.addAll(this.foreignKeys);
		return all;
	}

	/**
	 * Return the new names of columns by their old ones.
	 */
	Map<String, String> renamedColumns() {
		return this.renamedColumns;
	}

	/**
	 * Return whether all actions add a last column with one value for all rows.
	 */
	boolean onlyAppends() {
		return this.appended == inOrder().size();
	}

	@Nullable String newName() {
		return this.newName;
	}

	/**
	 * Read one action.
	 */
	void read(String text) throws SQLException {
		this.tokens = new SqlTokens(text);
		boolean afterDrop = this.dropsColumns;
		this.dropsColumns = false;
		boolean known;
		if (this.tokens.skip("ADD")) {
			known = readAdd();
		}
		else if (this.tokens.skip("DROP")) {
			known = readDrop();
		}
		else if (this.tokens.skip("ALTER")) {
			known = this.tokens.skip("CONSTRAINT") ? readAlterConstraint() : readAlterColumn();
		}
		else if (this.tokens.skip("MODIFY") || this.tokens.skip("CHANGE")) {
			known = readModify(new SqlTokens(text).isAt("CHANGE"));
		}
		else if (this.tokens.skip("RENAME")) {
			known = readRename();
		}
		else if (afterDrop && SqlTokens.all(text).size() == 1) {
			// H2 takes a list of columns
			known = readDropColumn();
		}
		else {
			known = readOther();
		}
		if (!known || !this.tokens.isAtEnd()) {
			throw Refusals.of(text);
		}
	}

	private boolean readAdd() {
		boolean column = this.tokens.skip("COLUMN");
		boolean ifNotExists = this.tokens.skip("IF", "NOT", "EXISTS");
		if (this.tokens.is('(')) {
			List<String> items = this.tokens.takeItems();
			boolean known = !items.isEmpty() && this.tokens.isAtEnd();
			for (String item : items) {
				this.tokens = new SqlTokens(item);
				known &= isAtConstraint() ? readAddConstraint() : readAddColumn(ifNotExists);
			}
			return known;
		}
		return (!column && isAtConstraint()) ? readAddConstraint() : readAddColumn(ifNotExists);
	}

	private boolean isAtConstraint() {
		int start = this.tokens.position();
		boolean conditional = this.tokens.skipAny(INDEXES) && this.tokens.isAt("IF", "NOT", "EXISTS");
		this.tokens.returnTo(start);
		String rest = this.tokens.takeRest();
		this.tokens.returnTo(start);
		return conditional || ForeignTable.isConstraint(rest);
	}

	private boolean readAddColumn(boolean ifNotExists) {
		int start = this.tokens.start();
		String name = this.tokens.takeName();
		String definition = takeDefinition(start);
		ColumnActions.Place place = takePlace();
		this.appended += (place == null && ColumnActions.isConstant(definition)) ? 1 : 0;
		this.actions.add((alteration) -> {
			if (!ifNotExists || alteration.draft().find(name) == null) {
				ColumnActions.add(alteration, definition, place);
			}
		});
		return !name.isEmpty() && !ForeignTable.isConstraint(definition);
	}

	/**
	 * Read up to the place of a column, or the end.
	 */
	private String takeDefinition(int start) {
		while (!this.tokens.isAtEnd()) {
			int position = this.tokens.position();
			boolean placed = takePlace() != null && this.tokens.isAtEnd();
			this.tokens.returnTo(position);
			if (placed) {
				break;
			}
			this.tokens.skipAny(Set.of("REFERENCES", "DEFAULT", "COLLATE", "CONSTRAINT"));
			this.tokens.skipOne();
		}
		return this.tokens.since(start);
	}

	private ColumnActions.@Nullable Place takePlace() {
		if (this.tokens.skip("FIRST")) {
			return new ColumnActions.Place("", false);
		}
		boolean behind = this.tokens.skip("AFTER");
		String other = (behind || this.tokens.skip("BEFORE")) ? this.tokens.takeName() : "";
		return other.isEmpty() ? null : new ColumnActions.Place(other, behind);
	}

	private boolean readAddConstraint() {
		if (this.tokens.skip("INDEX", "IF", "NOT", "EXISTS") || this.tokens.skip("KEY", "IF", "NOT", "EXISTS")) {
			String index = this.tokens.takeName();
			String definition = "KEY " + Quoting.name(index) + " " + this.tokens.takeRest();
			return this.constraints.add((alteration) -> {
				if (Indexes.find(alteration, index) == null) {
					ConstraintActions.add(alteration, definition, true);
				}
			});
		}
		boolean named = this.tokens.skip("CONSTRAINT");
		boolean ifNotExists = this.tokens.skip("IF", "NOT", "EXISTS");
		String name = (named && !this.tokens.isAny(CONSTRAINTS)) ? this.tokens.takeQualifiedName() : "";
		boolean primary = this.tokens.isAt("PRIMARY");
		if (this.tokens.skip("PRIMARY", "KEY", "USING", "INDEX") || this.tokens.skip("UNIQUE", "USING", "INDEX")) {
			String index = this.tokens.takeName();
			this.constraints.add((alteration) -> ConstraintActions.addUsingIndex(alteration, name, primary, index));
			return true;
		}
		boolean foreign = this.tokens.isAt("FOREIGN");
		boolean known = this.tokens.isAny(CONSTRAINTS) || !named;
		StringBuilder definition = new StringBuilder(name.isEmpty() ? "" : "CONSTRAINT " + Quoting.name(name));
		boolean checksRows = true;
		for (boolean first = true; !this.tokens.isAtEnd(); first = false) {
			int start = this.tokens.start();
			if (this.tokens.skip("NOT", "VALID") || this.tokens.skip("NOCHECK")) {
				checksRows = false;
			}
			else if (first || !this.tokens.skip("CHECK")) {
				this.tokens.skipOne();
				definition.append(' ').append(this.tokens.since(start));
			}
		}
		boolean checks = checksRows;
		(foreign ? this.foreignKeys : this.constraints).add((alteration) -> {
			if (!ifNotExists || !ConstraintActions.exists(alteration, name)) {
				ConstraintActions.add(alteration, definition.toString(), checks);
			}
		});
		return known;
	}

	private boolean readDrop() {
		int start = this.tokens.position();
		if (this.tokens.skip("PRIMARY", "KEY")) {
			readCascade();
			return this.actions.add(ConstraintActions::dropPrimaryKey);
		}
		boolean foreign = this.tokens.isAt("FOREIGN");
		boolean index = this.tokens.skipAny(INDEXES);
		boolean constraint = !index
				&& (this.tokens.skip("CONSTRAINT") || this.tokens.skip("FOREIGN", "KEY") || this.tokens.skip("CHECK"));
		if (!index && !constraint || this.tokens.isAtEnd()) {
			this.tokens.returnTo(start);
			this.tokens.skip("COLUMN");
			return readDropColumn();
		}
		boolean ifExists = this.tokens.skip("IF", "EXISTS");
		String name = this.tokens.takeQualifiedName();
		readCascade();
		if (foreign) {
			this.actions.add((alteration) -> Indexes.keepOfForeignKey(alteration, name));
		}
		return this.actions.add(index ? (alteration) -> Indexes.drop(alteration, name, ifExists)
				: (alteration) -> ConstraintActions.drop(alteration, name, ifExists));
	}

	private void readCascade() {
		if (this.tokens.skip("CASCADE")) {
			this.actions.add(Alteration::cascade);
		}
		this.tokens.skip("RESTRICT");
	}

	private boolean readDropColumn() {
		boolean ifExists = this.tokens.skip("IF", "EXISTS");
		List<String> names = this.tokens.is('(') ? this.tokens.takeNames() : List.of(this.tokens.takeName());
		boolean cascade = this.tokens.skip("CASCADE");
		this.tokens.skip("RESTRICT");
		for (String name : names) {
			this.actions.add((alteration) -> {
				if (!ifExists || alteration.draft().find(name) != null) {
					ColumnActions.drop(alteration, name, cascade);
				}
			});
		}
		this.dropsColumns = true;
		return !names.contains("");
	}

	private boolean readAlterConstraint() {
		String name = this.tokens.takeName();
		boolean deferrable = !this.tokens.skip("NOT", "DEFERRABLE") && this.tokens.skip("DEFERRABLE");
		boolean deferred = this.tokens.skip("INITIALLY", "DEFERRED");
		this.tokens.skip("INITIALLY", "IMMEDIATE");
		return this.actions.add((alteration) -> ConstraintActions.setDeferred(alteration, name, deferrable, deferred));
	}

	private boolean readAlterColumn() {
		this.tokens.skip("COLUMN");
		boolean ifExists = this.tokens.skip("IF", "EXISTS");
		String name = this.tokens.takeName();
		return addForColumn(name, ifExists, readColumnChange(name));
	}

	private boolean addForColumn(String name, boolean ifExists, @Nullable Action action) {
		if (action != null && action != Action.NOTHING) {
			this.actions.add((alteration) -> {
				if (!ifExists || alteration.draft().find(name) != null) {
					action.run(alteration);
				}
			});
		}
		return action != null;
	}

	private @Nullable Action readColumnChange(String name) {
		if (this.tokens.skip("TYPE") || this.tokens.skip("SET", "DATA", "TYPE")) {
			int start = this.tokens.start();
			this.tokens.skipTo(Set.of("USING"));
			String type = this.tokens.since(start);
			String using = this.tokens.skip("USING") ? this.tokens.takeRest() : null;
			return (type.isEmpty() || "".equals(using)) ? null
					: (alteration) -> ColumnActions.setType(alteration, name, type, using);
		}
		if (this.tokens.skip("SET", "DEFAULT") || this.tokens.skip("DEFAULT")) {
			String value = this.tokens.takeRest();
			return value.isEmpty() ? null : (alteration) -> ColumnActions.setDefault(alteration, name, value);
		}
		if (this.tokens.skip("DROP", "DEFAULT")) {
			return (alteration) -> ColumnActions.setDefault(alteration, name, null);
		}
		if (this.tokens.skip("SET", "NOT", "NULL") || this.tokens.skip("NOT", "NULL")) {
			String conflict = this.tokens.isAt("ON", "CONFLICT") ? this.tokens.takeRest() : "";
			return (alteration) -> ColumnActions.setNotNull(alteration, name, conflict);
		}
		if (this.tokens.skip("DROP", "NOT", "NULL") || this.tokens.skip("SET", "NULL") || this.tokens.skip("NULL")) {
			return (alteration) -> ColumnActions.dropNotNull(alteration, name);
		}
		if (this.tokens.skip("RENAME", "TO")) {
			return renameColumn(name, this.tokens.takeName());
		}
		return this.tokens.isAny(Set.of("SET", "RESET", "ADD", "DROP", "RESTART")) ? readColumnOption(name)
				: readDefinition(name, true);
	}

	private @Nullable Action readColumnOption(String name) {
		if (this.tokens.skip("ADD")) {
			String clause = this.tokens.isAt("GENERATED") ? this.tokens.takeRest() : "";
			return Name.occursIn("GENERATED", clause) ? (alteration) -> Identities.add(alteration, name, clause) : null;
		}
		if (this.tokens.skip("DROP", "IDENTITY")) {
			this.tokens.skip("IF", "EXISTS");
			return (alteration) -> Identities.remove(alteration, name);
		}
		int start = this.tokens.position();
		if (this.tokens.skip("RESET")
				|| this.tokens.skip("SET") && (this.tokens.is('(') || this.tokens.isAny(COLUMN_OPTIONS))) {
			this.tokens.takeRest();
			return Action.NOTHING;
		}
		boolean ofSequence = this.tokens.isAny(SEQUENCE_OPTIONS) || this.tokens.isAt("RESTART");
		this.tokens.returnTo(start);
		if (!ofSequence) {
			return null;
		}
		StringBuilder options = new StringBuilder();
		while (!this.tokens.isAtEnd()) {
			if (!this.tokens.skip("SET") && !this.tokens.skip("GENERATED", "ALWAYS")
					&& !this.tokens.skip("GENERATED", "BY", "DEFAULT")) {
				int begin = this.tokens.start();
				this.tokens.skipOne();
				options.append(' ').append(this.tokens.since(begin));
			}
		}
		return (alteration) -> Identities.alter(alteration, name, options.toString());
	}

	private @Nullable Action readDefinition(String name, boolean keepsNotNull) {
		boolean typed = !this.tokens.isAtEnd() && !this.tokens.isAny(Set.of("AUTO_INCREMENT", "DEFAULT", "GENERATED"));
		String rest = takeDefinition(this.tokens.start());
		ColumnActions.Place place = takePlace();
		return typed ? (alteration) -> ColumnActions.redefine(alteration, name, rest, keepsNotNull, place) : null;
	}

	private boolean readModify(boolean renames) {
		this.tokens.skip("COLUMN");
		boolean ifExists = this.tokens.skip("IF", "EXISTS");
		String name = this.tokens.takeName();
		String target = renames ? this.tokens.takeName() : name;
		Action change = (this.tokens.isAt("NULL") || this.tokens.isAt("NOT", "NULL")) ? readColumnChange(target)
				: readDefinition(target, false);
		return (!renames || addForColumn(name, ifExists, renameColumn(name, target)))
				&& addForColumn(target, ifExists, change);
	}

	private @Nullable Action renameColumn(String name, String target) {
		if (!name.equals(target)) {
			this.renamedColumns.put(name, target);
		}
		return target.isEmpty() ? null : (alteration) -> Renaming.column(alteration, name, target);
	}

	private boolean readRename() {
		int start = this.tokens.position();
		boolean constraint = this.tokens.skip("CONSTRAINT");
		boolean index = !constraint && this.tokens.skipAny(INDEXES) && !this.tokens.isAt("TO");
		if (!constraint && !index) {
			this.tokens.returnTo(start);
			if (this.tokens.skip("TO") || this.tokens.skip("AS")) {
				return renameTable(this.tokens.takeQualifiedName());
			}
			this.tokens.skip("COLUMN");
		}
		boolean ifExists = this.tokens.skip("IF", "EXISTS");
		String name = this.tokens.takeName();
		if (!this.tokens.skip("TO")) {
			return this.tokens.position() == start + 1 && renameTable(name);
		}
		String target = this.tokens.takeName();
		if (constraint || index) {
			return !target.isEmpty()
					&& this.actions.add(index ? (alteration) -> Indexes.rename(alteration, name, target)
							: (alteration) -> ConstraintActions.rename(alteration, name, target));
		}
		return addForColumn(name, ifExists, renameColumn(name, target));
	}

	private boolean renameTable(String target) {
		this.newName = target;
		return !target.isEmpty() && this.actions.add((alteration) -> Renaming.table(alteration, target));
	}

	private boolean readOther() {
		if (this.tokens.skip("VALIDATE", "CONSTRAINT")) {
			String name = this.tokens.takeName();
			return this.foreignKeys.add((alteration) -> ConstraintActions.validate(alteration, name));
		}
		if (this.tokens.skip("CONVERT", "TO")) {
			this.tokens.skipTo(Set.of("COLLATE"));
			String collation = this.tokens.takeRest();
			return collation.isEmpty()
					|| this.actions.add((alteration) -> ColumnActions.setCollations(alteration, collation));
		}
		if (this.tokens.isAt("FORCE", "ROW")) {
			return false;
		}
		int start = this.tokens.position();
		if (WITHOUT_EFFECT.stream().anyMatch(this.tokens::skip) || this.tokens.skip("SET") && this.tokens.is('(')) {
			this.tokens.takeRest();
			return true;
		}
		this.tokens.returnTo(start);
		return readTableOptions();
	}

	/**
	 * Read MySQL's options, of which only the next id matters.
	 */
	private boolean readTableOptions() {
		boolean known = !this.tokens.isAtEnd();
		while (known && !this.tokens.isAtEnd()) {
			this.tokens.skip("DEFAULT");
			boolean counter = this.tokens.skip("AUTO_INCREMENT");
			known = counter || this.tokens.skipAny(TABLE_OPTIONS) || this.tokens.skip("CHARACTER", "SET");
			this.tokens.skip('=');
			String value = this.tokens.text();
			this.tokens.next();
			if (counter) {
				known = value.matches("\\d{1,18}");
				this.constraints.add((alteration) -> Identities.raise(alteration, Long.parseLong(value)));
			}
		}
		return known;
	}

}
