package io.github.dqlite4j.jdbc.internal.translation.rewrites;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.schema.CollationNames;
import io.github.dqlite4j.jdbc.internal.schema.FormlessType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.StoredForm;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * A column of a stored table in one FROM.
 *
 * @param source the place of the table in FROM
 * @param table the table
 * @param column the column
 * @param outerJoined whether an outer join may fill it with NULL
 */
record StoredColumn(Query.Source source, Table table, Table.Column column, boolean outerJoined) {

	private static final Set<Kind> EXACT = Set.of(Kind.INTEGER, Kind.TEXT, Kind.UUID);

	/**
	 * Return whether the table has no NULL in it. SQLite lets verbatim SQL store NULL in
	 * a primary key, unless that is the rowid or says NOT NULL.
	 */
	boolean isRequired() {
		return this.column.required() && (!this.column.nullableKey() || isRowid());
	}

	private boolean isRowid() {
		return this.column.name().equals(this.table.rowidAlias());
	}

	/**
	 * Return whether a comparison takes only those values for equal that a unique index
	 * does. A time or a decimal may be stored in several spellings.
	 */
	boolean hasExactEquality() {
		return EXACT.contains(this.column.type().kind()) && isPlain(this.column)
				&& CollationNames.hasExactEquality(this.table.collation(this.column));
	}

	/**
	 * Return whether a column compares as its kind says, which a {@code char(n)} or an
	 * address does not.
	 */
	static boolean isPlain(Table.Column column) {
		StoredForm form = StoredForm.ofType(column.declaredType());
		return (form == StoredForm.NONE || form == StoredForm.TIME) && FormlessType.of(column) == null
				&& column.type().form() != StoredForm.PADDED;
	}

	/**
	 * Return whether {@code =} compares it with another column as both are stored.
	 */
	boolean comparesExactlyWith(StoredColumn other) {
		SqlType type = this.column.type();
		return hasExactEquality() && other.hasExactEquality() && type.kind() == other.column.type().kind()
				&& type.keepsText() == other.column.type().keepsText();
	}

	/**
	 * Return whether an index that has all rows begins with it.
	 */
	boolean leadsIndex() {
		return isRowid() || this.table.isSortedBy(Quoting.identifier(this.column.name()), this.column);
	}

	/**
	 * Return whether it is a part of any index, of its expressions or of its condition.
	 */
	boolean mayBeInIndex() {
		return this.column.use() != Table.Use.NONE || this.table.indexes()
			.stream()
			.flatMap((index) -> Stream.concat(index.terms().stream(), Stream.ofNullable(index.where())))
			.anyMatch((term) -> term.uses(this.column.name()));
	}

	boolean isUnique() {
		return this.table.keys()
			.stream()
			.anyMatch((key) -> key.size() == 1 && key.getFirst().equalsIgnoreCase(this.column.name()));
	}

	boolean isSame(@Nullable StoredColumn other) {
		return other != null && this.source == other.source && this.column == other.column;
	}

	/**
	 * Return whether some columns tell the rows of a source apart by its primary key.
	 */
	static boolean havePrimaryKey(List<StoredColumn> columns, Query.Source source) {
		List<StoredColumn> own = columns.stream().filter((each) -> each.source == source && each.isRequired()).toList();
		return !own.isEmpty() && cover(own, own.getFirst().table.key(null));
	}

	/**
	 * Return whether some columns of one source have all columns of a key, so that their
	 * values find at most one row.
	 */
	static boolean cover(List<StoredColumn> columns, List<String> key) {
		return !key.isEmpty() && key.stream()
			.allMatch((name) -> columns.stream()
				.anyMatch((each) -> each.column.name().equalsIgnoreCase(name) && each.hasExactEquality()));
	}

}
