package io.github.dqlite4j.jdbc.internal.definitions.schemas;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.model.ObjectName;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredSchema;
import io.github.dqlite4j.jdbc.internal.definitions.steps.Refusals;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.schema.Schemas;
import io.github.dqlite4j.jdbc.internal.schema.Schemas.Member;
import io.github.dqlite4j.jdbc.internal.schema.SearchPath;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.syntax.NameUse;
import io.github.dqlite4j.jdbc.internal.syntax.Parsed;
import io.github.dqlite4j.jdbc.internal.syntax.SchemaNames;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import org.jspecify.annotations.Nullable;

/**
 * Compares the names of a statement with the schemas of their objects. The engine ignores
 * schemas, so it would take an object of another one for that which is meant.
 */
public final class SchemaPlacement {

	private final SchemaSession session;

	private final SearchPath path;

	private final SqlStatement statement;

	private final Consumer<String> warnings;

	/**
	 * The names that are not checked yet.
	 */
	private final List<NameUse> mentions;

	private String schema;

	/**
	 * Prepare the check of a statement. It only reads from the session.
	 */
	public SchemaPlacement(SchemaSession session, SearchPath path, SqlStatement statement, Consumer<String> warnings) {
		this.session = session;
		this.path = path;
		this.statement = statement;
		this.warnings = warnings;
		this.mentions = new ArrayList<>(SchemaNames.in(statement));
		this.schema = path.current();
	}

	/**
	 * Return the schema of the objects that the checked statement creates.
	 */
	public String schema() {
		return this.schema;
	}

	/**
	 * Check a definition.
	 * @return the text to run, or {@code null} if IF EXISTS leaves nothing to do
	 * @throws SQLException if it means an object of another schema, or would create a
	 * second one of a name
	 */
	public @Nullable String check(Parsed<Statement> parsed) throws SQLException {
		Statement tree = parsed.tree();
		if (tree instanceof Definition.Drop drop && drop.object().equals("INDEX") && drop.table() == null) {
			return dropIndexes(drop);
		}
		if (tree instanceof Definition.RenameIndex rename) {
			String index = index(rename.index().text(), rename.conditional());
			return (index != null) ? "ALTER INDEX " + (rename.conditional() ? "IF EXISTS " : "") + Quoting.name(index)
					+ " RENAME TO " + Quoting.name(rename.newName()) : null;
		}
		List<DdlTarget> subjects = DdlTarget.of(tree);
		List<String> meant = new ArrayList<>();
		for (int i = 0; i < subjects.size(); i++) {
			String before = this.schema;
			if (isMeant(subjects.get(i))) {
				meant.add((tree instanceof Definition.Drop drop) ? drop.texts().get(i) : "");
			}
			if (tree instanceof Definition.RenameTables && i > 0 && !before.equals(this.schema)) {
				throw Refusals.unsupported("RENAME TABLE in several schemas", "write a statement for each table");
			}
		}
		if (meant.size() < subjects.size()) {
			return (tree instanceof Definition.Drop drop) ? drop(drop, meant) : null;
		}
		// other objects stand behind the same words as tables
		checkTables((name) -> ObjectName.isAmong(name, parsed.tables()));
		return (tree instanceof Statement.Index index && index.written().conditional()) ? createIndex(index)
				: this.statement.sql();
	}

	/**
	 * Return the schema that is written before a name.
	 */
	private String take(String name) {
		for (int i = 0; i < this.mentions.size(); i++) {
			NameUse mention = this.mentions.get(i);
			if (mention.name().equalsIgnoreCase(name)) {
				return this.mentions.remove(i).schema();
			}
		}
		return "";
	}

	private boolean isMeant(DdlTarget subject) throws SQLException {
		Member object = objectOf(subject);
		String written = take(object.name());
		String actual = this.path.schemas().of(object);
		if (!written.isEmpty() && (subject.creates() || !subject.conditional())) {
			this.path.require(written);
		}
		if (subject.creates()) {
			this.schema = written.isEmpty() ? this.schema : written;
			requireFree(object);
			return true;
		}
		if (actual == null || written.isEmpty() && isTemporary(object)) {
			return true;
		}
		if (subject.conditional() && !exists(written, actual, object.name())) {
			return false;
		}
		check(written, object);
		this.schema = actual;
		if (subject.newName() != null) {
			String moved = take(subject.newName());
			this.schema = moved.isEmpty() ? actual : moved;
			this.path.require(this.schema);
			requireFree(new Member(object.kind(), subject.newName()));
		}
		return true;
	}

	/**
	 * {@code ALTER TABLE s RENAME TO …} means the sequence {@code s} if there is no such
	 * table.
	 */
	private Member objectOf(DdlTarget subject) {
		Member object = subject.object();
		boolean renamesMissingTable = subject.newName() != null && object.equals(Member.table(object.name()))
				&& this.path.schemas().of(object) == null && !isTemporary(object);
		return renamesMissingTable ? new Member(Schemas.Kind.SEQUENCE, object.name()) : object;
	}

	private void requireFree(Member object) throws SQLException {
		String actual = this.path.schemas().of(object);
		String wanted = "The " + object.kind().word() + " " + this.schema + "." + object.name();
		if (actual == null || actual.equals(this.schema) || SearchPath.isOfEngine(this.schema)
				|| this.schema.equals(this.path.schemas().alias()) && actual.equals(Schemas.PUBLIC)) {
			return;
		}
		String unrecorded = this.path.unrecorded(this.schema, object);
		if (unrecorded != null) {
			this.warnings.accept(unrecorded);
			return;
		}
		if (!this.path.finds(this.schema, actual)) {
			throw SqlErrors.syntax(wanted + " can't exist beside " + actual + "." + object.name()
					+ ": a name is unique across the schemas of a database. Rename one, or give each tenant a database of its own. If they are the same, write its schema or set spring.datasource.hikari.schema"
					+ this.path.earlierRelease(this.schema, actual), SqlState.DUPLICATE_TABLE);
		}
		this.warnings.accept(wanted + " is taken for " + actual + "." + object.name()
				+ ", because its schema was chosen before it was created. To keep them apart, run CREATE SCHEMA first");
	}

	/**
	 * Answer IF EXISTS. Without any schema it is not known which one the author's
	 * database would have searched.
	 */
	private boolean exists(String written, String actual, String name) throws SQLException {
		if (written.isEmpty() && this.path.names().isEmpty() && !this.path.finds(Schemas.PUBLIC, actual)) {
			throw SqlErrors.syntax("IF EXISTS " + name + " may or may not mean " + actual + "." + name
					+ ": write that name or public." + name + ", or set the search_path", SqlState.AMBIGUOUS_ALIAS);
		}
		for (String asked : written.isEmpty() ? this.path.names() : List.of(written)) {
			if (!this.path.finds(written, actual) && this.path.unrecorded(asked, Member.table(name)) != null) {
				this.warnings.accept(
						"IF EXISTS leaves public.%1$s alone. If that is %2$s.%1$s of an earlier release, run ALTER TABLE public.%1$s SET SCHEMA %2$s"
							.formatted(name, asked));
			}
		}
		return this.path.finds(written, actual);
	}

	/**
	 * Check the tables that the statement reads or writes.
	 * @param isTable whether a name without a schema is one
	 */
	public void checkTables(Predicate<String> isTable) throws SQLException {
		List<String> queries = SchemaNames.commonTables(this.mentions);

		for (NameUse mention : this.mentions) {
			boolean qualified = !mention.schema().isEmpty();
			if (qualified) {
				this.path.require(mention.schema());
			}
			if (mention.isTable() && (qualified || !queries.contains(mention.name()) && isTable.test(mention.name()))) {
				check(mention.schema(), Member.table(mention.name()));
			}
			else if (qualified) {
				check(mention.schema(), new Member(Schemas.Kind.TYPE, mention.name()));
			}
		}
	}

	private void check(String written, Member object) throws SQLException {
		if (!written.isEmpty() && !SearchPath.isOfEngine(written) && isTemporary(object)) {
			throw SqlErrors.syntax("A temporary table hides " + written + "." + object.name()
					+ ": give it another name, or write main." + object.name(), SqlState.AMBIGUOUS_ALIAS);
		}
		String actual = this.path.schemas().of(object);
		if (actual != null && !this.path.finds(written, actual) && !(written.isEmpty() && isTemporary(object))) {
			String warning = this.path.check(written, object);
			if (warning != null) {
				this.warnings.accept(warning);
			}
		}
	}

	private boolean isTemporary(Member object) {
		return this.path.schemas().isTemporary(object);
	}

	/**
	 * An index is stored as {@code table.name} if another table has one of its name.
	 */
	private List<SchemaObject> indexes(String name) throws SQLException {
		return new StoredSchema(this.session)
			.objects("type = 'index' AND lower(?) IN (lower(name), lower(substr(name, instr(name, '.') + 1)))", name);
	}

	private String schemaOf(SchemaObject index) {
		return Objects.requireNonNullElse(this.path.schemas().of(Member.table(index.table())), this.schema);
	}

	private @Nullable String createIndex(Statement.Index index) throws SQLException {
		List<SchemaObject> others = indexes(index.name());
		if (others.stream().anyMatch((other) -> this.path.finds(this.schema, schemaOf(other)))) {
			return null;
		}
		return others.isEmpty() ? this.statement.sql()
				: this.statement.sql().replaceFirst("(?i)\\bIF\\s+NOT\\s+EXISTS\\b", "");
	}

	/**
	 * Return the stored name of an index, or {@code null} if only other schemas have one.
	 */
	private @Nullable String index(String name, boolean conditional) throws SQLException {
		String written = take(name);
		List<SchemaObject> indexes = indexes(name);
		for (String asked : written.isEmpty()
				? Stream.concat(Stream.of(this.schema), this.path.names().stream()).toList() : List.of(written)) {
			for (SchemaObject index : indexes) {
				if (this.path.finds(asked, schemaOf(index))) {
					return index.name();
				}
			}
		}
		if (indexes.isEmpty()) {
			return name;
		}
		String actual = schemaOf(indexes.get(0));
		if (conditional && !exists(written, actual, name)) {
			return null;
		}
		if (indexes.size() > 1 || !this.path.finds(written, actual) && this.path
			.unrecorded(written.isEmpty() ? this.schema : written, Member.table(indexes.get(0).table())) == null) {
			throw SqlErrors.syntax("The index " + (written.isEmpty() ? this.schema : written) + "." + name
					+ " does not exist: write " + actual + "." + name + " if that is meant", SqlState.UNDEFINED_OBJECT);
		}
		return indexes.get(0).name();
	}

	private @Nullable String dropIndexes(Definition.Drop drop) throws SQLException {
		List<String> stored = new ArrayList<>();
		for (String name : drop.texts()) {
			Stream.ofNullable(index(name, drop.conditional())).forEach(stored::add);
		}
		return stored.equals(drop.texts()) ? this.statement.sql() : drop(drop, stored);
	}

	private static @Nullable String drop(Definition.Drop drop, List<String> names) {
		return names.isEmpty() ? null : "DROP " + drop.object() + (drop.conditional() ? " IF EXISTS " : " ")
				+ ObjectName.list(names) + (drop.cascades() ? " CASCADE" : "");
	}

}
