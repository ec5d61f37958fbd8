package io.github.dqlite4j.jdbc.internal.syntax;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.syntax.NameUse.Role;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition.Item;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition.Option;
import org.jspecify.annotations.Nullable;

/**
 * Parses the list of a table, and the options behind it. It never fails, so that the
 * parts of any stored or faulty definition can be found.
 */
final class TableParser {

	/**
	 * Options with one value that only say how the rows are stored.
	 */
	private static final Set<String> STORAGE = Set.of("ENGINE", "CHARSET", "COMMENT", "ROW_FORMAT", "TABLESPACE",
			"USING", "WITH", "AVG_ROW_LENGTH", "CHECKSUM", "COMPRESSION", "DELAY_KEY_WRITE", "KEY_BLOCK_SIZE",
			"MAX_ROWS", "MIN_ROWS", "PACK_KEYS", "PAGE_CHECKSUM", "STATS_AUTO_RECALC", "STATS_PERSISTENT",
			"STATS_SAMPLE_PAGES", "TRANSACTIONAL");

	/**
	 * Words before TABLE that only say where the rows are kept.
	 */
	private static final Set<String> PLACES = Set.of("UNLOGGED", "CACHED", "MEMORY", "GLOBAL", "LOCAL");

	private final Cursor cursor;

	private final ConstraintParser constraints;

	TableParser(Cursor cursor) {
		this.cursor = cursor;
		this.constraints = new ConstraintParser(cursor);
	}

	/**
	 * Read a whole text that may create a table, or add to one.
	 */
	TableDefinition stored() {
		Definition.Head none = new Definition.Head(new Identifier(this.cursor.place(0, 0), List.of()), false, false,
				false, List.of());
		if (this.cursor.skip("ALTER", "TABLE")) {
			Definition.Head head = new Definition.Head(this.cursor.identifier(), false, false, false, List.of());
			boolean adds = this.cursor.skip("ADD", "COLUMN") || this.cursor.skip("ADD");
			Item item = adds ? item() : null;
			return (item != null)
					? new TableDefinition(this.cursor.whole(), head, item.place(), List.of(item), List.of())
					: withoutList(head);
		}
		if (!this.cursor.skip("CREATE")) {
			return withoutList(none);
		}
		boolean virtual = this.cursor.skip("VIRTUAL");
		Definition.Head head = head();
		if (head == null) {
			return withoutList(none);
		}
		while (!this.cursor.isAtEnd() && !this.cursor.is(0, '(') && !this.cursor.is(0, "AS")) {
			this.cursor.take();
		}
		return this.cursor.is(0, '(') ? list(head, virtual) : withoutList(head);
	}

	private TableDefinition withoutList(Definition.Head head) {
		return new TableDefinition(this.cursor.whole(), head,
				this.cursor.place(this.cursor.start(), this.cursor.start()), List.of(), List.of());
	}

	/**
	 * Read from behind CREATE to the name of the table.
	 * @return {@code null} if something else is created
	 */
	Definition.@Nullable Head head() {
		List<Place> ignored = new ArrayList<>();
		boolean temporary = false;
		while (!this.cursor.skip("TABLE")) {
			if (this.cursor.skipAny(PLACES)) {
				ignored.add(this.cursor.previous());
			}
			else if (this.cursor.skipAny(Definition.Head.TEMPORARY)) {
				temporary = true;
			}
			else {
				return null;
			}
		}
		boolean conditional = this.cursor.skip("IF", "NOT", "EXISTS");
		return new Definition.Head(this.cursor.identifier(Role.TABLE), false, conditional, temporary, ignored);
	}

	/**
	 * Read from the opening parenthesis to the end.
	 */
	TableDefinition list(Definition.Head head, boolean virtual) {
		int start = this.cursor.take().end();
		List<Item> items = new ArrayList<>();
		do {
			items.add(item());
		}
		while (this.cursor.skip(','));
		Place body = this.cursor.place(start, this.cursor.start());
		if (!this.cursor.skip(')')) {
			this.cursor.stop();
		}
		List<Option> options = new ArrayList<>(
				virtual ? List.of(new Option(body.behind(), Option.Kind.VIRTUAL, "")) : List.of());
		while (!this.cursor.isAtEnd()) {
			if (!this.cursor.skip(',') && !this.cursor.skip("DEFAULT")) {
				options.add(option());
			}
		}
		return new TableDefinition(this.cursor.whole(), head, body, items, options);
	}

	boolean isAtConstraint() {
		return this.constraints.isAtConstraint();
	}

	/**
	 * Read up to the next comma or closing parenthesis.
	 */
	Item item() {
		int padding = this.cursor.previousEnd();
		int start = this.cursor.start();
		int outer = this.cursor.limit(this.cursor.lengthBefore(','));
		TableDefinition.Column column = (this.cursor.isAtEnd() || isAtConstraint()) ? null
				: column(this.cursor.identifier());
		List<Constraint> list = (column != null) ? column.constraints() : new ArrayList<>();
		while (!this.cursor.isAtEnd()) {
			list.add(this.constraints.ofTable());
		}
		this.cursor.restore(outer);
		return new Item(this.cursor.since(start), this.cursor.place(padding, this.cursor.start()), column, list);
	}

	/**
	 * Read from behind the name of a column to the end.
	 */
	TableDefinition.Column column(Identifier name) {
		Cursor.Mark atType = this.cursor.mark();
		TypeName type = new TypeParser(this.cursor).ofColumn();
		Cursor.Mark behindType = this.cursor.mark();
		this.cursor.returnTo(atType);
		Constraint.Identity identity = null;
		while (identity == null && this.cursor.start() < type.place().end()) {
			identity = this.constraints.identity(true);
			this.cursor.skipOne();
		}
		this.cursor.returnTo(behindType);
		List<Constraint> clauses = new ArrayList<>();
		while (!this.cursor.isAtEnd()) {
			Constraint clause = this.constraints.ofColumn(name.text());
			identity = (identity == null && clause.detail() instanceof Constraint.Identity found) ? found : identity;
			clauses.add(clause);
		}
		return new TableDefinition.Column(this.cursor.since(name.place().start()), name, type, identity, clauses);
	}

	private Option option() {
		int start = this.cursor.start();
		Option.Kind kind = this.cursor.skip("COLLATE") ? Option.Kind.COLLATE
				: this.cursor.skip("AUTO_INCREMENT") ? Option.Kind.AUTO_INCREMENT
						: (!this.cursor.isAt("WITH", "SYSTEM")
								&& (this.cursor.skip("CHARACTER", "SET") || this.cursor.skipAny(STORAGE)))
										? Option.Kind.STORAGE : null;
		if (kind == null) {
			kind = withoutValue();
			return new Option(this.cursor.since(start), kind, "");
		}
		this.cursor.skip('=');
		String value = this.cursor.isAtEnd() ? "" : this.cursor.token().name();
		this.cursor.skipOne();
		return new Option(this.cursor.since(start), kind, value);
	}

	private Option.Kind withoutValue() {
		if (this.cursor.skip("WITHOUT", "ROWID")) {
			return Option.Kind.WITHOUT_ROWID;
		}
		if (this.cursor.skip("STRICT")) {
			return Option.Kind.STRICT;
		}
		if (this.cursor.skip("WITHOUT", "OIDS") || this.cursor.skip("ON", "COMMIT", "PRESERVE", "ROWS")) {
			return Option.Kind.STORAGE;
		}
		Option.Kind kind = this.cursor.is(0, "PARTITION") ? Option.Kind.PARTITION_BY : this.cursor.is(0, "INHERITS")
				? Option.Kind.INHERITS : this.cursor.isAt("ON", "COMMIT") ? Option.Kind.ON_COMMIT : Option.Kind.UNKNOWN;
		if (kind == Option.Kind.UNKNOWN) {
			this.cursor.stop();
		}
		this.cursor.rest();
		return kind;
	}

}
