package io.github.dqlite4j.jdbc.internal.definitions.types;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.github.dqlite4j.internal.catalog.ObjectQueries;
import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.definitions.model.SchemaText;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredSchema;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.schema.StoredExpression;
import io.github.dqlite4j.jdbc.internal.schema.WrittenIndex;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * Gives the new name of an enum to the casts that {@link StoredExpression originals}
 * have, as in {@code level < 'high'::severity}. They are translated again for each new
 * label. Their translations don't name the type, so only comments change.
 *
 * @param name the name that the enum had
 * @param newName the one that it has
 */
record EnumCasts(String name, String newName) {

	void rename(SchemaSession session) throws SQLException {
		List<String> updates = new ArrayList<>();
		for (SchemaObject object : new StoredSchema(session).objects("instr(lower(sql), lower(?))", this.name)) {
			String sql = (!object.isTemporary() && StoredExpression.occursIn(object.sql())) ? definition(object)
					: object.sql();
			if (!sql.equals(object.sql())) {
				updates.add(ObjectQueries.redefine(object.type(), object.name(), sql));
			}
		}
		if (!updates.isEmpty()) {
			new SchemaText(session).write(updates);
		}
	}

	private String definition(SchemaObject object) throws SQLException {
		Splice text = new Splice(new Place(object.sql(), 0, object.sql().length()));
		for (Place part : parts(object)) {
			StoredExpression stored = StoredExpression.at(part);
			String original = stored.original();
			String renamed = (original != null) ? expression(original) : null;
			if (renamed != null && !renamed.equals(original)) {
				text.put(stored.place(), StoredExpression.of(renamed, part.text()));
			}
		}
		return text.text();
	}

	private static List<Place> parts(SchemaObject object) throws SQLException {
		if (object.isPlainTable()) {
			TableDefinition table = TableDefinition.parse(object.sql());
			return Stream
				.concat(table.checks().stream(),
						table.columns().stream().flatMap((column) -> Stream.ofNullable(column.generated())))
				.map(Expression::place)
				.toList();
		}
		return switch (StatementParser.read(object.sql()).tree()) {
			case Statement.Index index -> WrittenIndex.parts(index).stream().map(Expression::place).toList();
			case Definition.Trigger trigger ->
				Stream.concat(Stream.ofNullable(trigger.when()).map(Expression::place), trigger.statements().stream())
					.toList();
			default -> List.of();
		};
	}

	/**
	 * A type stands behind {@code ::}, or between AS and the end of its CAST.
	 */
	private String expression(String original) throws SQLException {
		Splice text = new Splice(new Place(original, 0, original.length()));
		List<SqlToken> tokens = SqlTokens.all(original);
		for (int i = 1; i < tokens.size(); i++) {
			SqlToken token = tokens.get(i);
			boolean isType = original.substring(0, token.start()).stripTrailing().endsWith("::")
					|| tokens.get(i - 1).is("AS") && original.substring(token.end()).matches("(?s)\\s*+[)\\[].*");
			if (isType && token.type() != SqlToken.Type.LITERAL && token.name().equalsIgnoreCase(this.name)) {
				text.put(new Place(original, token.start(), token.end()), Quoting.name(this.newName));
			}
		}
		return text.text();
	}

}
