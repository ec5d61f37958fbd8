package io.github.dqlite4j.jdbc.internal.definitions.create;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.clauses.Collations;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredDefinitions;
import io.github.dqlite4j.jdbc.internal.definitions.steps.Refusals;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaChange;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.schema.CollationNames;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * Runs CREATE and DROP COLLATION. A created collation is another name for the built-in
 * one of its locale, which takes its place before a table or index is translated. So no
 * stored schema has the name.
 * <p>
 * {@code CREATE COLLATION german (provider = icu, locale = 'de')} is remembered as
 * {@code CREATE COLLATION "german" FROM "de-x-icu"}.
 */
public final class CreatedCollations {

	private static final String KIND = "collation";

	private CreatedCollations() {
	}

	public static SchemaChange planCreate(Definition.CreateCollation collation) throws SQLException {
		String name = collation.head().name().text();
		if (!collation.deterministic()) {
			throw Refusals.unsupported("The nondeterministic collation " + name,
					"remove it, and declare the columns as CITEXT, or compare lower(column)");
		}
		if (CollationNames.isReserved(name)) {
			throw Refusals.unsupported("A new collation with the name " + name,
					"that name has a meaning in SQLite or MySQL: choose another one");
		}
		return (session) -> {
			if (!collation.head().conditional() || find(name, session) == null) {
				new StoredDefinitions(session, KIND).put(name, "CREATE COLLATION " + Quoting.name(name) + " FROM "
						+ Quoting.name(builtIn(collation, session)));
			}
		};
	}

	private static String builtIn(Definition.CreateCollation collation, SchemaSession session) throws SQLException {
		if (!collation.copies()) {
			return Collations.ofLocale(collation.source());
		}
		String found = find(collation.source(), session);
		if (found == null && !CollationNames.isForeign(collation.source())) {
			throw missing(collation.source(), "create it first");
		}
		return (found != null) ? found : collation.source();
	}

	public static void drop(Definition.Drop drop, SchemaSession session) throws SQLException {
		if (drop.cascades()) {
			throw Refusals.unsupported("DROP COLLATION with CASCADE",
					"the database does not record what uses a collation: drop that yourself, and the collation without CASCADE");
		}
		for (String name : drop.texts()) {
			if (!drop.conditional() && find(name, session) == null) {
				throw missing(name, "write DROP COLLATION IF EXISTS");
			}
			new StoredDefinitions(session, KIND).remove(name);
		}
	}

	private static SQLException missing(String name, String remedy) {
		return SqlErrors.syntax("The collation " + name + " does not exist: " + remedy, SqlState.UNDEFINED_OBJECT);
	}

	/**
	 * Return the built-in collation that a created one stands for.
	 */
	private static @Nullable String find(String name, SchemaSession session) throws SQLException {
		String definition = new StoredDefinitions(session, KIND).find(name);
		if (definition == null) {
			return null;
		}
		List<SqlToken> words = SqlTokens.all(definition);
		return words.get(words.size() - 1).name();
	}

	/**
	 * Return whether a definition names a collation that may have been created.
	 */
	public static boolean mayOccurIn(String sql) {
		return !uses(sql).isEmpty();
	}

	/**
	 * Return a definition with built-in collations in place of the created ones.
	 */
	public static String resolve(String sql, SchemaSession session) throws SQLException {
		Splice text = new Splice(new Place(sql, 0, sql.length()));
		for (Constraint.Collation use : uses(sql)) {
			String builtIn = find(use.name(), session);
			if (builtIn != null) {
				text.put(use.place(), "COLLATE " + Quoting.name(builtIn));
			}
		}
		return text.text();
	}

	private static List<Constraint.Collation> uses(String sql) {
		List<Constraint.Collation> uses = new ArrayList<>();
		List<SqlToken> tokens = SqlTokens.all(sql);
		for (int i = 0; i < tokens.size() - 1; i++) {
			if (tokens.get(i).is("COLLATE")) {
				boolean qualified = i + 3 < tokens.size() && tokens.get(i + 2).text().equals(".");
				SqlToken name = tokens.get(i + (qualified ? 3 : 1));
				if (name.type() != SqlToken.Type.SYMBOL && !CollationNames.isReserved(name.name())) {
					uses.add(new Constraint.Collation(new Place(sql, tokens.get(i).start(), name.end()), name.name()));
				}
			}
		}
		return uses;
	}

}
