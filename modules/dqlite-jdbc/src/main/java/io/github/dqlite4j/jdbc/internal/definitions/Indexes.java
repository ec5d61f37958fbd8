package io.github.dqlite4j.jdbc.internal.definitions;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.schema.SchemaChange;
import io.github.dqlite4j.jdbc.internal.schema.SchemaSession;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs CREATE INDEX. Names of indexes belong to the database here, and to a table in
 * MySQL: a name that another table has is stored as {@code table.name}.
 */
final class Indexes {

	private static final Logger logger = LoggerFactory.getLogger(Indexes.class);

	private static final String STATEMENT = "CREATE INDEX";

	/**
	 * PostgreSQL shortens the names that it makes up to this length.
	 */
	private static final int MAX_NAME_LENGTH = 63;

	private static final Set<String> ORDERED_METHODS = Set.of("BTREE", "HASH", "BRIN");

	private static final Set<String> WITH_VALUE = Set.of("INCLUDE", "WITH", "TABLESPACE", "COMMENT", "ALGORITHM",
			"LOCK", "KEY_BLOCK_SIZE");

	private final String sql;

	private final SqlTokens tokens;

	private boolean unique;

	private boolean nullsEqual;

	private boolean conditional;

	/**
	 * Whether SQLite can't read the statement as it is.
	 */
	private boolean foreign;

	private String method = "BTREE";

	private String name = "";

	private String table = "";

	private List<IndexTerm> terms = List.of();

	private String condition = "";

	private Indexes(String sql) {
		this.sql = sql;
		this.tokens = new SqlTokens(sql);
	}

	/**
	 * Return the steps, or {@code null} if the engine can have the statement as it is.
	 */
	static @Nullable SchemaChange plan(String sql) throws SQLException {
		Indexes index = new Indexes(sql);
		if (!index.readHead()) {
			return null;
		}
		index.readBody();
		return (index.conditional && !index.foreign) ? null : index::create;
	}

	private boolean note(boolean found) {
		this.foreign |= found;
		return found;
	}

	private boolean readHead() {
		SqlTokens tokens = this.tokens;
		tokens.skip("CREATE");
		this.unique = tokens.skip("UNIQUE");
		readNulls();
		if (note(tokens.isAny(Set.of("FULLTEXT", "SPATIAL", "HASH")))) {
			this.method = tokens.takeName().toUpperCase(Locale.ROOT);
		}
		tokens.skip("INDEX");
		note(tokens.skip("CONCURRENTLY"));
		this.conditional = tokens.skip("IF", "NOT", "EXISTS");
		if (!note(tokens.isAt("ON"))) {
			note(tokens.isAny(ForeignColumn.RESERVED));
			this.name = tokens.takeQualifiedName();
		}
		readMethod();
		boolean complete = tokens.skip("ON");
		note(tokens.skip("ONLY") || tokens.isAny(ForeignColumn.RESERVED));
		int position = tokens.position();
		this.table = tokens.takeQualifiedName();
		note(tokens.position() > position + 1);
		readMethod();
		return complete && tokens.is('(');
	}

	private boolean readMethod() {
		boolean found = note(this.tokens.skip("USING"));
		this.method = found ? this.tokens.takeName().toUpperCase(Locale.ROOT) : this.method;
		return found;
	}

	private boolean readNulls() {
		boolean equal = this.tokens.skip("NULLS", "NOT", "DISTINCT");
		this.nullsEqual |= equal;
		return note(equal || this.tokens.skip("NULLS", "DISTINCT"));
	}

	private void readBody() throws SQLException {
		SqlTokens tokens = this.tokens;
		List<String> written = tokens.takeItems();
		this.terms = written.stream().map(IndexTerm::of).toList();
		note(!written.equals(this.terms.stream().map((term) -> term.stored(this.unique)).toList()));
		while (!tokens.isAtEnd()) {
			if (tokens.isAt("WHERE")) {
				this.condition = " " + tokens.takeRest();
			}
			else if (note(tokens.skipAny(WITH_VALUE))) {
				tokens.skip('=');
				tokens.skipOne();
			}
			else if (!readMethod() && !readNulls() && !note(tokens.skipAny(Set.of("VISIBLE", "INVISIBLE")))) {
				throw Refusals.unexpected(tokens, STATEMENT);
			}
		}
	}

	private void create(SchemaSession session) throws SQLException {
		String stored = this.name.isEmpty() ? StoredObject.freeName(session, generatedName()) : storedName(session);
		if (!this.foreign && stored.equals(this.name)) {
			session.executeWithoutRules(this.sql);
			return;
		}
		session.executeWithoutRules("CREATE " + (this.unique ? "UNIQUE " : "") + "INDEX "
				+ (this.conditional ? "IF NOT EXISTS " : "") + Quoting.name(stored) + " ON " + Quoting.name(this.table)
				+ ((this.unique || ORDERED_METHODS.contains(this.method)) ? orderedBody() : emptyBody(session)));
	}

	private String generatedName() {
		String columns = this.terms.stream().map(IndexTerm::label).collect(Collectors.joining("_"));
		int room = MAX_NAME_LENGTH - "__idx".length();
		int ofColumns = Math.min(columns.length(), Math.max(room / 2, room - this.table.length()));
		return this.table.substring(0, Math.min(this.table.length(), room - ofColumns)) + "_"
				+ columns.substring(0, ofColumns) + "_idx";
	}

	private String storedName(SchemaSession session) throws SQLException {
		StoredObject other = this.conditional ? null : StoredObject.named(session, this.name);
		if (other == null || other.type().equals("index") && other.table().equalsIgnoreCase(this.table)
				&& !this.name.contains(".")) {
			return this.name;
		}
		return this.name.contains(".") ? StoredObject.freeName(session, this.name) : this.table + "." + this.name;
	}

	private String orderedBody() {
		List<String> values = new ArrayList<>();
		for (IndexTerm term : this.terms) {
			String value = term.value(this.unique);
			values.add((this.unique && this.nullsEqual) ? value + " IS NULL, ifnull(" + value + ", 0)" + term.order()
					: term.stored(this.unique));
		}
		return " (" + String.join(", ", values) + ")" + this.condition;
	}

	/**
	 * An index for words, documents or shapes would serve no query here. It exists for
	 * DROP INDEX, but holds no rows.
	 */
	private String emptyBody(SchemaSession session) throws SQLException {
		List<String> columns = session.texts("SELECT name FROM pragma_table_xinfo(?)", this.table);
		String column = this.terms.stream()
			.flatMap((term) -> SqlTokens.all(term.expression()).stream())
			.filter((token) -> token.type() != SqlToken.Type.LITERAL)
			.map(SqlToken::name)
			.filter((word) -> columns.stream().anyMatch(word::equalsIgnoreCase))
			.findFirst()
			.orElse(this.terms.isEmpty() ? "" : this.terms.get(0).expression());
		logger.warn("There are no {} indexes: that on {}.{} is created empty, and queries read the whole table",
				this.method, this.table, column);
		return " (" + Quoting.identifier(column) + ") WHERE 0";
	}

}
