package io.github.dqlite4j.versions.internal.storage;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.schema.CitextColumn;
import io.github.dqlite4j.jdbc.internal.translation.model.StoredRows;

/**
 * The SQL that records and shows the history of a table. When a row changes for the first
 * time after a commit, a trigger stores its old image in {@code vc_d}, or {@code vc_old =
 * 0} if there was no row. A commit moves the images that differ from the current row to
 * {@code vc_h}. An earlier state is therefore the current table, in which each row that
 * has changed since is replaced by its oldest image since then.
 * <p>
 * In the templates, <code>{key and: x.# = t.#}</code> is repeated for each column of the
 * key and joined by AND instead of a comma. {@code #} is the quoted name of the column
 * and {@code @} the unquoted one. {@code t} is always the current table, and {@code old}
 * its row before a change. Columns that it no longer has are NULL.
 *
 * @param number the number of the history, which is part of all names
 * @param name the name of the current table
 * @param shape the columns and keys of the current table
 * @param columns all columns of the history, including those that the table no longer has
 * @param born the number of the first commit with this table
 * @param untyped the columns of the history that store values of any type
 */
record HistoryTable(int number, String name, TableShape shape, Collection<String> columns, long born,
		Set<String> untyped) {

	private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)( and)?(?:: ([^{}]*))?}");

	private static final Pattern COLUMN = Pattern.compile("[#@]");

	private static final List<String> TABLES = List.of(
			"CREATE TABLE vc_d_{n} (vc_old INTEGER NOT NULL, {definitions}, PRIMARY KEY ({key: #})){storage}", """
					CREATE TABLE vc_h_{n} (vc_gen INTEGER NOT NULL, vc_old INTEGER NOT NULL, {definitions},
						PRIMARY KEY (vc_gen, {key: #})){storage}""",
			"CREATE INDEX vc_x_{n} ON vc_h_{n} ({key: #}, vc_gen)");

	/**
	 * The rows that {@link MergedCommits merged commits} have changed, before and after.
	 */
	private static final String MERGED = """
			CREATE TABLE IF NOT EXISTS vc_m_{n} (vc_run INTEGER NOT NULL, vc_seq INTEGER NOT NULL,
				vc_after INTEGER NOT NULL, vc_exists INTEGER NOT NULL, {definitions},
				PRIMARY KEY ({key: #}, vc_run, vc_seq, vc_after)){storage}""";

	/**
	 * <code>{keep}</code> stores the {@link DisplacedRows}. <code>{hold}</code> keeps the
	 * first image by an upsert, because the statement that fires a trigger would override
	 * OR IGNORE. The new key of a row only counts as new if no row has it, because the
	 * update may still be skipped.
	 */
	private static final List<String> TRIGGERS = List.of("""
			CREATE TRIGGER vc_{n}_d BEFORE DELETE ON {table} BEGIN
			INSERT INTO vc_d_{n} (vc_old, {all: #}) VALUES (1, {all: old.#}) {hold}; END""", """
			CREATE TRIGGER vc_{n}_u BEFORE UPDATE ON {table} BEGIN
			INSERT INTO vc_d_{n} (vc_old, {all: #}) VALUES (1, {all: old.#}) {hold}; END""", """
			CREATE TRIGGER vc_{n}_v BEFORE UPDATE ON {table} WHEN {moved} BEGIN {keepMoved}
			INSERT INTO vc_d_{n} (vc_old, {key: #}) SELECT 0, {key: new.#} WHERE NOT ({key and: new.# IS old.#})
				AND NOT EXISTS (SELECT 1 FROM {table} t WHERE {key and: t.# = new.#}) {hold}; END""", """
			CREATE TRIGGER vc_{n}_b BEFORE INSERT ON {table} BEGIN {allKeys}{keep} END""", """
			CREATE TRIGGER vc_{n}_i AFTER INSERT ON {table} BEGIN
			INSERT INTO vc_d_{n} (vc_old, {key: #}) VALUES (0, {key: new.#}) {hold}; END""");

	/**
	 * A write holds an image that it finds, as it would hold one that it has stored. An
	 * inner transaction could otherwise commit a version and delete that image. The write
	 * would then have none, and appear in all earlier versions.
	 */
	static final String HOLD = "ON CONFLICT DO UPDATE SET vc_old = vc_old";

	/**
	 * Marks the trigger before an insert that searches all kinds of keys.
	 */
	static final String ALL_KEYS = "/* all keys */";

	/**
	 * Our engine runs a statement with this comment only if the write may use REPLACE. So
	 * another write does not lock the rows that it merely collides with.
	 */
	private static final String KEEP = """

			INSERT INTO vc_d_{n} /* dqlite: if displaced */ (vc_old, {all: #})
				SELECT 1, {all: t.#} FROM {table} t WHERE\s""";

	/**
	 * The images that differ from the current row, which a commit moves.
	 */
	private static final String WORKING = """
			CREATE VIEW vc_w_{n} AS SELECT d.* FROM vc_d_{n} d LEFT JOIN {table} t ON {key and: t.# = d.#}
			WHERE CASE WHEN d.vc_old THEN NOT ({exists} AND {all and: d.# IS t.# COLLATE BINARY}{sameTypes}) ELSE {exists} END""";

	/**
	 * The same images with the current rows.
	 */
	private static final String UNCOMMITTED = """
			CREATE VIEW vc_u_{n} AS SELECT {key: d.# AS "vc_key_@"}, d.vc_old AS vc_from,
				{all: CASE WHEN d.vc_old THEN d.# END AS "from_@"}, {exists} AS vc_to, {all: t.# AS "to_@"}
			FROM vc_w_{n} d LEFT JOIN {table} t ON {key and: t.# = d.#}""";

	/**
	 * The rows that have changed since a commit, as they were then. All parts of the
	 * union have columns of the same types, so that the engine can use indexes in joins.
	 * An image holds for the points since the previous one, which the engine reads as a
	 * range.
	 */
	private static final String IMAGES = """
			CREATE VIEW vc_i_{n} AS SELECT p.gen AS vc_gen, p.hash AS vc_hash, p.live AS vc_live, h.*
				FROM vc_h_{n} h JOIN vc_point p ON p.gen < h.vc_gen AND p.gen >= coalesce((SELECT max(x.vc_gen)
				FROM vc_h_{n} x WHERE {key and: x.# = h.#} AND x.vc_gen < h.vc_gen), {born}) WHERE h.vc_old
			UNION ALL SELECT p.gen, p.hash, p.live, p.gen, d.*
				FROM vc_point p CROSS JOIN vc_d_{n} d WHERE p.gen >= {born} AND d.vc_old AND NOT EXISTS
				(SELECT 1 FROM vc_h_{n} x WHERE {key and: x.# = d.#} AND x.vc_gen > p.gen)""";

	private static final String PAST_STATES = "CREATE VIEW vc_s_{n} AS SELECT * FROM vc_i_{n}";

	private static final String UNTOUCHED = """

			UNION ALL SELECT p.gen, p.hash, p.live, p.gen, p.live, {all: t.#}
				FROM vc_point p CROSS JOIN {table} t WHERE p.gen >= {born}
				AND NOT EXISTS (SELECT 1 FROM vc_h_{n} x WHERE {key and: x.# = t.#} AND x.vc_gen > p.gen)
				AND NOT EXISTS (SELECT 1 FROM vc_d_{n} x WHERE {key and: x.# = t.#})""";

	/**
	 * Each image with the following state of the row: the next image, or the current row.
	 */
	private static final String CHANGES = """
			CREATE VIEW vc_c_{n} AS SELECT {key: h.# AS "vc_key_@"}, h.vc_gen, h.vc_old AS vc_from,
				{all: CASE WHEN h.vc_old THEN h.# END AS "from_@"}, coalesce(x.vc_old, d.vc_old, {exists}) AS vc_to,
				{all: CASE WHEN coalesce(x.vc_old, d.vc_old, 1) THEN coalesce(x.#, d.#, t.#) END AS "to_@"}
			FROM vc_h_{n} h LEFT JOIN vc_h_{n} x ON {key and: x.# = h.#} AND x.vc_gen =
				(SELECT min(m.vc_gen) FROM vc_h_{n} m WHERE {key and: m.# = h.#} AND m.vc_gen > h.vc_gen)
			LEFT JOIN vc_d_{n} d ON x.vc_old IS NULL AND {key and: d.# = h.#}""";

	private static final String CURRENT = """

			LEFT JOIN {table} t ON x.vc_old IS NULL AND d.vc_old IS NULL AND {key and: t.# = h.#}""";

	/**
	 * The views for users. {@code dolt_diff_…} ends with the key of the row, by which the
	 * engine finds its changes in the index. The last part of its union determines the
	 * types of the columns, so {@code none} is a row without values. Each {@code +} keeps
	 * the engine from comparing all images of a row with all merged commits.
	 */
	private static final List<String> SHOWN = List.of(
			"""
					CREATE VIEW "dolt_history_{name}" AS SELECT {shown: s.# AS #}, c.hash AS commit_hash, c.committer, c.date AS commit_date
						FROM vc_m_{n} s CROSS JOIN vc_merged m ON m.run = s.vc_run AND m.seq >= s.vc_seq AND m.seq < coalesce(
						(SELECT min(x.vc_seq) FROM vc_m_{n} x WHERE {key and: x.# = s.#} AND x.vc_run = s.vc_run AND x.vc_seq > s.vc_seq), 1e18)
						CROSS JOIN vc_commit c ON c.hash = m.hash WHERE s.vc_after AND s.vc_exists AND m.live
					UNION ALL SELECT {shown: s.#}, c.hash, c.committer, c.date
						FROM vc_s_{n} s JOIN vc_merged m ON m.base = +s.vc_gen AND s.vc_gen = +m.base
						JOIN vc_commit c ON c.hash = m.hash WHERE m.live AND NOT EXISTS
						(SELECT 1 FROM vc_m_{n} x WHERE {key and: x.# = s.#} AND x.vc_run = m.run AND x.vc_seq <= m.seq)
					UNION ALL SELECT {shown: #}, vc_hash, (SELECT committer FROM vc_commit WHERE hash = vc_hash),
						(SELECT date FROM vc_commit WHERE hash = vc_hash) FROM vc_s_{n} WHERE vc_live""",
			"""
					CREATE VIEW "dolt_diff_{name}" AS
					SELECT {shown: "to_@"}, 'WORKING' AS to_commit, NULL AS to_commit_date, {shown: "from_@"},
						(SELECT hash FROM vc_head) AS from_commit, (SELECT date FROM vc_head) AS from_commit_date,
						CASE WHEN NOT vc_from THEN 'added' WHEN vc_to THEN 'modified' ELSE 'removed' END AS diff_type{row: "vc_key_@" AS #}
						FROM vc_u_{n}
					UNION ALL SELECT {shown: "to_@"}, c.hash, c.date, {shown: "from_@"}, f.hash, f.date,
						CASE WHEN NOT v.vc_from THEN 'added' WHEN v.vc_to THEN 'modified' ELSE 'removed' END{row: v."vc_key_@"}
						FROM vc_point p JOIN vc_commit c ON c.hash = p.hash JOIN vc_point q ON q.gen = p.gen - 1
						JOIN vc_commit f ON f.hash = q.hash JOIN vc_c_{n} v ON v.vc_gen = p.gen WHERE p.live{visible}
					UNION ALL SELECT {shown: CASE WHEN a.vc_exists THEN a.# END}, c.hash, c.date,
						{shown: CASE WHEN b.vc_exists THEN b.# END}, f.hash, f.date,
						CASE WHEN NOT b.vc_exists THEN 'added' WHEN a.vc_exists THEN 'modified' ELSE 'removed' END{row: a.#}
						FROM vc_m_{n} a CROSS JOIN vc_merged m ON m.seq = a.vc_seq AND m.run = a.vc_run CROSS JOIN vc_m_{n} b
						ON {key and: b.# = a.#} AND b.vc_run = a.vc_run AND b.vc_seq = a.vc_seq AND b.vc_after = 0
						JOIN vc_commit c ON c.hash = m.hash JOIN vc_commit f ON f.hash = c.parent WHERE a.vc_after AND m.live
					UNION ALL SELECT {shown: s.#}, c.hash, c.date, {shown: none.#}, f.hash, f.date, 'added'{row: s.#}
						FROM vc_s_{n} s LEFT JOIN {table} none ON {key and: none.# = s.#} AND s.vc_live > 1 JOIN vc_commit c ON c.hash = s.vc_hash JOIN vc_point q ON q.gen = {born} - 1
						JOIN vc_commit f ON f.hash = q.hash WHERE s.vc_gen = {born} AND s.vc_live""",
			"""
					CREATE VIEW "dolt_blame_{name}" AS SELECT {key: t.#}, c.hash AS "commit", c.date AS commit_date,
						c.committer, c.email, c.message
					FROM {table} t CROSS JOIN vc_commit c ON c.hash = {blame}
					WHERE NOT EXISTS (SELECT 1 FROM vc_d_{n} d WHERE {key and: d.# = t.#} AND NOT d.vc_old)""");

	/**
	 * The last point up to {@code %1$d} at which a commit has changed the row
	 * {@code %2$s}.
	 */
	private static final String LAST_CHANGE = """
			(SELECT h.vc_gen FROM vc_h_{n} h CROSS JOIN vc_point q ON q.gen = h.vc_gen WHERE {key and: h.# = %2$s.#}
			AND h.vc_gen <= %1$d AND (q.live OR q.hash IN (SELECT hash FROM vc_merged)) ORDER BY h.vc_gen DESC LIMIT 1)""";

	/**
	 * The commit of the last change, unless an {@link Origins origin} is as recent.
	 */
	private static final String BLAME = """
			coalesce((SELECT o.hash FROM vc_origin o WHERE o.history = {n} AND o.key = {text: %2$s.#} AND o.gen <= %1$d
			AND o.gen >= coalesce(%3$s, 0) ORDER BY o.gen DESC LIMIT 1), (SELECT hash FROM vc_point WHERE gen = %3$s),
			(SELECT hash FROM vc_origin WHERE history = {n} AND key = '*'),
			(SELECT hash FROM vc_point WHERE gen >= {born} ORDER BY gen LIMIT 1))""";

	/**
	 * Return the statements that create the tables of the history.
	 */
	List<String> create() {
		return Stream.concat(TABLES.stream(), Stream.of(MERGED)).map(this::fill).toList();
	}

	/**
	 * Return the statement that creates the table for merged commits, unless it exists.
	 */
	String createMerged() {
		return fill(MERGED);
	}

	/**
	 * Return the expression for the hash of the commit that has last changed a row.
	 * @param row the name of a table with the key of the row
	 * @param point the point up to which changes count
	 */
	String blame(String row, long point) {
		return fill(String.format(Locale.ROOT, BLAME, point, row, String.format(Locale.ROOT, LAST_CHANGE, point, row)));
	}

	/**
	 * Return the expression for the point of the image that {@link #blame} uses.
	 */
	String lastChange(String row, long point) {
		return fill(String.format(Locale.ROOT, LAST_CHANGE, point, row));
	}

	/**
	 * Return the statements that start to record the current table and include it in the
	 * views.
	 * @param decimals the result of {@link HistoryColumns#mixedDecimals}
	 */
	List<String> attach(DisplacedRows displaced, List<String> decimals) {
		List<String> templates = new ArrayList<>(
				List.of(WORKING, UNCOMMITTED, IMAGES, PAST_STATES + UNTOUCHED, CHANGES + CURRENT));
		SHOWN.forEach(
				(view) -> templates.add(view.replaceFirst("SELECT", "SELECT" + StoredRows.markDecimals(decimals))));
		return Stream.concat(triggers(displaced), templates.stream().map(this::fill)).toList();
	}

	private Stream<String> triggers(DisplacedRows displaced) {
		Map<String, String> parts = Map.of("keep", keep(displaced.ofInsert()), "keepMoved", keep(displaced.ofUpdate()),
				"moved", displaced.keyChanges());
		return TRIGGERS.stream().map((trigger) -> fill(trigger, parts));
	}

	private String keep(List<String> searches) {
		String store = fill(KEEP);
		return searches.stream().map((search) -> store + search + " " + HOLD + ";").collect(Collectors.joining());
	}

	/**
	 * Return the statements that drop the triggers and the internal views of a history.
	 */
	static List<String> detach(int number) {
		List<String> statements = new ArrayList<>(dropTriggers(number));
		List.of("w", "u", "i", "s", "c")
			.forEach((view) -> statements.add("DROP VIEW IF EXISTS vc_" + view + "_" + number));
		return statements;
	}

	private static List<String> dropTriggers(int number) {
		return Stream.of("d", "u", "v", "b", "i")
			.map((trigger) -> "DROP TRIGGER IF EXISTS vc_" + number + "_" + trigger)
			.toList();
	}

	/**
	 * Return the statements that recreate all triggers.
	 */
	List<String> renewTriggers(DisplacedRows displaced) {
		return Stream.concat(dropTriggers(this.number).stream(), triggers(displaced)).toList();
	}

	/**
	 * Return the statements that recreate the trigger for inserted rows.
	 */
	List<String> renewInsertTrigger() {
		return List.of(fill("DROP TRIGGER IF EXISTS vc_{n}_i"), fill(TRIGGERS.get(TRIGGERS.size() - 1)));
	}

	/**
	 * Return the statements that show the history of a table that is not recorded. All of
	 * its rows have images, and the shape has no columns.
	 */
	List<String> showPast() {
		return List.of(fill(IMAGES), fill(PAST_STATES), fill(CHANGES));
	}

	/**
	 * Return the statement that marks all rows without an image as new since the last
	 * commit.
	 */
	String markNewRows() {
		return fill(
				"INSERT INTO vc_d_{n} (vc_old, {key: #}) SELECT 0, {key: t.#} FROM {table} t WHERE 1 ON CONFLICT DO NOTHING");
	}

	/**
	 * Replace the placeholders of a template.
	 */
	String fill(String template) {
		return fill(template, Map.of());
	}

	private String fill(String template, Map<String, String> given) {
		return PLACEHOLDER.matcher(template)
			.replaceAll((match) -> Matcher
				.quoteReplacement(Objects.requireNonNullElseGet(given.get(match.group(1)), () -> value(match))));
	}

	private String value(MatchResult match) {
		Set<String> key = this.shape.key().keySet();
		return switch (match.group(1)) {
			case "n" -> Integer.toString(this.number);
			case "name" -> this.name.replace("\"", "\"\"");
			case "table" -> Database.quote(this.name);
			case "born" -> Long.toString(this.born);
			case "exists" ->
				this.shape.columns().isEmpty() ? "0" : "(t." + Database.quote(key.iterator().next()) + " IS NOT NULL)";
			case "definitions" -> this.columns.stream().map(this.shape::definition).collect(Collectors.joining(", "));
			// a plain SQLite can't read a table that is sorted by our collation
			case "storage" ->
				this.shape.key().values().stream().anyMatch((type) -> type.endsWith(CitextColumn.COLLATION)) ? ""
						: " WITHOUT ROWID";
			case "allKeys" -> ALL_KEYS;
			case "blame" -> blame("t", Long.MAX_VALUE);
			case "text" -> repeat(key, " || ',' || ", "hex(" + match.group(3) + ")");
			case "sameTypes" -> repeat(this.untyped, "", " AND typeof(d.#) = typeof(t.#)");
			case "visible" ->
				(this.columns.size() == this.shape.columns().size()) ? "" : " AND NOT (v.vc_from AND v.vc_to"
						+ repeat(this.shape.columns(), "", " AND v.\"from_@\" IS v.\"to_@\" COLLATE BINARY") + ")";
			case "hold" -> HOLD;
			case "key" -> repeat(key, match);
			case "row" -> this.shape.isKeyless() ? "" : ", " + repeat(key, match);
			case "live" -> repeat(this.shape.columns(), match);
			case "shown" -> repeat(this.shape.isKeyless() ? this.shape.columns().subList(1, this.shape.columns().size())
					: this.shape.columns(), match);
			default -> repeat(this.columns, match);
		};
	}

	private String repeat(Collection<String> names, MatchResult match) {
		return repeat(names, (match.group(2) != null) ? " AND " : ", ", match.group(3));
	}

	private String repeat(Collection<String> names, String separator, String text) {
		return names.stream()
			.map((column) -> COLUMN
				.matcher(this.shape.columns().contains(column) ? text : text.replaceAll("\\b(t|old)[.]#", "NULL"))
				.replaceAll((match) -> Matcher.quoteReplacement(
						match.group().equals("#") ? Database.quote(column) : column.replace("\"", "\"\""))))
			.collect(Collectors.joining(separator));
	}

}
