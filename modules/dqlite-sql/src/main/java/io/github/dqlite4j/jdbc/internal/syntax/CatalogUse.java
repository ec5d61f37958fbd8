package io.github.dqlite4j.jdbc.internal.syntax;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.sql.SqlToken;
import org.jspecify.annotations.Nullable;

/**
 * A place where a statement asks about the schema as in PostgreSQL.
 *
 * @param place the text to replace
 * @param kind what stands there
 * @param name the name of a view in lower case, or the text that names an object
 * @param labelled whether its replacement needs no alias
 */
public record CatalogUse(Place place, Kind kind, String name, boolean labelled) {

	private static final Pattern OBJECT_ID = Pattern.compile("OID|\\w+(RELID|TYPID|NAMESPACE)");

	/**
	 * Find the uses in a statement.
	 * @param sql the statement
	 * @param views the names of the views, of which those of the standard have their
	 * schema
	 */
	public static List<CatalogUse> in(String sql, Set<String> views) {
		List<CatalogUse> uses = new ArrayList<>();
		Cursor cursor = new Cursor(sql, true);
		String previous = "";
		while (!cursor.isAtEnd()) {
			Cursor.Mark mark = cursor.mark();
			CatalogUse use = read(cursor, previous, views);
			if (use != null) {
				uses.add(use);
				previous = "";
			}
			else {
				cursor.returnTo(mark);
				previous = cursor.operator();
				cursor.take();
				// the rules for sequences read their own 'name'::regclass
				if (Set.of("NEXTVAL", "CURRVAL", "SETVAL").contains(previous) && cursor.isText(1) && cursor.skip('(')) {
					cursor.take();
				}
			}
		}
		return uses;
	}

	private static @Nullable CatalogUse read(Cursor cursor, String previous, Set<String> views) {
		int start = cursor.start();
		if (previous.equals("EXISTS") && cursor.skip('(')) {
			return (cursor.skip("SELECT") && cursor.is(0, "FROM"))
					? new CatalogUse(cursor.since(start), Kind.NO_COLUMNS, "", true) : null;
		}
		boolean literal = cursor.isText(0);
		if (cursor.is(1, ':') && cursor.is(2, ':') && cursor.remaining() > 3
				&& (literal || OBJECT_ID.matcher(cursor.operator()).matches())) {
			String name = cursor.take().name();
			cursor.skipOperator("::");
			Kind kind = Kind.ofType(cursor.take().text());
			return (kind != null) ? new CatalogUse(cursor.since(start), literal ? kind : Kind.SAME, name, true) : null;
		}
		if (literal || previous.equals(".") || previous.equals("AS")) {
			return null;
		}
		String name = cursor.identifier()
			.parts()
			.stream()
			.map(SqlToken::name)
			.collect(Collectors.joining("."))
			.toLowerCase(Locale.ROOT)
			.replaceFirst("^(main|pg_catalog)\\.", "");
		if (views.contains(name) && Set.of("FROM", "JOIN", ",", "(").contains(previous)) {
			return new CatalogUse(cursor.since(start), Kind.VIEW, name, cursor.is(0, "AS") || cursor.alias() != null);
		}
		Kind kind = name.equals("current_schema") ? Kind.CURRENT_SCHEMA
				: name.startsWith("to_") ? Kind.ofType(name.substring("to_".length())) : null;
		if (kind == null
				|| kind != Kind.CURRENT_SCHEMA && !(cursor.is(0, '(') && cursor.isText(1) && cursor.is(2, ')'))) {
			return null;
		}
		List<Place> arguments = cursor.takeItems();
		return new CatalogUse(cursor.since(start), kind,
				arguments.isEmpty() ? "" : Identifier.parse(arguments.get(0).text()).text(),
				!previous.equals("SELECT") || !cursor.endsItem(0));
	}

	/**
	 * Return whether it is a cast, which fails if the object is missing.
	 */
	public boolean isCast() {
		return this.place.text().startsWith("'");
	}

	/**
	 * The kinds of uses.
	 */
	public enum Kind {

		VIEW, CURRENT_SCHEMA, TO_REGCLASS, TO_REGTYPE, TO_REGNAMESPACE,

		/** A column with the ID of an object, cast to its name. */
		SAME,

		/** The beginning of {@code (SELECT FROM}. */
		NO_COLUMNS;

		private static @Nullable Kind ofType(String type) {
			return Stream.of(values())
				.filter((kind) -> kind.name().equalsIgnoreCase("TO_" + type))
				.findAny()
				.orElse(null);
		}

	}

}
