package io.github.dqlite4j.versions.internal.storage;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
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
 * They show whether its commit has later changes too
 */
public record MigrationRecord(String name, String checksum, String script, String parent, String commit,
		List<Step> steps, Map<String, String> digests) {

	/**
	 * The table of such entries.
	 */
	static final String TABLE = "vc_migration";

	/**
	 * Return the records among some entries, without those that are undone.
	 */
	public static List<MigrationRecord> among(List<Alteration> entries) {
		return entries.stream()
			.filter((entry) -> entry.isMigration() && !entry.undone())
			.map(Alteration::original)
			.map(MigrationRecord::read)
			.toList();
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
		List<List<String>> pairs = this.digests.entrySet()
			.stream()
			.map((each) -> List.of(each.getKey(), each.getValue()))
			.toList();
		return new Alteration(TABLE, new ColumnChange(ColumnChange.Kind.RELABEL, this.name, this.checksum, history, "",
				text(List.of(this.script, this.parent, this.steps, pairs))), false);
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
		Map<String, String> digests = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
		all.list(3, (pair) -> pair).forEach((pair) -> digests.put(pair.text(0), pair.text(1)));
		return new MigrationRecord(entry.column(), entry.from(), all.text(0), all.text(1),
				Objects.toString(entry.value(), ""), all.list(2, (step) -> new Step(step.text(0),
						step.optional(1, MigrationRecord::access), step.optional(2, MigrationRecord::change))),
				digests);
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

		<T> List<T> list(int index, Function<Node, T> item) {
			return this.items.get(index).items.stream().map(item).toList();
		}

		<T> @Nullable T optional(int index, Function<Node, T> item) {
			return list(index, item).stream().findFirst().orElse(null);
		}

	}

}
