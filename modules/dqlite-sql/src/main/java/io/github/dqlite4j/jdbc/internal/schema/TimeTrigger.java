package io.github.dqlite4j.jdbc.internal.schema;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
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
	public static @Nullable TimeTrigger parse(String sql) throws SQLException {
		return (sql.contains(MARK) && StatementParser.parse(sql) instanceof Definition.Trigger trigger) ? of(trigger)
				: null;
	}

	/**
	 * Return what a trigger stands for, or {@code null} if it is none of these.
	 */
	public static @Nullable TimeTrigger of(Definition.Trigger trigger) {
		Matcher note = NOTE.matcher(trigger.action().text());
		if (!note.find() || !(trigger.when() instanceof Expression.Binary when)) {
			return null;
		}
		boolean compares = when.operator().equals("AND");
		List<String> own = newColumns(compares ? when.left() : when);
		Set<Condition> conditions = EnumSet.noneOf(Condition.class);
		Stream.of(Condition.values()).filter((each) -> note.group(3).contains(each.name())).forEach(conditions::add);
		return own.isEmpty() ? null
				: new TimeTrigger(decode(note.group(1)), decode(note.group(2)), own.get(0), note.group(4),
						trigger.events().verbs().contains("INSERT"), conditions, trigger.events().columns(),
						compares ? newColumns(when.right()) : List.of());
	}

	private static List<String> newColumns(Expression condition) {
		return condition.walk()
			.stream()
			.filter((part) -> part instanceof Expression.Name name && "NEW".equalsIgnoreCase(name.qualifier()))
			.map((part) -> ((Expression.Name) part).name())
			.toList();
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
