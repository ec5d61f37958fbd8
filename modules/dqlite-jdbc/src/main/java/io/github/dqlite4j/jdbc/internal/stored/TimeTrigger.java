package io.github.dqlite4j.jdbc.internal.stored;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * A stored trigger that sets one column to the current time. It stands for a trigger
 * function of PostgreSQL, or for MySQL's {@code ON UPDATE}.
 * <p>
 * The driver adds the column to each statement itself, so the time is in the zone of the
 * application and RETURNING has it. The trigger only has an effect for statements that do
 * not name the column, such as those of plain SQLite. A comment in it tells the driver
 * what SQL can't.
 *
 * @param origin the name of the application's trigger; empty for {@code ON UPDATE}
 * @param call the call of its function; empty for {@code ON UPDATE}
 * @param column the column that is set
 * @param time the expression for the time, as PostgreSQL writes it
 * @param onInsert whether it is for inserts, or for updates
 * @param conditions what must hold
 * @param assigned the columns of which an update must name one; empty for any
 * @param compared the columns of which an update must change one; empty for any
 */
public record TimeTrigger(String origin, String call, String column, String time, boolean onInsert,
		Set<Condition> conditions, List<String> assigned, List<String> compared) {

	/**
	 * The beginning of the comment in such a trigger.
	 */
	public static final String MARK = "/* sets a time: ";

	private static final Pattern NOTE = Pattern
		.compile(Pattern.quote(MARK) + "trigger=(\\S*+) call=(\\S*+) if=(\\S*+) to=([^*]*) \\*/");

	/**
	 * Read a stored trigger.
	 * @return the trigger, or {@code null} if it is of another sort
	 */
	public static @Nullable TimeTrigger parse(String sql) {
		Matcher note = NOTE.matcher(sql);
		if (!note.find()) {
			return null;
		}
		SqlTokens tokens = new SqlTokens(sql);
		tokens.skipTo(Set.of("INSERT", "UPDATE"));
		boolean onInsert = tokens.isAt("INSERT");
		tokens.next();
		List<String> assigned = new ArrayList<>();
		while (tokens.skip("OF") || tokens.skip(',')) {
			assigned.add(tokens.takeName());
		}
		tokens.skipTo(Set.of("WHEN"));
		tokens.next();
		String column = tokens.takeQualifiedName();
		tokens.skipTo(Set.of("AND", "BEGIN"));
		List<String> compared = (tokens.skip("AND") ? tokens.takeItems() : List.<String>of()).stream()
			.map((item) -> new SqlTokens(item).takeQualifiedName())
			.toList();
		Set<Condition> conditions = EnumSet.noneOf(Condition.class);
		Stream.of(Condition.values()).filter((each) -> note.group(3).contains(each.name())).forEach(conditions::add);
		return new TimeTrigger(decode(note.group(1)), decode(note.group(2)), column, note.group(4), onInsert,
				conditions, assigned, compared);
	}

	private static String decode(String text) {
		return URLDecoder.decode(text, StandardCharsets.UTF_8);
	}

	private static String encode(String text) {
		return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("*", "%2A");
	}

	/**
	 * Return whether it stands for {@code ON UPDATE} in the definition of its column.
	 */
	public boolean isOfColumn() {
		return this.origin.isEmpty();
	}

	/**
	 * Return the statement that creates the trigger. That for updates runs before them,
	 * so that a value which the statement assigns replaces its own.
	 * @param name the name to store
	 * @param table the name of the table
	 * @param portableTime the time in the functions of SQLite
	 */
	public String definition(String name, String table, String portableTime) {
		String target = Quoting.name(this.column);
		String event = this.onInsert ? "AFTER INSERT"
				: "BEFORE UPDATE" + (this.assigned.isEmpty() ? "" : " OF " + names("", this.assigned));
		String when = "NEW." + target + " IS " + (this.onInsert ? "NULL" : "OLD." + target);
		if (!this.compared.isEmpty()) {
			when += " AND (" + names("NEW.", this.compared) + ") IS NOT (" + names("OLD.", this.compared) + ")";
		}
		String note = MARK + "trigger=" + encode(this.origin) + " call=" + encode(this.call) + " if="
				+ this.conditions.stream().sorted().map(Condition::name).collect(Collectors.joining(",")) + " to="
				+ this.time + " */";
		return "CREATE TRIGGER " + Quoting.name(name) + " " + event + " ON " + Quoting.name(table) + " WHEN " + when
				+ " BEGIN " + note + " UPDATE " + Quoting.name(table) + " SET " + target + " = " + portableTime
				+ " WHERE rowid = " + (this.onInsert ? "NEW" : "OLD") + ".rowid AND " + target + " IS NOT "
				+ portableTime + "; END";
	}

	private static String names(String prefix, List<String> columns) {
		return columns.stream().map((name) -> prefix + Quoting.name(name)).collect(Collectors.joining(", "));
	}

	/**
	 * When the time is set.
	 */
	public enum Condition {

		/**
		 * The update changes a value of the row.
		 */
		ROW_CHANGED,

		/**
		 * The update does not name the column.
		 */
		NOT_ASSIGNED,

		/**
		 * The update leaves the value of the column as it is.
		 */
		SAME_VALUE,

		/**
		 * The column would be NULL.
		 */
		NO_VALUE

	}

}
