package io.github.dqlite4j.jdbc.internal.definitions.schemas;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredDefinitions;
import io.github.dqlite4j.jdbc.internal.definitions.steps.Refusals;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.schema.Schemas;
import io.github.dqlite4j.jdbc.internal.schema.Schemas.Kind;
import io.github.dqlite4j.jdbc.internal.schema.Schemas.Member;
import io.github.dqlite4j.jdbc.internal.schema.SearchPath;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.syntax.SequenceCommand;
import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * Creates, renames and drops schemas, and records which objects are in them. The caller
 * has the write lock.
 * <p>
 * {@code CREATE SCHEMA sales} becomes
 * {@code INSERT INTO main.dqlite_definition VALUES ('schema', 'sales', …)}.
 *
 * @param session the connection
 * @param path the schemas before the statement
 */
public record SchemaCommands(SchemaSession session, SearchPath path) {

	private Schemas schemas() {
		return this.path.schemas();
	}

	/**
	 * Run CREATE SCHEMA. A name that the application already uses for the tables of
	 * {@code public} keeps that meaning.
	 */
	public void create(Definition.CreateSchema create) throws SQLException {
		if (Set.of("main", "temp").contains(create.name())) {
			throw Refusals.unsupported("A schema " + create.name(),
					"main means every schema, and temp the temporary tables: choose another name");
		}
		String name = create.name();
		create(name);
		// if it exists but is empty, an earlier release may have created it without this
		// row
		if (schemas().hasPublicObjects() && !isPublic(name) && !schemas().isFirst(name)
				&& !this.path.announced().contains(name) && Set.of(name).containsAll(schemas().names())
				&& schemas().in(name).isEmpty()) {
			new StoredDefinitions(this.session, Schemas.FIRST).put(name, "CREATE SCHEMA " + Quoting.name(name));
		}
	}

	private void create(String name) throws SQLException {
		if (!isPublic(name) && !schemas().isCreated(name) && !(this.path.announced().contains(name)
				&& !schemas().wasCreated(name) && schemas().hasPublicObjects())) {
			new StoredDefinitions(this.session, Schemas.CREATED).put(name, "CREATE SCHEMA " + Quoting.name(name));
		}
	}

	private boolean isPublic(String name) {
		return name.equals(Schemas.PUBLIC) || name.equals(schemas().alias()) || SearchPath.isOfEngine(name);
	}

	/**
	 * Run USE. In MySQL the first name is the database of the URL, whose tables need no
	 * qualifier in later scripts.
	 * @return whether the name means {@code public}
	 */
	public boolean use(String name) throws SQLException {
		if (!isPublic(name) && schemas().alias() == null && schemas().in(name).isEmpty()) {
			new StoredDefinitions(this.session, Schemas.CREATED).remove(name);
			new StoredDefinitions(this.session, Schemas.ALIAS).put(name, "USE " + Quoting.name(name));
			return true;
		}
		create(name);
		return isPublic(name);
	}

	/**
	 * Run ALTER SCHEMA with RENAME TO.
	 */
	public void rename(String name, String newName) throws SQLException {
		this.path.require(name);
		if (!schemas().isCreated(name) || isPublic(newName) || schemas().names().contains(newName)) {
			throw Refusals.unsupported("Renaming the schema " + name + " to " + newName,
					"only a schema of CREATE SCHEMA can get a name, and only a new one: move each table with ALTER TABLE … SET SCHEMA");
		}
		forget(name);
		create(newName);
		move(schemas().in(name), newName);
	}

	/**
	 * Run SET SCHEMA. The sequences of a table move with it.
	 */
	public void move(Definition.MoveToSchema move) throws SQLException {
		this.path.require(move.schema());
		Member object = new Member(Objects.requireNonNull(DdlTarget.kind(move.object())), move.name());
		if (schemas().of(object) == null) {
			// the counter of a serial column is a part of its table
			if (move.conditional() || object.kind() == Kind.SEQUENCE && object.name().endsWith("_seq")) {
				return;
			}
			throw SqlErrors.syntax("no such " + object.kind().word() + ": " + move.name(), SqlState.UNDEFINED_TABLE);
		}
		List<Member> objects = new ArrayList<>(List.of(object));
		for (String definition : new StoredDefinitions(this.session, "owner").all()) {
			SequenceCommand sequence = SequenceCommand.parse(definition);
			if (sequence.owner() != null && Member.table(sequence.owner().table()).equals(object)) {
				objects.add(new Member(Kind.SEQUENCE, sequence.name()));
			}
		}
		move(objects, move.schema());
	}

	private void move(List<Member> objects, String schema) throws SQLException {
		for (Member object : objects) {
			record(object, schema);
		}
		// other connections keep their translations until the engine's schema changes
		this.session.executeStored(List.of("CREATE VIEW main.dqlite_moved AS SELECT 1", "DROP VIEW main.dqlite_moved"));
	}

	/**
	 * Run DROP SCHEMA, but for its objects.
	 * @return the statements that drop those
	 */
	public List<String> drop(Definition.DropSchemas drop) throws SQLException {
		List<Member> objects = new ArrayList<>();
		for (String name : drop.names()) {
			if (!drop.conditional() && schemas().hasPublicObjects()) {
				this.path.require(name);
			}
			if (!name.equals(Schemas.PUBLIC) && this.path.meansPublic(name) && schemas().hasPublicObjects()) {
				throw Refusals.unsupported("Dropping the schema " + name + ", which is another name for public,",
						"use DROP TABLE for each table that is meant");
			}
			if (name.equals(Schemas.PUBLIC) && schemas().hasPublicObjects()
					&& this.path.announced().stream().anyMatch(this.path::meansPublic)) {
				throw Refusals.unsupported(
						"Dropping the schema public while its tables also have the name of another one",
						"use DROP TABLE for each table that is meant");
			}
			List<Member> members = schemas().in(name);
			if (!members.isEmpty() && !drop.cascades()) {
				throw SqlErrors.state(
						"The schema " + name + " can't be dropped, because it has the " + members.get(0).kind().word()
								+ " " + members.get(0).name() + ". Drop that first, or add CASCADE",
						SqlState.DEPENDENT_OBJECTS_STILL_EXIST);
			}
			// a first script may clear its schema, and Flyway then needs its history
			if (!members.stream().allMatch((member) -> member.name().endsWith("flyway_schema_history"))) {
				objects.addAll(members);
			}
			forget(name);
		}
		List<String> statements = new ArrayList<>();
		for (String type : List.of("view", "table")) {
			addDrop(statements, type, this.session.texts(
					"SELECT name FROM pragma_table_list WHERE schema = 'main' AND replace(type, 'virtual', 'table') = ?",
					type)
				.stream()
				.filter((name) -> objects.contains(Member.table(name))));
		}
		for (Kind kind : List.of(Kind.SEQUENCE, Kind.FUNCTION, Kind.TYPE)) {
			addDrop(statements, kind.word(),
					objects.stream().filter((object) -> object.kind() == kind).map(Member::name));
		}
		return statements;
	}

	private void forget(String name) throws SQLException {
		if (schemas().isFirst(name)) {
			new StoredDefinitions(this.session, Schemas.FIRST).remove(name);
		}
		if (schemas().isCreated(name)) {
			new StoredDefinitions(this.session, Schemas.CREATED).remove(name);
			new StoredDefinitions(this.session, Schemas.FORMER).put(name, "DROP SCHEMA " + Quoting.name(name));
		}
	}

	private static void addDrop(List<String> statements, String object, Stream<String> names) {
		String list = names.map(Quoting::name).collect(Collectors.joining(", "));
		if (!list.isEmpty()) {
			statements.add("DROP " + object + " IF EXISTS " + list + " CASCADE");
		}
	}

	/**
	 * Put what a statement has created or renamed into a schema, and forget what it has
	 * dropped.
	 */
	public void recordChanges(String schema) throws SQLException {
		Schemas now = Schemas.read(this.session::rows);
		for (Member object : now.dropped()) {
			record(object, Schemas.PUBLIC);
		}
		for (Member object : now.objects()) {
			if (schemas().of(object) == null) {
				record(object, schema);
				if (!schemas().hasPublicObjects()) {
					create(schema);
				}
			}
		}
	}

	private void record(Member object, String schema) throws SQLException {
		StoredDefinitions rows = new StoredDefinitions(this.session, object.kind().rowKind());
		if (isPublic(schema)) {
			rows.remove(object.name());
		}
		else {
			rows.put(object.name(), schema);
		}
	}

}
