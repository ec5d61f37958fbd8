package io.github.dqlite4j.versions.internal.storage;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.definitions.changes.ColumnChange;
import io.github.dqlite4j.jdbc.internal.schema.DataAccess;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * What one run of a script has read, written and altered. It is an entry of the
 * {@link AlterationLog}, and so follows merges, reverts and resets. Its kind there is
 * {@code RELABEL} of a table that does not exist, which earlier releases pass on unread.
 *
 * @param name what the library knows the migration by, such as {@code version 2}
 * @param checksum tells the runs of a repeatable script apart
 * @param script its name in messages
 * @param parent the hash of the last commit before it
 * @param commit the hash of the commit that has it; empty before there is one
 * @param steps its statements
 * @param digests the {@link RowsDigest} of each table that was uncommitted at its end.
 * They show whether its commit has later changes too. Only a database with branches has
 * them
 * @param statements its SQL, or none if it can't be run again
 * @param changes for each table that it or an earlier script of its commit has changed,
 * the digest of the changed rows, {@link #MIXED} or {@link #EXPOSED}
 */
public record MigrationRecord(String name, String checksum, String script, String parent, String commit,
		List<Step> steps, Map<String, String> digests, List<String> statements, Map<String, String> changes) {

	/**
	 * In place of a digest, for a table that has changes of others too, or in which a
	 * script may have overwritten some.
	 */
	public static final String MIXED = "";

	/**
	 * In place of a digest, for a table that others could write to during the script. No
	 * statement has overwritten what they may have written.
	 */
	public static final String EXPOSED = "?";

	/**
	 * The table of such entries.
	 */
	static final String TABLE = "vc_migration";

	/**
	 * Return whether a value of {@link #changes} is a digest, so that the scripts alone
	 * have changed the table.
	 */
	public static boolean isDigest(String changes) {
		return !changes.equals(MIXED) && !changes.equals(EXPOSED);
	}

	/**
	 * Return the records among some entries, without those that are undone.
	 */
	public static List<MigrationRecord> among(List<Alteration> entries) {
		return read(entries.stream().filter((entry) -> !entry.undone()));
	}

	/**
	 * Return the undone records among some entries, in the order in which they have run.
	 */
	public static List<MigrationRecord> undoneAmong(List<Alteration> entries) {
		List<MigrationRecord> records = new ArrayList<>(read(entries.stream().filter(Alteration::undone)));
		Collections.reverse(records);
		return records;
	}

	private static List<MigrationRecord> read(Stream<Alteration> entries) {
		return entries.filter(Alteration::isMigration).map(Alteration::original).map(MigrationRecord::read).toList();
	}

	/**
	 * Return the steps of some records.
	 */
	public static List<Step> steps(List<MigrationRecord> records) {
		return records.stream().flatMap((record) -> record.steps.stream()).toList();
	}

	/**
	 * Return the tables that data statements write to, under all their names.
	 */
	public static Set<String> writtenBy(List<Step> steps) {
		Set<String> tables = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
		for (Step step : steps) {
			if (step.access != null && step.access.kind() != DataAccess.Kind.QUERY) {
				tables.add(step.table);
				tables.addAll(step.access.sideEffects());
			}
			else if (step.is(ColumnChange.Kind.RENAME_TABLE) && tables.contains(step.table)) {
				tables.add(Objects.requireNonNull(step.change).to());
			}
		}
		return tables;
	}

	/**
	 * Return this record with other steps.
	 */
	public MigrationRecord withSteps(List<Step> others) {
		return new MigrationRecord(this.name, this.checksum, this.script, this.parent, this.commit, others,
				this.digests, this.statements, this.changes);
	}

	/**
	 * Return this record with other digests of the changed rows.
	 */
	public MigrationRecord withChanges(Map<String, String> others) {
		return new MigrationRecord(this.name, this.checksum, this.script, this.parent, this.commit, this.steps,
				this.digests, this.statements, others);
	}

	/**
	 * Return whether another record is of the same script.
	 */
	public boolean isRunOf(MigrationRecord other) {
		return this.name.equals(other.name) && this.checksum.equals(other.checksum);
	}

	/**
	 * Return the entry to store.
	 * @param history the table of the library, with which it is committed or discarded
	 */
	public Alteration toEntry(String history) {
		return new Alteration(TABLE,
				new ColumnChange(ColumnChange.Kind.RELABEL, this.name, this.checksum, history, "", content()), false);
	}

	/**
	 * Earlier releases read only the first four parts.
	 */
	String content() {
		return text(List.of(this.script, this.parent, this.steps, this.digests, this.statements, this.changes));
	}

	/**
	 * Write a value as nested lists of SQL literals.
	 */
	private static String text(@Nullable Object value) {
		Stream<?> parts;
		if (value instanceof Step step) {
			parts = Stream.of(step.table, Stream.ofNullable(step.access).toList(),
					Stream.ofNullable(step.change).toList());
		}
		else if (value instanceof DataAccess access) {
			parts = Stream.of(access.kind(), access.table(), access.assigned(), access.sideEffects(), access.reads());
		}
		else if (value instanceof DataAccess.Read read) {
			parts = Stream.of(read.table(), read.alias(), read.target(), read.combined(), read.columns(),
					read.filters());
		}
		else if (value instanceof DataAccess.Filter filter) {
			parts = Stream.of(filter.sql(), filter.columns(), filter.definitions(), filter.tables());
		}
		else if (value instanceof ColumnChange change) {
			parts = Stream.of(change.kind(), change.column(), change.from(), change.to(),
					Stream.ofNullable(change.value()).toList(), change.inputs());
		}
		else if (value instanceof Map<?, ?> map) {
			parts = map.entrySet().stream().map((each) -> List.of(each.getKey(), each.getValue()));
		}
		else if (value instanceof List<?> list) {
			parts = list.stream();
		}
		else {
			return Literals.of(value);
		}
		return parts.map(MigrationRecord::text).collect(Collectors.joining(",", "(", ")"));
	}

	private static MigrationRecord read(ColumnChange entry) {
		Node all = Node.parse(SqlTokens.all(entry.inputs()).listIterator(1));
		return new MigrationRecord(entry.column(), entry.from(), all.text(0), all.text(1),
				Objects.toString(entry.value(), ""), all.list(2, (step) -> new Step(step.text(0),
						step.optional(1, MigrationRecord::access), step.optional(2, MigrationRecord::change))),
				all.map(3), all.texts(4), all.map(5));
	}

	private static DataAccess access(Node access) {
		return new DataAccess(DataAccess.Kind.valueOf(access.text(0)), access.text(1), access.texts(2), access.texts(3),
				access.list(4,
						(read) -> new DataAccess.Read(read.text(0), read.text(1), Boolean.parseBoolean(read.text(2)),
								Boolean.parseBoolean(read.text(3)), read.texts(4),
								read.list(5, (filter) -> new DataAccess.Filter(filter.text(0), filter.texts(1),
										filter.texts(2), filter.texts(3))))));
	}

	private static ColumnChange change(Node change) {
		return new ColumnChange(ColumnChange.Kind.valueOf(change.text(0)), change.text(1), change.text(2),
				change.text(3), change.optional(4, Node::value), change.text(5));
	}

	/**
	 * A data statement or an alteration. With neither, it says that the table had
	 * uncommitted changes of others when the script began.
	 *
	 * @param table the name of the table at that time
	 * @param access what the data statement reads and writes
	 * @param change the alteration
	 */
	public record Step(String table, @Nullable DataAccess access, @Nullable ColumnChange change) {

		/**
		 * Return whether it is an alteration of some kind.
		 */
		public boolean is(ColumnChange.Kind kind) {
			return this.change != null && this.change.kind() == kind;
		}

		/**
		 * Return whether it stands for the uncommitted changes of others.
		 */
		public boolean isOfOthers() {
			return this.access == null && this.change == null;
		}

	}

	private record Node(String value, List<Node> items) {

		static Node parse(Iterator<SqlToken> tokens) {
			List<Node> items = new ArrayList<>();
			for (SqlToken token = tokens.next(); !token.is(')'); token = tokens.next()) {
				if (!token.is(',')) {
					items.add(token.is('(') ? parse(tokens) : new Node(token.name(), List.of()));
				}
			}
			return new Node("", items);
		}

		String text(int index) {
			return this.items.get(index).value;
		}

		List<String> texts(int index) {
			return list(index, Node::value);
		}

		Map<String, String> map(int index) {
			Map<String, String> map = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
			list(index, (pair) -> pair).forEach((pair) -> map.put(pair.text(0), pair.text(1)));
			return map;
		}

		<T> List<T> list(int index, Function<Node, T> item) {
			return (index < this.items.size()) ? this.items.get(index).items.stream().map(item).toList() : List.of();
		}

		<T> @Nullable T optional(int index, Function<Node, T> item) {
			return list(index, item).stream().findFirst().orElse(null);
		}

	}

}
