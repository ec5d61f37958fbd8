package io.github.dqlite4j.jdbc.internal.translation.ddl;

import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.schema.EngineNames;
import io.github.dqlite4j.jdbc.internal.schema.EnumColumn;
import io.github.dqlite4j.jdbc.internal.schema.StoredExpression;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.syntax.Doubt;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Limits;
import io.github.dqlite4j.jdbc.internal.syntax.Parsed;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Placeholders;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.syntax.TextCasts;
import io.github.dqlite4j.jdbc.internal.translation.arrays.ArrayValues;
import io.github.dqlite4j.jdbc.internal.translation.backend.Target;
import io.github.dqlite4j.jdbc.internal.translation.backend.Target.Part;
import io.github.dqlite4j.jdbc.internal.translation.json.JsonKeys;
import io.github.dqlite4j.jdbc.internal.translation.model.Catalog;
import io.github.dqlite4j.jdbc.internal.translation.model.PrintedSql;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.stored.DefaultSql;
import io.github.dqlite4j.jdbc.internal.translation.stored.StoredSql;
import io.github.dqlite4j.jdbc.sql.SqlStatement;

/**
 * Translates a definition that is in the spelling of SQLite, but for its expressions, its
 * types and its generated ids.
 * <p>
 * {@code CREATE TABLE d (id serial PRIMARY KEY, done boolean)} becomes
 * {@code CREATE TABLE d (id INTEGER PRIMARY KEY AUTOINCREMENT, done BOOL)}.
 */
public final class DdlTranslator {

	private final Catalog catalog;

	private final StoredSql stored;

	/**
	 * Create the translator of one definition.
	 * @param statements the target of the connection's statements
	 */
	public DdlTranslator(Catalog catalog, Target statements) {
		this.catalog = catalog;
		this.stored = new StoredSql(catalog, statements);
	}

	/**
	 * Return whether the translation of a view, an index or a trigger reads the schema.
	 */
	public static boolean needsTables(Parsed<Statement> parsed) {
		return DependentObjects.needsTables(parsed);
	}

	/**
	 * Return the first stored expression that may not give PostgreSQL's answer.
	 */
	public @Nullable Doubt doubt() {
		return this.stored.doubt();
	}

	/**
	 * Return whether a definition says IF NOT EXISTS, and does nothing. A script that
	 * runs at each start may repeat what an earlier release has accepted.
	 */
	public boolean isSkipped(SqlStatement statement) throws SQLException {
		Statement tree = StatementParser.read(statement.sql()).tree();
		boolean conditional = switch (tree) {
			case TableDefinition table -> table.head().conditional();
			case Statement.Index index -> index.written().conditional();
			case Definition.Trigger trigger -> trigger.head().conditional();
			default -> false;
		};
		return conditional && new DefinitionCheck(this.catalog).exists(tree);
	}

	/**
	 * Return the text for any statement but a table that is defined by a query.
	 */
	public String translate(SqlStatement statement) throws SQLException {
		String sql = statement.sql();
		boolean verbatim = statement.has(SqlStatement.Trait.VERBATIM);
		boolean translates = !verbatim && statement.parameterCount() == 0;
		List<String> words = statement.words();
		if (words.indexOf("TABLE") == 1 || words.indexOf("TABLE") == 2) {
			TableDefinition table = TableDefinition.parse(sql);
			if (translates) {
				new DefinitionCheck(this.catalog).check(table);
			}
			return table(table, null, translates);
		}
		boolean creates = translates && words.get(0).equals("CREATE");
		String named = creates ? Placeholders.numbered(sql, true) : sql;
		String plain = creates ? new DependentObjects(this.catalog, this.stored).definition(named) : named;
		return (plain.equals(named) && words.contains("VIEW")) ? TextCasts.replace(named) : plain;
	}

	/**
	 * Return the text of a column or constraint that ALTER TABLE adds.
	 */
	public String part(TableDefinition part, Table table) throws SQLException {
		new DefinitionCheck(this.catalog).part(part, table);
		return table(part, table, true);
	}

	/**
	 * Return the text of a table, or of a part of one.
	 * @param table the tree
	 * @param whole has the columns that the tree lacks
	 * @param translates whether expressions are translated. Types and generated ids
	 * always are, because the engine would get them wrong
	 */
	private String table(TableDefinition table, @Nullable Table whole, boolean translates) throws SQLException {
		SerialKeys ids = SerialKeys.of(table);
		Splice text = new Splice(table.place());
		// the engine refuses more columns
		if (translates && !table.isVirtual() && table.columns().size() <= Limits.COLUMNS) {
			if (ids != null) {
				ids.requireSupported();
			}
			putExpressions(table, new Table(table, whole), text);
		}
		DeclaredTypeGuard.put(table, text);
		return (ids != null) ? ids.write(text) : text.text();
	}

	private void putExpressions(TableDefinition definition, Table table, Splice text) throws SQLException {
		for (TableDefinition.Column declared : definition.columns()) {
			Table.Column column = Objects.requireNonNull(table.column(declared.name()));
			Expression value = declared.defaultValue();
			if (value != null) {
				text.put(value, new DefaultSql(this.stored, column).of(value));
			}
			for (Constraint clause : declared.constraints()) {
				if (clause.kind() == Constraint.Kind.GENERATED) {
					putGenerated(clause, table, column, text);
				}
			}
		}
		for (List<String> key : table.keys()) {
			for (Table.Column column : table.columns()) {
				if (key.stream().anyMatch(column.name()::equalsIgnoreCase)) {
					ArrayValues.requireOneSpelling(Value.of(column));
				}
			}
		}
		definition.keys().forEach((key) -> this.stored.note(JsonKeys.put(text, key, table), definition.place()));
		List<Place> ofTypes = checksOfTypes(definition);
		for (Expression check : definition.checks()) {
			if (!ofTypes.contains(check.place())) {
				StoredExpression written = StoredExpression.at(check.place());
				text.put(written.place(), this.stored.ofRow(Part.CHECK, written, table, null));
			}
		}
	}

	/**
	 * Another SQLite can only read a generated column that needs our functions or
	 * collations if its values are stored.
	 */
	private void putGenerated(Constraint clause, Table table, Table.Column column, Splice text) throws SQLException {
		Expression value = clause.expression();
		if (value == null) {
			return;
		}
		StoredExpression written = StoredExpression.at(value.place());
		String sql = this.stored.ofRow(Part.GENERATED_COLUMN, written, table, column);
		text.put(written.place(), sql);
		Set<String> names = PrintedSql.names(sql).keySet();
		boolean needsEngine = EngineNames.firstIn(sql) != null || table.columns()
			.stream()
			.anyMatch((input) -> names.contains(input.name())
					&& EngineNames.firstIn("COLLATE " + table.collation(input)) != null);
		if (needsEngine && !clause.has(Constraint.Option.Kind.STORED)) {
			Place virtual = clause.options()
				.stream()
				.map(Constraint.Option::place)
				.filter((option) -> option.text().equalsIgnoreCase("VIRTUAL"))
				.findFirst()
				.orElse(clause.main().behind());
			text.put(virtual, virtual.isEmpty() ? " STORED" : "STORED");
		}
	}

	/**
	 * Return the checks that the driver has written in plain SQLite for enums and their
	 * arrays.
	 */
	static List<Place> checksOfTypes(TableDefinition definition) {
		return definition.constraints(Constraint.Kind.CHECK)
			.stream()
			.filter(EnumColumn::isCheck)
			.flatMap((check) -> Stream.ofNullable(check.expression()))
			.map(Expression::place)
			.toList();
	}

}
