package io.github.dqlite4j.jdbc.internal.definitions.model;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.definitions.clauses.Defaults;
import io.github.dqlite4j.jdbc.internal.schema.DeclaredId;
import io.github.dqlite4j.jdbc.internal.schema.EnumColumn;
import io.github.dqlite4j.jdbc.internal.schema.StoredDefault;
import io.github.dqlite4j.jdbc.internal.schema.StoredForm;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.syntax.TypeName;

/**
 * A column of a {@link TableDraft}.
 */
public final class ColumnDraft {

	private final String name;

	private final String writtenName;

	private final List<Clause> clauses = new ArrayList<>();

	/**
	 * The comment before the type, in which the driver keeps the start of an identity.
	 */
	private String comment;

	private String type;

	private StoredForm form;

	private @Nullable DeclaredId declared;

	public ColumnDraft(TableDefinition.Column column) {
		this.name = column.name();
		this.writtenName = column.identifier().place().text();
		this.comment = column.beforeType().contains("--") ? ""
				: StoredForm.unmarked(DeclaredId.withoutComment(column.beforeType())).strip();
		this.form = StoredForm.of(column);
		this.declared = DeclaredId.of(column);
		this.type = DeclaredId.typeOf(column, false);
		column.constraints()
			.stream()
			.filter((constraint) -> !DeclaredId.isEndCheck(constraint))
			.forEach((constraint) -> this.clauses.add(new Clause(constraint)));
	}

	public String name() {
		return this.name;
	}

	public boolean is(String other) {
		return this.name.equalsIgnoreCase(other);
	}

	public String type() {
		return this.type;
	}

	/**
	 * Return the form that its values have.
	 */
	public StoredForm form() {
		return this.form;
	}

	/**
	 * Return its type, with the mark if its values have their form.
	 */
	public String markedType() {
		return this.form.marked(this.type);
	}

	public void dropForm() {
		this.form = StoredForm.NONE;
	}

	public void setType(String newType) {
		this.type = newType;
		this.form = StoredForm.NONE;
		this.comment = "";
		this.declared = null;
	}

	/**
	 * Return what it has declared as a key or an identity, or {@code null}.
	 */
	public @Nullable DeclaredId declared() {
		return this.declared;
	}

	/**
	 * Give it a declaration. It is the rowid whenever it is the whole primary key.
	 */
	public void declare(DeclaredId id) {
		this.declared = id;
		this.type = id.type();
		this.form = StoredForm.NONE;
	}

	/**
	 * Declare its type and a generation, if that type allows it.
	 */
	public void declare(DeclaredId.Generation generation) {
		DeclaredId id = DeclaredId.ofType(TypeName.parse(this.type));
		if (id != null) {
			declare(id.with(generation));
		}
	}

	/**
	 * Take the type of another column, with the labels of an enum.
	 */
	public void takeType(ColumnDraft other) {
		this.type = other.type;
		this.form = other.form;
		this.comment = other.comment;
		this.declared = other.declared;
		this.clauses.removeIf((clause) -> clause.isOfEnum() || clause.is(Kind.COLLATE));
		other.clauses.stream().filter((clause) -> clause.isOfEnum() || clause.is(Kind.COLLATE)).forEach(this::add);
	}

	/**
	 * Return the clauses, which the caller may remove.
	 */
	public List<Clause> clauses() {
		return this.clauses;
	}

	/**
	 * Add a clause. That of an enum stays the last one.
	 */
	public void add(Clause clause) {
		this.clauses.add(clause);
		this.clauses.sort(Comparator.comparing(Clause::isOfEnum));
	}

	public @Nullable Clause clause(Kind kind) {
		return this.clauses.stream().filter((clause) -> clause.is(kind)).reduce((first, last) -> last).orElse(null);
	}

	/**
	 * Return a clause without its name; empty if there is none.
	 */
	public String text(Kind kind) {
		Clause clause = clause(kind);
		return (clause != null) ? clause.body() : "";
	}

	public boolean has(Kind kind) {
		return clause(kind) != null;
	}

	/**
	 * Replace the clauses of a kind.
	 */
	public void set(Kind kind, @Nullable Clause clause) {
		this.clauses.removeIf((old) -> old.is(kind));
		if (clause != null) {
			add(clause);
		}
	}

	public void setNotNull() {
		if (!has(Kind.NOT_NULL)) {
			set(Kind.NULL, Clause.of(this.name, "NOT NULL"));
		}
	}

	/**
	 * Return the labels of its enum; none for another type.
	 */
	public List<String> labels() {
		return this.clauses.stream().flatMap((clause) -> EnumColumn.labels(clause.node()).stream()).toList();
	}

	public boolean isGenerated() {
		return has(Kind.GENERATED);
	}

	/**
	 * Return whether the engine keeps a counter for its values.
	 */
	public boolean isIdentity() {
		Clause key = clause(Kind.PRIMARY_KEY);
		return key != null && key.node().has(Constraint.Option.Kind.AUTOINCREMENT)
				&& (this.declared == null || this.declared.isGenerated());
	}

	/**
	 * Return the default as the application has written it, or {@code null}.
	 */
	public @Nullable String defaultValue() {
		Clause clause = clause(Kind.DEFAULT);
		return (clause != null)
				? Objects.requireNonNullElse(StoredDefault.original(clause.expression()), clause.expression()) : null;
	}

	/**
	 * Return whether all rows get the same value when the column is added.
	 */
	public boolean isConstantByDefault() {
		Clause clause = clause(Kind.DEFAULT);
		return !has(Kind.PRIMARY_KEY) && (clause == null || Defaults.isConstant(clause.node().expression()));
	}

	@Override
	public String toString() {
		return definition(has(Kind.PRIMARY_KEY));
	}

	/**
	 * Return the text to store.
	 * @param isKey whether it is the whole primary key
	 */
	String definition(boolean isKey) {
		DeclaredId id = this.declared;
		Stream<String> typed = (id == null || !isKey && !id.isGenerated()) ? Stream.of(this.comment, markedType())
				: Stream.of(id.comment(isKey), this.comment, isKey ? "INTEGER" : this.type,
						isIdentity() ? id.endCheck(this.name) : "");
		return Stream.of(Stream.of(this.writtenName), typed, this.clauses.stream().map(Clause::toString))
			.flatMap((parts) -> parts)
			.filter((part) -> !part.isEmpty())
			.collect(Collectors.joining(" "));
	}

}
