package io.github.dqlite4j.jdbc.internal.definitions.changes;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.definitions.clauses.Defaults;
import io.github.dqlite4j.jdbc.internal.definitions.model.ColumnDraft;
import io.github.dqlite4j.jdbc.internal.definitions.model.TypeConversion;
import io.github.dqlite4j.jdbc.internal.schema.EnumColumn;
import io.github.dqlite4j.jdbc.internal.schema.JsonColumns;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.StoredForm;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * What a statement has done to the values of one column, so that it can be done to other
 * rows later.
 *
 * @param kind what it has done
 * @param column the name of the column before the change, or that of a new one
 * @param from the former type, name or label, or the definition of a dropped table; empty
 * for a new column
 * @param to the new type, name or label; empty for a dropped column
 * @param value the default of a new or dropped column, the expression after USING, an
 * empty text if there is none, or {@code null} if it is not known
 * @param inputs the definitions of the columns that a conversion reads, or the quoted
 * names of the exact copies of a dropped table
 */
public record ColumnChange(Kind kind, String column, String from, String to, @Nullable String value, String inputs) {

	/**
	 * Return a change of type of which nobody knows how it has converted the values.
	 */
	public static ColumnChange unknown(String column, String from, String to) {
		return new ColumnChange(Kind.CONVERT, column, from, to, null, Quoting.name(column) + " " + from);
	}

	/**
	 * Return the opposite change. Nobody knows the opposite of a calculation.
	 */
	public ColumnChange inverse() {
		return switch (this.kind) {
			case ADD, DROP -> new ColumnChange((this.kind == Kind.ADD) ? Kind.DROP : Kind.ADD, this.column, this.to,
					this.from, this.value, "");
			case RENAME, RENAME_TABLE -> new ColumnChange(this.kind, this.to, this.to, this.from, "", "");
			case DROP_TABLE -> this;
			case RELABEL -> new ColumnChange(this.kind, this.column, this.to, this.from, "", "");
			case CONVERT -> new ColumnChange(this.kind, this.column, this.to, this.from, calculates() ? null : "",
					Quoting.name(this.column) + " " + this.to);
		};
	}

	/**
	 * Return whether a conversion is more than a cast, or a default more than a constant.
	 */
	public boolean calculates() {
		if (this.value == null || this.value.isEmpty()) {
			return this.value == null;
		}
		Expression expression = expression();
		if (this.kind != Kind.CONVERT) {
			return !Defaults.isConstant(expression);
		}
		Expression operand = Defaults
			.withoutCasts((expression instanceof Expression.Cast cast) ? cast.operand() : expression);
		return !(operand instanceof Expression.Name name && name.name().equalsIgnoreCase(this.column));
	}

	private Expression expression() {
		return Objects
			.requireNonNull(
					TableDefinition.Item.read("c DEFAULT (" + this.value + ")").constraints().get(0).expression())
			.bare();
	}

	/**
	 * Return whether the new type stores every value of the former one unchanged, as a
	 * longer VARCHAR does.
	 */
	public boolean widens() {
		SqlType former = SqlType.declared(this.from);
		SqlType next = SqlType.declared(this.to);
		return Set.of(SqlType.Kind.TEXT, SqlType.Kind.INTEGER, SqlType.Kind.DECIMAL).contains(next.kind())
				&& former.kind() == next.kind() && former.keepsText() == next.keepsText()
				&& former.form() == next.form() && former.scale() == next.scale() && EnumColumn.name(this.to) == null
				&& (next.size() < 0 || former.size() >= 0 && next.size() >= former.size());
	}

	/**
	 * Return whether it is a change of type that needs no conversion of any value.
	 */
	public boolean keepsValues() {
		return this.kind == Kind.CONVERT && this.value != null
				&& (this.value.isEmpty() ? TypeConversion.keepsValues(this.from, this.to)
						: TypeConversion.isWider(this.from, this.to)
								&& TypeConversion.onlyCasts(expression(), this.column, this.to));
	}

	/**
	 * Return whether a conversion does not read the values that it replaces.
	 */
	public boolean discardsValues() {
		return this.value != null && !this.value.isEmpty() && !mentions(this.value, this.column);
	}

	/**
	 * Any word counts, because the tree of an expression lacks the operands of foreign
	 * spellings.
	 */
	public static boolean mentions(String expression, String column) {
		return SqlTokens.all(expression)
			.stream()
			.anyMatch((token) -> token.type() != SqlToken.Type.LITERAL && token.name().equalsIgnoreCase(column));
	}

	/**
	 * Return the columns that it reads. Its own is the first one.
	 */
	public List<String> inputNames() {
		if (this.kind != Kind.CONVERT) {
			return (this.kind == Kind.RELABEL) ? List.of(this.column) : List.of();
		}
		return TableDefinition.parse("CREATE TABLE t (" + this.inputs + ")")
			.columns()
			.stream()
			.map(TableDefinition.Column::name)
			.toList();
	}

	/**
	 * Return the action of ALTER TABLE that adds or converts the column in a table with
	 * the inputs. It does not check the labels of an enum.
	 */
	public String action() {
		String name = Quoting.name(this.column);
		String type = this.to.isEmpty() ? "" : TypeConversion
			.plainType(new ColumnDraft(Objects.requireNonNull(TableDefinition.Item.parse("c " + this.to).column())));
		boolean plain = Objects.requireNonNull(this.value).isEmpty();
		return (this.kind == Kind.ADD) ? "ADD COLUMN " + name + " " + type + (plain ? "" : " DEFAULT " + this.value)
				: "ALTER COLUMN " + name + " TYPE " + type + (plain ? "" : " USING " + this.value);
	}

	/**
	 * Return whether another change differs only in spaces, quotes, the case of words,
	 * and the stored form of JSON.
	 */
	public boolean isLike(ColumnChange other) {
		if (this.kind != other.kind || !this.column.equalsIgnoreCase(other.column)) {
			return false;
		}
		if (this.kind == Kind.RENAME || this.kind == Kind.RENAME_TABLE || this.kind == Kind.RELABEL) {
			return this.from.equals(other.from) && this.to.equals(other.to);
		}
		return areAlike(this.from, other.from)
				&& areAlike(JsonColumns.keepingText(StoredForm.unmarked(this.to)),
						JsonColumns.keepingText(StoredForm.unmarked(other.to)))
				&& ((this.value == null || other.value == null) ? Objects.equals(this.value, other.value)
						: areAlike(this.value, other.value));
	}

	/**
	 * Return whether two types or expressions differ only in spaces, quotes and the case
	 * of words.
	 */
	public static boolean areAlike(String one, String other) {
		return words(one).equals(words(other));
	}

	private static List<String> words(String sql) {
		return SqlTokens.all(sql)
			.stream()
			.map((token) -> (token.type() == SqlToken.Type.LITERAL) ? token.text()
					: token.name().toLowerCase(Locale.ROOT))
			.toList();
	}

	/**
	 * What can happen to a column. The names are stored.
	 */
	public enum Kind {

		/**
		 * It is new.
		 */
		ADD,

		/**
		 * It is dropped.
		 */
		DROP,

		/**
		 * It has another name.
		 */
		RENAME,

		/**
		 * Its table has another name. One change stands for all columns, and has the name
		 * of the table.
		 */
		RENAME_TABLE,

		/**
		 * Its table is dropped, and no exact copy has taken its place. One change stands
		 * for all columns, and has the name of the table.
		 */
		DROP_TABLE,

		/**
		 * It has another type, or other values.
		 */
		CONVERT,

		/**
		 * A label of its enum has another name.
		 */
		RELABEL

	}

}
