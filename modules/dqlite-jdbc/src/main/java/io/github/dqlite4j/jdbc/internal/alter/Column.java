package io.github.dqlite4j.jdbc.internal.alter;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.stored.StoredDefault;
import io.github.dqlite4j.jdbc.sql.GeneratedIds;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.jdbc.sql.TableDefinition;
import org.jspecify.annotations.Nullable;

/**
 * A column of a {@link Draft}.
 */
final class Column {

	private static final Set<String> CONSTANTS = Set.of("NULL", "TRUE", "FALSE");

	private final String name;

	private final String writtenName;

	private final List<Clause> clauses = new ArrayList<>();

	/**
	 * The comment before the type, in which the driver keeps the start of an identity.
	 */
	private String comment;

	private String type;

	Column(TableDefinition.Column column, String sql) {
		this.name = column.name();
		this.writtenName = column.nameSpan().of(sql);
		String between = sql.substring(column.nameSpan().end(), column.typeSpan().start());
		this.comment = between.contains("--") ? "" : between.strip();
		this.type = column.declaredType();
		column.constraints().forEach((constraint) -> this.clauses.add(new Clause(constraint, this.name, sql)));
	}

	String name() {
		return this.name;
	}

	boolean is(String other) {
		return this.name.equalsIgnoreCase(other);
	}

	String type() {
		return this.type;
	}

	void setType(String newType) {
		this.type = newType;
		this.comment = "";
	}

	/**
	 * Take the type of another column, with the labels of an enum.
	 */
	void takeType(Column other) {
		this.type = other.type;
		this.comment = other.comment;
		this.clauses.removeIf((clause) -> clause.isOfEnum() || clause.is("COLLATE"));
		other.clauses.stream().filter((clause) -> clause.isOfEnum() || clause.is("COLLATE")).forEach(this::add);
	}

	/**
	 * Return the clauses, which the caller may remove.
	 */
	List<Clause> clauses() {
		return this.clauses;
	}

	/**
	 * Add a clause. That of an enum stays the last one.
	 */
	void add(Clause clause) {
		this.clauses.add(clause);
		this.clauses.sort(Comparator.comparing(Clause::isOfEnum));
	}

	@Nullable Clause clause(String kind) {
		return this.clauses.stream().filter((clause) -> clause.is(kind)).reduce((first, last) -> last).orElse(null);
	}

	boolean has(String kind) {
		return clause(kind) != null;
	}

	/**
	 * Replace the clauses of a kind.
	 */
	void set(String kind, @Nullable Clause clause) {
		this.clauses.removeIf((old) -> old.is(kind));
		if (clause != null) {
			add(clause);
		}
	}

	void setNotNull() {
		if (!has(Clause.NOT_NULL)) {
			set("NULL", Clause.of(this.name, "NOT NULL"));
		}
	}

	boolean isGenerated() {
		return has("GENERATED");
	}

	/**
	 * Return whether the engine keeps a counter for its values.
	 */
	boolean isIdentity() {
		Clause key = clause(Clause.PRIMARY_KEY);
		return key != null && GeneratedIds.hasCounter(key.body());
	}

	/**
	 * Return the default as the application has written it, or {@code null}.
	 */
	@Nullable String defaultValue() {
		Clause clause = clause(Clause.DEFAULT);
		return (clause != null)
				? Objects.requireNonNullElse(StoredDefault.original(clause.expression()), clause.expression()) : null;
	}

	/**
	 * Return whether all rows get the same value when the column is added.
	 */
	boolean isConstantByDefault() {
		Clause clause = clause(Clause.DEFAULT);
		SqlTokens value = new SqlTokens((clause != null) ? clause.expression() : "NULL");
		if (!value.skip('-')) {
			value.skip('+');
		}
		return !has(Clause.PRIMARY_KEY) && (value.isAny(CONSTANTS)
				|| value.type() != SqlToken.Type.WORD && value.type() != SqlToken.Type.SYMBOL);
	}

	@Override
	public String toString() {
		return Stream
			.concat(Stream.of(this.writtenName, this.comment, this.type), this.clauses.stream().map(Clause::toString))
			.filter((part) -> !part.isEmpty())
			.collect(Collectors.joining(" "));
	}

}
