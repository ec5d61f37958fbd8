package io.github.dqlite4j.jdbc.internal.syntax;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.syntax.Constraint.Option;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import org.jspecify.annotations.Nullable;

/**
 * Parses the actions of an ALTER TABLE, in the spellings of PostgreSQL, H2, MySQL and
 * SQLite.
 */
final class ActionParser {

	private static final Set<String> INDEXES = Set.of("KEY", "INDEX");

	/**
	 * The starts of actions about owners, storage and replication, which can't affect
	 * data.
	 */
	private static final List<String[]> WITHOUT_EFFECT = Stream
		.of("OWNER TO", "CLUSTER ON", "SET WITHOUT", "SET TABLESPACE", "SET LOGGED", "SET UNLOGGED",
				"SET ACCESS METHOD", "REPLICA IDENTITY", "RESET", "DISABLE ROW LEVEL", "NO FORCE ROW LEVEL",
				"ENABLE TRIGGER", "DISABLE KEYS", "ENABLE KEYS", "FORCE")
		.map((words) -> words.split(" "))
		.toList();

	private static final Set<String> TABLE_OPTIONS = Set.of("ENGINE", "COMMENT", "CHARSET", "COLLATE", "ALGORITHM",
			"LOCK", "ROW_FORMAT", "KEY_BLOCK_SIZE");

	private static final Set<String> COLUMN_OPTIONS = Set.of("STATISTICS", "STORAGE", "COMPRESSION");

	private static final Set<String> SEQUENCE_OPTIONS = Set.of("GENERATED", "INCREMENT", "START", "MINVALUE",
			"MAXVALUE", "NO", "CACHE", "CYCLE", "RESTART");

	private static final List<String> BEFORE_NAME = List.of("REFERENCES", "DEFAULT", "COLLATE", "CONSTRAINT");

	private final Cursor cursor;

	private final ExpressionParser expressions;

	private final TableParser tables;

	private final ConstraintParser constraints;

	private final List<TableAction> actions = new ArrayList<>();

	ActionParser(Cursor cursor, ExpressionParser expressions) {
		this.cursor = cursor;
		this.expressions = expressions;
		this.tables = new TableParser(cursor);
		this.constraints = new ConstraintParser(cursor);
	}

	/**
	 * Read from behind the name of the table to the end.
	 */
	List<TableAction> actions() throws SQLException {
		do {
			int outer = this.cursor.limit(this.cursor.lengthBefore(','));
			Cursor.Mark start = this.cursor.mark();
			try {
				action();
				Cursor.require(this.cursor.isAtEnd());
			}
			catch (NotUnderstoodException ex) {
				this.cursor.returnTo(start);
				String words = IntStream.range(0, Math.min(2, this.cursor.remaining()))
					.mapToObj((i) -> Objects.requireNonNull(this.cursor.peek(i)).text().toUpperCase(Locale.ROOT))
					.collect(Collectors.joining(" "));
				this.actions.add(new TableAction.Unknown(this.cursor.rest(), words));
			}
			this.cursor.restore(outer);
		}
		while (this.cursor.skip(','));
		return this.actions;
	}

	private void action() throws SQLException {
		boolean afterDrop = !this.actions.isEmpty()
				&& this.actions.get(this.actions.size() - 1) instanceof TableAction.OfColumn last
				&& last.change() instanceof TableAction.Drop;
		if (this.cursor.skip("ADD")) {
			add();
		}
		else if (this.cursor.skip("DROP")) {
			drop();
		}
		else if (this.cursor.skip("ALTER", "CONSTRAINT")) {
			String name = name();
			Option.Kind timing = this.constraints.timing();
			boolean deferred = timing == Option.Kind.DEFERRED || timing == Option.Kind.INITIALLY_DEFERRED;
			this.actions.add(new TableAction.SetTiming(name, deferred || timing == Option.Kind.DEFERRABLE, deferred));
		}
		else if (this.cursor.isAny(Set.of("ALTER", "MODIFY", "CHANGE"))) {
			column(this.cursor.take());
		}
		else if (this.cursor.skip("RENAME")) {
			rename();
		}
		else if (afterDrop && this.cursor.remaining() == 1) {
			// H2 takes a list of columns
			dropColumns();
		}
		else {
			other();
		}
	}

	private String name() {
		Cursor.require(this.cursor.isAtAnyName());
		return this.cursor.identifier().text();
	}

	private void add() {
		boolean column = this.cursor.skip("COLUMN");
		boolean conditional = this.cursor.skip("IF", "NOT", "EXISTS");
		if (!this.cursor.skip('(')) {
			Cursor.require(!column || !this.tables.isAtConstraint());
			addItem(conditional);
			return;
		}
		do {
			int outer = this.cursor.limit(this.cursor.lengthBefore(','));
			addItem(conditional);
			this.cursor.restore(outer);
		}
		while (this.cursor.skip(','));
		this.cursor.expect(')');
	}

	private void addItem(boolean conditional) {
		if (!this.tables.isAtConstraint()) {
			Cursor.require(this.cursor.isAtAnyName());
			int outer = limitBeforePosition();
			TableDefinition.Item item = this.tables.item();
			this.actions.add(new TableAction.AddColumn(item, conditional, position(outer)));
			return;
		}
		Cursor.Mark start = this.cursor.mark();
		String name = (this.cursor.skip("CONSTRAINT") && !this.cursor.isAny(ConstraintParser.KINDS)) ? name() : "";
		boolean primary = this.cursor.skip("PRIMARY", "KEY", "USING", "INDEX");
		if (primary || this.cursor.skip("UNIQUE", "USING", "INDEX")) {
			this.actions.add(new TableAction.AddUsingIndex(name, primary, name()));
			return;
		}
		this.cursor.returnTo(start);
		if (name.isEmpty()) {
			this.cursor.skip("CONSTRAINT");
		}
		TableDefinition.Item item = this.tables.item();
		Constraint first = item.constraints().get(0);
		requireKnown(item.constraints());
		Cursor.require(item.constraints()
			.stream()
			.noneMatch((each) -> each.kind() == Constraint.Kind.EMPTY
					|| each.detail() instanceof Constraint.Key key && key.terms().isEmpty()));
		Constraint.Label label = first.label();
		this.actions.add(new TableAction.AddConstraint(item, label != null && label.conditional()
				|| first.detail() instanceof Constraint.Key key && key.conditional()));
	}

	/**
	 * End the text before FIRST, AFTER or BEFORE at its end.
	 */
	private int limitBeforePosition() {
		int all = this.cursor.remaining();
		if ((isPosition(all - 2, "AFTER") || isPosition(all - 2, "BEFORE"))
				&& !this.cursor.is(all - 1, SqlToken.Type.SYMBOL)) {
			return this.cursor.limit(all - 2);
		}
		return this.cursor.limit(isPosition(all - 1, "FIRST") ? all - 1 : all);
	}

	private boolean isPosition(int ahead, String word) {
		return ahead > 0 && this.cursor.is(ahead, word)
				&& BEFORE_NAME.stream().noneMatch((before) -> this.cursor.is(ahead - 1, before));
	}

	private TableAction.@Nullable Position position(int outer) {
		this.cursor.restore(outer);
		if (this.cursor.isAtEnd()) {
			return null;
		}
		boolean behind = this.cursor.take().is("AFTER");
		return new TableAction.Position(this.cursor.isAtEnd() ? "" : name(), behind);
	}

	private void drop() {
		Cursor.Mark start = this.cursor.mark();
		if (this.cursor.skip("PRIMARY", "KEY")) {
			this.actions.add(new TableAction.DropConstraint(TableAction.Dropped.PRIMARY_KEY, "", false, cascades()));
			return;
		}
		TableAction.Dropped kind = this.cursor.skipAny(INDEXES) ? TableAction.Dropped.INDEX
				: this.cursor.skip("FOREIGN", "KEY") ? TableAction.Dropped.FOREIGN_KEY
						: this.cursor.skipAny(Set.of("CONSTRAINT", "CHECK")) ? TableAction.Dropped.CONSTRAINT : null;
		if (kind == null || this.cursor.isAtEnd()) {
			this.cursor.returnTo(start);
			this.cursor.skip("COLUMN");
			dropColumns();
			return;
		}
		boolean conditional = this.cursor.skip("IF", "EXISTS");
		String name = name();
		this.actions.add(new TableAction.DropConstraint(kind, name, conditional, cascades()));
	}

	private boolean cascades() {
		boolean cascades = this.cursor.skip("CASCADE");
		this.cursor.skip("RESTRICT");
		return cascades;
	}

	private void dropColumns() {
		boolean conditional = this.cursor.skip("IF", "EXISTS");
		boolean listed = this.cursor.skip('(');
		List<String> names = new ArrayList<>();
		do {
			names.add(name());
		}
		while (this.cursor.skip(','));
		Cursor.require(!listed || this.cursor.skip(')'));
		TableAction.Drop drop = new TableAction.Drop(cascades());
		names.forEach((name) -> this.actions.add(new TableAction.OfColumn(name, conditional, drop)));
	}

	/**
	 * Read the rest of ALTER COLUMN, MODIFY or CHANGE.
	 */
	private void column(SqlToken verb) throws SQLException {
		this.cursor.skip("COLUMN");
		boolean conditional = this.cursor.skip("IF", "EXISTS");
		Identifier name = this.cursor.identifier();
		if (verb.is("CHANGE")) {
			String old = name.text();
			name = this.cursor.identifier();
			this.actions.add(new TableAction.OfColumn(old, conditional, new TableAction.Rename(name.text())));
		}
		Cursor.require(!name.parts().isEmpty());
		TableAction.Change change = (verb.is("ALTER") || this.cursor.is(0, "NULL") || this.cursor.isAt("NOT", "NULL"))
				? change(name) : definition(name, false);
		if (change != null) {
			this.actions.add(new TableAction.OfColumn(name.text(), conditional, change));
		}
	}

	/**
	 * Read a change, and return it unless it has no effect.
	 */
	private TableAction.@Nullable Change change(Identifier name) throws SQLException {
		if (this.cursor.skip("TYPE") || this.cursor.skip("SET", "DATA", "TYPE")) {
			int start = this.cursor.start();
			Cursor.Mark atType = this.cursor.mark();
			if (!this.cursor.identifier().parts().isEmpty()) {
				this.cursor.noteFunctionOrType();
			}
			this.cursor.returnTo(atType);
			this.cursor.skipTo(Set.of("USING", "COLLATE"));
			boolean collated = this.cursor.is(0, "COLLATE");
			this.cursor.skipTo(Set.of("USING"));
			Place type = this.cursor.since(start);
			Cursor.require(!type.isEmpty());
			return new TableAction.SetType(type, collated, this.cursor.skip("USING") ? remainingExpression() : null);
		}
		if (this.cursor.skip("SET", "DEFAULT") || this.cursor.skip("DEFAULT")) {
			Cursor.require(!this.cursor.isAtEnd());
			return new TableAction.SetDefault(this.constraints.value());
		}
		if (this.cursor.skip("DROP", "DEFAULT")) {
			return new TableAction.SetDefault(null);
		}
		if (this.cursor.skip("SET", "NOT", "NULL") || this.cursor.skip("NOT", "NULL")) {
			return new TableAction.SetNotNull(this.cursor.isAt("ON", "CONFLICT") ? this.cursor.rest().text() : "");
		}
		if (this.cursor.skip("DROP", "NOT", "NULL") || this.cursor.skip("SET", "NULL") || this.cursor.skip("NULL")) {
			return new TableAction.DropNotNull();
		}
		if (this.cursor.skip("RENAME", "TO")) {
			return new TableAction.Rename(ColumnLabels.ofName(name(), this.cursor.previous()));
		}
		return this.cursor.isAny(Set.of("SET", "RESET", "ADD", "DROP", "RESTART")) ? option() : definition(name, true);
	}

	private Expression remainingExpression() {
		Cursor.require(!this.cursor.isAtEnd());
		return this.expressions.ofLength(this.cursor.remaining());
	}

	private TableAction.@Nullable Change option() throws SQLException {
		if (this.cursor.skip("ADD")) {
			Constraint.Identity identity = this.cursor.is(0, "GENERATED") ? this.constraints.identity(false) : null;
			if (identity == null) {
				throw new NotUnderstoodException();
			}
			return new TableAction.AddIdentity(identity);
		}
		if (this.cursor.skip("DROP", "IDENTITY")) {
			this.cursor.skip("IF", "EXISTS");
			return new TableAction.DropIdentity();
		}
		if (this.cursor.skip("RESET")
				|| this.cursor.skip("SET") && (this.cursor.is(0, '(') || this.cursor.isAny(COLUMN_OPTIONS))) {
			this.cursor.rest();
			return null;
		}
		Cursor.require(this.cursor.isAny(SEQUENCE_OPTIONS));
		List<SequenceCommand.Clause> options = new ArrayList<>();
		Boolean always = null;
		while (!this.cursor.isAtEnd()) {
			if (this.cursor.skip("GENERATED", "ALWAYS")) {
				always = true;
			}
			else if (this.cursor.skip("GENERATED", "BY", "DEFAULT")) {
				always = false;
			}
			else if (!this.cursor.skip("SET")) {
				options.add(new SequenceParser(this.cursor).clause());
			}
		}
		return new TableAction.AlterIdentity(always, options);
	}

	private TableAction.Change definition(Identifier name, boolean keepsNotNull) {
		Cursor.require(!this.cursor.isAtEnd() && !this.cursor.isAny(Set.of("AUTO_INCREMENT", "DEFAULT", "GENERATED")));
		int outer = limitBeforePosition();
		TableDefinition.Column column = this.tables.column(name);
		requireKnown(column.constraints());
		return new TableAction.Redefine(column, keepsNotNull, position(outer));
	}

	/**
	 * The engine never sees these clauses as they are written, so it can't refuse them.
	 */
	private static void requireKnown(List<Constraint> clauses) {
		Cursor.require(clauses.stream().noneMatch((clause) -> clause.kind() == Constraint.Kind.UNKNOWN));
	}

	private void rename() {
		if (this.cursor.skip("TO") || this.cursor.skip("AS") || this.cursor.remaining() == 1) {
			this.actions.add(new TableAction.RenameTable(name()));
			return;
		}
		boolean constraint = this.cursor.skip("CONSTRAINT");
		boolean index = !constraint && !this.cursor.is(1, "TO") && this.cursor.skipAny(INDEXES);
		if (!constraint && !index) {
			this.cursor.skip("COLUMN");
		}
		boolean conditional = this.cursor.skip("IF", "EXISTS");
		String name = name();
		this.cursor.expect("TO");
		String newName = name();
		this.actions.add((constraint || index) ? new TableAction.RenameConstraint(index, name, newName)
				: new TableAction.OfColumn(name, conditional,
						new TableAction.Rename(ColumnLabels.ofName(newName, this.cursor.previous()))));
	}

	private void other() {
		if (this.cursor.skip("VALIDATE", "CONSTRAINT")) {
			this.actions.add(new TableAction.Validate(name()));
		}
		else if (this.cursor.skip("CONVERT", "TO")) {
			this.cursor.skipTo(Set.of("COLLATE"));
			if (!this.cursor.isAtEnd()
					&& this.constraints.ofColumn("").detail() instanceof Constraint.Collation collation) {
				this.actions.add(new TableAction.SetCollations(collation));
			}
		}
		else if (!this.cursor.isAt("FORCE", "ROW") && WITHOUT_EFFECT.stream().anyMatch(this.cursor::skip)
				|| this.cursor.is(0, "SET") && this.cursor.is(1, '(')) {
			this.cursor.rest();
		}
		else {
			do {
				tableOption();
			}
			while (!this.cursor.isAtEnd());
		}
	}

	/**
	 * Read one of MySQL's options, of which only the next id matters.
	 */
	private void tableOption() {
		this.cursor.skip("DEFAULT");
		boolean counter = this.cursor.skip("AUTO_INCREMENT");
		Cursor.require(counter || this.cursor.skipAny(TABLE_OPTIONS) || this.cursor.skip("CHARACTER", "SET"));
		this.cursor.skip('=');
		String value = this.cursor.take().text();
		if (counter) {
			Cursor.require(value.matches("\\d{1,18}"));
			this.actions.add(new TableAction.SetNextId(Long.parseLong(value)));
		}
	}

}
