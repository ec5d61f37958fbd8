package io.github.dqlite4j.jdbc.internal.definitions.schemas;

import java.util.List;
import java.util.stream.IntStream;

import io.github.dqlite4j.jdbc.internal.schema.Schemas.Kind;
import io.github.dqlite4j.jdbc.internal.schema.Schemas.Member;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.syntax.Identifier;
import io.github.dqlite4j.jdbc.internal.syntax.SequenceCommand;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.TableAction;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import org.jspecify.annotations.Nullable;

/**
 * What a definition is about.
 *
 * @param object the object
 * @param creates whether the statement creates it
 * @param conditional whether the statement succeeds both with and without it
 * @param newName the name that it gets, or {@code null}
 */
public record DdlTarget(Member object, boolean creates, boolean conditional, @Nullable String newName) {

	/**
	 * Return the subjects of a statement. That of an index or a trigger is its table.
	 */
	public static List<DdlTarget> of(Statement tree) {
		if (tree instanceof TableDefinition table) {
			return table.isTemporary() ? List.of() : created(Kind.TABLE, table.head());
		}
		if (tree instanceof Statement.Derived derived) {
			return created(Kind.TABLE, derived.written().head());
		}
		if (tree instanceof Definition.CreateType type) {
			return created(Kind.TYPE, type.head());
		}
		if (tree instanceof Definition.CreateFunction function) {
			return created(Kind.FUNCTION, function.head());
		}
		if (tree instanceof SequenceCommand sequence) {
			return List.of(new DdlTarget(new Member(Kind.SEQUENCE, sequence.name()),
					sequence.verb() == SequenceCommand.Verb.CREATE, sequence.conditional(), sequence.newName()));
		}
		if (tree instanceof Definition.AlterTable alter) {
			String newName = (alter.actions().size() == 1
					&& alter.actions().get(0) instanceof TableAction.RenameTable rename) ? rename.newName() : null;
			return List.of(new DdlTarget(Member.table(alter.table().text()), false, alter.conditional(), newName));
		}
		if (tree instanceof Definition.RenameTables rename) {
			return IntStream.range(0, rename.tables().size())
				.mapToObj((i) -> new DdlTarget(Member.table(rename.tables().get(i).text()), false, false,
						rename.newNames().get(i)))
				.toList();
		}
		if (tree instanceof Definition.RenameType rename) {
			return List.of(new DdlTarget(new Member(Kind.TYPE, rename.type()), false, false, rename.newName()));
		}
		return used(tree);
	}

	private static List<DdlTarget> used(Statement tree) {
		if (tree instanceof Definition.Drop drop) {
			return (drop.table() != null) ? used(Kind.TABLE, false, List.of(drop.table().text()))
					: used(kind(drop.object()), drop.conditional(), drop.texts());
		}
		if (tree instanceof Definition.MoveToSchema move) {
			return used(kind(move.object()), move.conditional(), List.of(move.name()));
		}
		if (tree instanceof Definition.Truncate truncate) {
			return used(Kind.TABLE, false, truncate.tables().stream().map(Identifier::text).toList());
		}
		if (tree instanceof Statement.Index index) {
			return used(Kind.TABLE, false, List.of(index.table()));
		}
		if (tree instanceof Definition.Trigger trigger) {
			return used(Kind.TABLE, false, List.of(trigger.table().text()));
		}
		if (tree instanceof Definition.AddLabel label) {
			return used(Kind.TYPE, false, List.of(label.type()));
		}
		return (tree instanceof Definition.RenameLabel label) ? used(Kind.TYPE, false, List.of(label.type()))
				: List.of();
	}

	private static List<DdlTarget> used(@Nullable Kind kind, boolean conditional, List<String> names) {
		return (kind == null) ? List.of()
				: names.stream()
					.map((name) -> new DdlTarget(new Member(kind, name), false, conditional, null))
					.toList();
	}

	private static List<DdlTarget> created(Kind kind, Definition.Head head) {
		return head.temporary() ? List.of() : List
			.of(new DdlTarget(new Member(kind, head.name().text()), true, head.conditional() || head.replaces(), null));
	}

	/**
	 * Return the kind for a word behind ALTER or DROP, unless such an object belongs to a
	 * table.
	 */
	static @Nullable Kind kind(String object) {
		return switch (object) {
			case "TABLE", "VIEW" -> Kind.TABLE;
			case "SEQUENCE" -> Kind.SEQUENCE;
			case "TYPE", "DOMAIN" -> Kind.TYPE;
			case "FUNCTION" -> Kind.FUNCTION;
			default -> null;
		};
	}

}
