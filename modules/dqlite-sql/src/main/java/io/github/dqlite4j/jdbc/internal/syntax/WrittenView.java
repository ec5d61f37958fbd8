package io.github.dqlite4j.jdbc.internal.syntax;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

import io.github.dqlite4j.jdbc.sql.SqlParser;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the query of a view as it was meant, in a comment before the one that any SQLite
 * runs. Only the former has the zone of the application, exact decimals and locks. A
 * checksum tells whether the latter has changed alone, as by a rename in verbatim SQL or
 * in an earlier release.
 */
public final class WrittenView {

	/**
	 * The beginning of a definition that is to be translated for triggers with INSTEAD
	 * OF. It is never stored.
	 */
	public static final String WRITABLE = "CREATE VIEW /* writable */ ";

	/** Stands before the comment of a query that was translated for such triggers. */
	public static final String FOR_TRIGGERS = "/* for its triggers */ ";

	private static final String MARK = " /* postgresql */";

	private static final Pattern COMMENT = Pattern.compile("/\\* means \\((\\p{XDigit}{1,8})\\) (.*?) \\*/ $",
			Pattern.DOTALL);

	private WrittenView() {
	}

	/**
	 * Return a CREATE VIEW with the comment behind its name that says that it was written
	 * for the rules of PostgreSQL. The engine keeps that through all renames.
	 */
	public static String marked(String definition) throws SQLException {
		if (!(StatementParser.read(definition).tree() instanceof Statement.Derived view) || isMarked(view)) {
			return definition;
		}
		int end = view.written().head().name().place().end();
		return definition.substring(0, end) + MARK + definition.substring(end);
	}

	/**
	 * Return whether a stored view has the comment of {@link #marked}.
	 */
	public static boolean isMarked(Statement.Derived view) {
		Place name = view.written().head().name().place();
		return name.sql().startsWith(MARK, name.end());
	}

	/**
	 * Return the query to store.
	 */
	public static String of(String meant, String portable) {
		return "/* means (" + checksum(portable) + ") "
				+ meant.replace("\\", "\\\\").replace("*/", "*\\/").replace("/*", "/\\*") + " */ " + portable;
	}

	/**
	 * Return a stored definition with other texts for its queries.
	 * @param meant the original, or {@code null} to leave any comment as it is
	 */
	public static String with(Statement.Derived stored, @Nullable String meant, String portable) {
		Place query = stored.query().place();
		String head = query.sql().substring(0, query.start());
		return ((meant != null) ? COMMENT.matcher(head).replaceFirst("") + of(meant, portable) : head + portable)
				+ query.sql().substring(query.end());
	}

	/**
	 * Return whether the result of {@link #restore} has an original that no longer
	 * applies.
	 */
	public static boolean isOutdated(Statement.Derived view) {
		Place query = view.query().place();
		return COMMENT.matcher(query.sql()).region(0, query.start()).find();
	}

	/**
	 * Return a view with the query that it was meant to have, if that still applies.
	 */
	public static Statement.Derived restore(String definition, Statement.Derived view) throws SQLException {
		Place stored = view.query().place();
		Matcher comment = COMMENT.matcher(definition).region(0, stored.start());
		boolean applies = comment.find() && comment.group(1).equals(checksum(stored.text()));
		return (applies && StatementParser.parse(comment.group(2).replaceAll("\\\\(.)", "$1")) instanceof Query meant)
				? new Statement.Derived(true, view.columns(), meant, view.written()) : view;
	}

	/**
	 * Return whether a view was meant to lock, and {@link #restore} could not be applied.
	 */
	public static boolean hasOutdatedLock(Statement.Derived view) {
		Place query = view.query().place();
		Matcher comment = COMMENT.matcher(query.sql()).region(0, query.start());
		return comment.find() && SqlParser.hasLock(comment.group(2));
	}

	/**
	 * Return the part of a definition before its query and the comment.
	 */
	public static String head(String definition, Statement.Derived view) {
		return COMMENT.matcher(definition.substring(0, view.query().place().start()))
			.replaceFirst("")
			.replace(FOR_TRIGGERS, "");
	}

	private static String checksum(String sql) {
		CRC32 sum = new CRC32();
		sum.update(sql.strip().getBytes(StandardCharsets.UTF_8));
		return Long.toHexString(sum.getValue());
	}

}
