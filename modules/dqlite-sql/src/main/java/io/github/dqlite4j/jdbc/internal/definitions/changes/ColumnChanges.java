package io.github.dqlite4j.jdbc.internal.definitions.changes;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.definitions.changes.ColumnChange.Kind;
import io.github.dqlite4j.jdbc.internal.definitions.model.ColumnDraft;
import io.github.dqlite4j.jdbc.internal.definitions.model.TableDraft;
import io.github.dqlite4j.jdbc.internal.schema.EnumColumn;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.TableAction;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * Finds out what an ALTER TABLE or ALTER TYPE has done to the stored columns of a table.
 */
public final class ColumnChanges {

	private final TableDraft before;

	private final TableDraft after;

	private final List<TableAction> actions;

	private ColumnChanges(List<TableAction> actions, String before, String after) {
		this.before = draft(before);
		this.after = draft(after);
		this.actions = actions;
	}

	private static TableDraft draft(String sql) {
		return new TableDraft(new SchemaObject("main", "table", "", "", sql));
	}

	/**
	 * Return the changes of a statement, in an order in which they can be made one by
	 * one.
	 * @param before the stored definition of the table before the statement
	 * @param after that after it
	 */
	public static List<ColumnChange> of(Statement statement, String before, String after) {
		if (statement instanceof Definition.RenameLabel rename) {
			return stored(draft(before))
				.filter((column) -> rename.type().equalsIgnoreCase(EnumColumn.name(column.type())))
				.map((column) -> new ColumnChange(Kind.RELABEL, column.name(), rename.label(), rename.newLabel(), "",
						""))
				.toList();
		}
		return new ColumnChanges((statement instanceof Definition.AlterTable alter) ? alter.actions() : List.of(),
				before, after)
			.all();
	}

	/**
	 * Return the conversions of rows that are copied from one stored definition to
	 * another.
	 */
	public static List<ColumnChange> copying(String from, String to) {
		return new ColumnChanges(List.of(), from, to).all()
			.stream()
			.filter((change) -> change.kind() == Kind.CONVERT)
			.toList();
	}

	/**
	 * Return the changes that would add the columns of a stored definition.
	 */
	public static List<ColumnChange> creating(String sql) {
		TableDraft table = draft(sql);
		return stored(table).map((column) -> adding(table, column)).toList();
	}

	private static Stream<ColumnDraft> stored(TableDraft table) {
		return table.columns().stream().filter((column) -> !column.isGenerated());
	}

	private static ColumnChange adding(TableDraft table, ColumnDraft column) {
		return new ColumnChange(Kind.ADD, column.name(), "", typeOf(table, column),
				Objects.requireNonNullElse(column.defaultValue(), ""), "");
	}

	private static String typeOf(TableDraft table, ColumnDraft column) {
		return column.form().marked(table.typeOf(column));
	}

	private List<ColumnChange> all() {
		List<ColumnChange> conversions = new ArrayList<>();
		List<ColumnChange> others = new ArrayList<>();
		List<ColumnDraft> added = new ArrayList<>(stored(this.after).toList());
		for (ColumnDraft old : stored(this.before).toList()) {
			List<TableAction.Change> changes = new ArrayList<>();
			ColumnDraft column = follow(old.name(), changes);
			if (column == null || !added.remove(column)) {
				others.add(0, adding(this.before, old).inverse());
				continue;
			}
			conversion(old, column, changes).ifPresent(conversions::add);
			if (!column.name().equals(old.name())) {
				others.add(new ColumnChange(Kind.RENAME, old.name(), old.name(), column.name(), "", ""));
			}
		}
		added.forEach((column) -> others.add(addition(column)));
		return Stream.concat(inTurn(conversions).stream(), others.stream()).toList();
	}

	/**
	 * Return what has become of a column, or {@code null} if it is dropped.
	 * @param changes receives its actions
	 */
	private @Nullable ColumnDraft follow(String column, List<TableAction.Change> changes) {
		String name = column;
		for (TableAction action : this.actions) {
			if (action instanceof TableAction.OfColumn own && own.column().equalsIgnoreCase(name)) {
				changes.add(own.change());
				name = (own.change() instanceof TableAction.Rename rename) ? rename.newName() : name;
			}
		}
		return changes.stream().anyMatch(TableAction.Drop.class::isInstance) ? null : this.after.find(name);
	}

	private static boolean setsType(TableAction.Change change) {
		return change instanceof TableAction.SetType || change instanceof TableAction.Redefine;
	}

	private Optional<ColumnChange> conversion(ColumnDraft old, ColumnDraft column, List<TableAction.Change> changes) {
		String from = typeOf(this.before, old);
		String to = typeOf(this.after, column);
		List<TableAction.Change> types = changes.stream().filter(ColumnChanges::setsType).toList();
		Expression using = (types.size() == 1 && types.get(0) instanceof TableAction.SetType type) ? type.using()
				: null;
		if (using == null && types.size() < 2 && ColumnChange.areAlike(from, to) && old.form() == column.form()) {
			return Optional.empty();
		}
		List<ColumnDraft> inputs = Stream
			.concat(Stream.of(old),
					this.before.columns()
						.stream()
						.filter((other) -> other != old && using != null
								&& ColumnChange.mentions(using.place().text(), other.name())))
			.toList();
		String value = (using != null) ? unqualified(using.place().text()) : "";
		if (types.size() > 1 || inputs.stream().anyMatch(ColumnDraft::isGenerated)
				|| SqlTokens.all(value).stream().anyMatch(ColumnChanges::leavesTheRow)) {
			return Optional.of(ColumnChange.unknown(old.name(), from, to));
		}
		return Optional.of(new ColumnChange(Kind.CONVERT, old.name(), from, to, value,
				inputs.stream().map(this::input).collect(Collectors.joining(", "))));
	}

	private static boolean leavesTheRow(SqlToken token) {
		return Stream.of("SELECT", "OVER", "ROWID", "_ROWID_").anyMatch(token::is);
	}

	/**
	 * Return the definition of a column with all that an expression depends on.
	 */
	private String input(ColumnDraft column) {
		return Quoting.name(column.name()) + " " + typeOf(this.before, column)
				+ column.clauses()
					.stream()
					.filter((clause) -> clause.isOfEnum() || clause.is(Constraint.Kind.COLLATE))
					.map((clause) -> " " + clause)
					.collect(Collectors.joining());
	}

	/**
	 * Leave out the name of the table before its columns.
	 */
	private String unqualified(String expression) {
		StringBuilder text = new StringBuilder(expression);
		List<SqlToken> tokens = SqlTokens.all(expression);
		for (int i = tokens.size() - 2; i > 0; i--) {
			if (tokens.get(i).is('.') && this.before.find(tokens.get(i + 1).name()) != null) {
				text.delete(tokens.get(i - 1).start(), tokens.get(i).end());
			}
		}
		return text.toString();
	}

	/**
	 * All conversions of a statement read the old row, so each comes after those that
	 * read its column.
	 */
	private static List<ColumnChange> inTurn(List<ColumnChange> conversions) {
		List<ColumnChange> waiting = new ArrayList<>(conversions);
		List<ColumnChange> ordered = new ArrayList<>();
		while (!waiting.isEmpty()) {
			List<ColumnChange> unread = waiting.stream()
				.filter((one) -> waiting.stream()
					.noneMatch((other) -> other != one && other.inputNames().contains(one.column())))
				.toList();
			if (unread.isEmpty()) {
				waiting.replaceAll((each) -> new ColumnChange(Kind.CONVERT, each.column(), each.from(), each.to(), null,
						each.inputs()));
				break;
			}
			ordered.addAll(unread);
			waiting.removeAll(unread);
		}
		ordered.addAll(waiting);
		return ordered;
	}

	/**
	 * The rows get the default with which a column is added, whatever the statement makes
	 * of it afterwards.
	 */
	private ColumnChange addition(ColumnDraft column) {
		ColumnChange plain = adding(this.after, column);
		List<TableAction.Change> changes = new ArrayList<>();
		follow(column.name(), changes);
		String value = null;
		for (TableAction action : this.actions) {
			TableDefinition.Column added = (action instanceof TableAction.AddColumn add) ? add.item().column() : null;
			if (added != null && column.is(added.name()) && changes.stream().noneMatch(ColumnChanges::setsType)) {
				Expression first = added.defaultValue();
				value = changes.stream().noneMatch(TableAction.SetDefault.class::isInstance) ? plain.value()
						: (first != null) ? first.place().text() : "";
			}
		}
		return new ColumnChange(Kind.ADD, column.name(), "", plain.to(), value, "");
	}

}
