package io.github.dqlite4j.jdbc.internal.schema;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.syntax.ColumnLabels;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * The parts of a stored column that say how its values are read and compared, for copies
 * of these values in other places.
 *
 * @param declared the type as it is written
 * @param labels those of its enum; none for other types
 * @param collation its clause COLLATE after a space, or an empty text
 * @param keepsCapitals whether the name of the column has capitals in quotes
 * @param form the form that its values have
 */
public record StoredType(String declared, List<String> labels, String collation, boolean keepsCapitals,
		StoredForm form) {

	/**
	 * Create the type of a column whose name is shown in lower case.
	 */
	public StoredType(String declared, List<String> labels, String collation) {
		this(declared, labels, collation, false, StoredForm.NONE);
	}

	/**
	 * Return a type without labels and collation.
	 */
	public static StoredType of(String declared) {
		return new StoredType(declared, List.of(), "");
	}

	/**
	 * Return the types of the columns of a table, by their names in any case.
	 */
	public static Map<String, StoredType> of(TableDefinition table) {
		Map<String, StoredType> types = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
		TableDefinition.Column rowid = table.rowidAlias();
		for (TableDefinition.Column column : table.columns()) {
			String collation = column.constraints()
				.stream()
				.filter((clause) -> clause.kind() == Constraint.Kind.COLLATE)
				.map((clause) -> " " + clause.main().text())
				.collect(Collectors.joining());
			types.put(column.name(),
					new StoredType(DeclaredId.typeOf(column, column == rowid),
							(EnumArrayColumn.name(column) != null) ? EnumArrayColumn.labels(column)
									: EnumColumn.labels(column),
							collation, !column.identifier().label().equals(ColumnLabels.folded(column.name())),
							StoredForm.of(column)));
		}
		return types;
	}

	/**
	 * Return the type of a column that versions show beside those of a table.
	 */
	public static StoredType ofCommit(String column) {
		return of(column.endsWith("commit_date") ? "TIMESTAMP(9)" : "TEXT");
	}

	/**
	 * Return this type with the labels of another one, if that has only added some.
	 */
	public StoredType widenedBy(@Nullable StoredType other) {
		boolean wider = other != null && other.declared.equals(this.declared)
				&& other.labels.stream().filter(this.labels::contains).toList().equals(this.labels);
		return (other != null && wider)
				? new StoredType(this.declared, other.labels, this.collation, this.keepsCapitals, this.form) : this;
	}

	/**
	 * Return this type with another form of its values.
	 */
	public StoredType withForm(StoredForm other) {
		return new StoredType(this.declared, this.labels, this.collation, this.keepsCapitals, other);
	}

	/**
	 * Return the type of its values, without the labels of an enum.
	 */
	public SqlType sqlType() {
		return SqlType.declared(this.declared).withForm(this.form);
	}

	/**
	 * Return this type with another collation.
	 * @param clause the clause after a space, or an empty text
	 */
	public StoredType withCollation(String clause) {
		return new StoredType(this.declared, this.labels, clause, this.keepsCapitals, this.form);
	}

	/**
	 * Return whether only the same values are equal under its collation.
	 */
	public boolean hasExactEquality() {
		return this.collation.isEmpty()
				|| CollationNames.hasExactEquality(SqlTokens.all(this.collation).getLast().name());
	}

	/**
	 * Return the label for a copy of this column, such as {@code to_userid} for
	 * {@code to_userId}.
	 */
	public String label(String copy) {
		return this.keepsCapitals ? copy : ColumnLabels.folded(copy);
	}

	/**
	 * Return the definition of a column of this type.
	 */
	public String definition(String column) {
		if (ArrayType.declared(this.declared) != null && !this.labels.isEmpty()) {
			return Quoting.name(column) + " " + this.declared + " "
					+ EnumArrayColumn.check("of " + column, column, this.labels);
		}
		return Quoting.name(column) + " " + this.form.marked(this.declared) + this.collation
				+ (this.labels.isEmpty() ? "" : " " + EnumColumn
					.check(Objects.requireNonNullElse(EnumColumn.name(this.declared), column), column, this.labels));
	}

}
