package io.github.dqlite4j.jdbc.internal.definitions.pgcatalog;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.model.ObjectName;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredSchema;
import io.github.dqlite4j.jdbc.internal.definitions.steps.Refusals;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.schema.SearchPath;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.syntax.CatalogUse;
import io.github.dqlite4j.jdbc.internal.syntax.Identifier;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * Answers what a statement asks of PostgreSQL's catalog, by writing the rows into it. The
 * result only holds for the current schema.
 * <p>
 * {@code FROM pg_tables} becomes
 * {@code FROM (SELECT … FROM (VALUES ('public', 't'), ('public', 'w')) …) AS pg_tables}.
 */
public final class CatalogViews {

	private static final Pattern ASKS = Pattern.compile(
			"information_schema|pg_|reg(class|type|namespace)|current_schema|select\\s++from",
			Pattern.CASE_INSENSITIVE);

	/**
	 * The ID of an object is its name, which no number or calculated text would match.
	 */
	private static final Pattern CALCULATED_ID = Pattern.compile(
			"(?i)(::|\\bAS )\\s*+reg(class|type|namespace)\\b|\\b(oid|\\w+(relid|typid|namespace))\\s*+[<>=!]++\\s*+\\d");

	private final String sql;

	private final SchemaSession session;

	private final List<CatalogUse> uses = new ArrayList<>();

	private final Set<String> words = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

	private final Set<String> texts = new TreeSet<>();

	private CatalogViews(String sql, SchemaSession session) throws SQLException {
		this.sql = sql;
		this.session = session;
		for (SqlToken token : SqlTokens.all(sql)) {
			((token.type() == SqlToken.Type.LITERAL) ? this.texts : this.words).add(token.name());
		}
		for (CatalogUse use : CatalogUse.in(sql, CatalogView.BY_NAME.keySet())) {
			if (!isOfApplication(use)) {
				this.uses.add(use);
			}
		}
	}

	/**
	 * SQLite does not reserve these names.
	 */
	private boolean isOfApplication(CatalogUse use) throws SQLException {
		StoredSchema catalog = new StoredSchema(this.session);
		return (use.kind() == CatalogUse.Kind.VIEW) ? catalog.named(new ObjectName("", use.name())) != null
				: use.kind() == CatalogUse.Kind.CURRENT_SCHEMA && !use.place().text().endsWith(")")
						&& !catalog.objects("instr(lower(sql), 'current_schema')").isEmpty();
	}

	/**
	 * Return whether a text may ask the catalog.
	 */
	public static boolean mayBeAsked(String sql) {
		return ASKS.matcher(sql).find();
	}

	/**
	 * Return a query or write with the answers in it; the same text if it asks nothing.
	 */
	public static String answered(String sql, SchemaSession session) throws SQLException {
		CatalogViews views = new CatalogViews(sql, session);
		for (CatalogUse use : views.uses) {
			if (use.kind() == CatalogUse.Kind.VIEW && use.name().matches("pg_roles|pg_user")) {
				throw Refusals.unsupported("A query of " + use.name(), "there are no users: remove it");
			}
		}
		return views.uses.isEmpty() ? sql : views.write(views.content(0));
	}

	/**
	 * Return a query once for each way in which the schema may have been declared. Its
	 * answer is only certain if they agree.
	 * @param sql the query
	 * @param session the connection
	 * @param unknown gets the facts in which they differ
	 */
	public static Set<String> readings(String sql, SchemaSession session, Set<String> unknown) throws SQLException {
		CatalogViews views = new CatalogViews(sql, session);
		if (views.uses.isEmpty()) {
			return Set.of(sql);
		}
		Set<String> queries = new LinkedHashSet<>();
		Set<String> facts = views.uses.stream()
			.map((use) -> CatalogContent.unknownIn(use.name()))
			.filter(Objects::nonNull)
			.collect(Collectors.toSet());
		for (int reading = 0; reading < (facts.isEmpty() ? 1 : CatalogContent.READINGS); reading++) {
			queries.add(views.write(views.content(reading)));
		}
		unknown.addAll(facts);
		return queries;
	}

	private CatalogContent content(int reading) throws SQLException {
		SearchPath path = this.session.path();
		for (CatalogUse use : this.uses) {
			if (use.kind() == CatalogUse.Kind.CURRENT_SCHEMA) {
				this.texts.add(path.current());
			}
		}
		return new CatalogContent(this.session, path, this.texts, reading);
	}

	private String write(CatalogContent content) throws SQLException {
		Splice text = new Splice(new Place(this.sql, 0, this.sql.length()));
		for (CatalogUse use : this.uses) {
			CatalogView view = CatalogView.BY_NAME.get(use.name());
			String answer = switch (use.kind()) {
				case VIEW -> Objects.requireNonNull(view)
					.query(content.rows(view),
							(column) -> Stream.of(column, "*", "NATURAL").anyMatch(this.words::contains));
				case CURRENT_SCHEMA -> Quoting.literal(content.path().current());
				case TO_REGCLASS -> id(use, content, CatalogView.PG_CLASS);
				case TO_REGTYPE -> id(use, content, CatalogView.PG_TYPE);
				case TO_REGNAMESPACE -> id(use, content, CatalogView.PG_NAMESPACE);
				case SAME -> use.name();
				case NO_COLUMNS -> "(SELECT 1";
			};
			text.put(use.place(), answer + (use.labelled() ? ""
					: " AS " + ((view != null) ? view.label() : use.kind().name().toLowerCase(Locale.ROOT))));
		}
		String answered = text.text();
		if (this.uses.stream().anyMatch((use) -> use.kind() == CatalogUse.Kind.VIEW)
				&& CALCULATED_ID.matcher(answered).find()) {
			throw Refusals.unsupported("A number or an expression as the ID of an object",
					"write 'name'::regclass, or join pg_class");
		}
		return answered;
	}

	private static String id(CatalogUse use, CatalogContent content, CatalogView view) throws SQLException {
		Identifier name = Identifier.parse(use.name());
		for (List<String> row : content.rows(view)) {
			if (row.get(0).equalsIgnoreCase(Quoting.literal(name.text()))
					&& (view == CatalogView.PG_NAMESPACE || content.finds(name, Identifier.parse(row.get(2)).text()))) {
				return row.get(0);
			}
		}
		if (use.name().matches("(?i)(pg_|information_schema).*")
				|| view == CatalogView.PG_TYPE && SqlType.declared(use.name()).kind() != SqlType.Kind.UNKNOWN) {
			throw Refusals.unsupported(Place.shown(use.place().text()),
					"only the objects of the application can be looked up");
		}
		if (use.isCast()) {
			throw SqlErrors.syntax(
					use.place().text() + " does not exist: create it first, or call "
							+ use.kind().name().toLowerCase(Locale.ROOT),
					(view == CatalogView.PG_CLASS) ? SqlState.UNDEFINED_TABLE : SqlState.UNDEFINED_OBJECT);
		}
		return "NULL";
	}

}
