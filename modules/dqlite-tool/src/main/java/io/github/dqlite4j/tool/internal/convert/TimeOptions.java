package io.github.dqlite4j.tool.internal.convert;

import java.sql.SQLException;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

import io.github.dqlite4j.jdbc.internal.definitions.alter.TimeConversion;
import io.github.dqlite4j.jdbc.internal.definitions.alter.TimeConversion.Attribute;
import io.github.dqlite4j.jdbc.internal.definitions.alter.TimeConversion.Use;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.tool.cli.CommandFailure;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.internal.findings.Finding;

/**
 * What the owner says about the application, because the new value of an old time depends
 * on it. Nothing is guessed: a column whose rows need an answer stops the conversion.
 */
final class TimeOptions {

	private static final String OTHERS = "*";

	private static final String ZONES = "For all columns of times, add --time-zone with the zone of the application's JVM,"
			+ " and --hibernate-time-zone with its hibernate.jdbc.time_zone or none";

	private static final ZoneId UTC = ZoneId.of("UTC");

	@Option(names = "--time-zone", paramLabel = "ZONE",
			description = "The time zone of the application's JVM, such as UTC or Europe/Berlin.")
	private @Nullable ZoneId zone;

	@Option(names = "--hibernate-time-zone", paramLabel = "ZONE",
			description = "The application's hibernate.jdbc.time_zone, or none.")
	private @Nullable String hibernateZone;

	@Option(names = "--attribute", paramLabel = "TABLE.COLUMN=KIND",
			description = "What JPA maps a column of times to: local (LocalDateTime, LocalTime), date (Date, Calendar,"
					+ " Timestamp), instant (Instant, OffsetDateTime, ZonedDateTime) or none. * stands for all other"
					+ " columns. Can be repeated.")
	private Map<String, Attribute> attributes = new LinkedHashMap<>();

	@Option(names = "--utc-defaults", arity = "1", paramLabel = "true|false",
			description = "Whether the times without a fraction in a column with DEFAULT CURRENT_TIMESTAMP are from that"
					+ " default, which was in UTC.")
	private @Nullable Boolean utcDefaults;

	/** The names of the columns of times that were met. */
	private final Set<String> known = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

	private boolean hasAskedForZones;

	/**
	 * Return the conversion of a column of times, or {@code null} if it is not old.
	 * @param database has the rows, or {@code null} if the values don't matter
	 * @param questions receives what the owner has yet to say
	 */
	@Nullable ColumnConversion of(Table.Column column, @Nullable Statements database, List<Finding> questions)
			throws SQLException {
		this.known.add(column.fullName());
		if (!TimeConversion.isOld(column)) {
			return null;
		}
		TimeConversion times = new TimeConversion(Objects.requireNonNullElse(this.zone, UTC), hibernateZone());
		Attribute attribute = attribute(column);
		String question = (database != null && !column.generated()) ? question(column, times, database) : null;
		// the zones are asked for once
		if (question != null && !(question.equals(ZONES) && this.hasAskedForZones)) {
			this.hasAskedForZones |= question.equals(ZONES);
			questions.add(new Finding("question", column.table(), column.name(),
					(_) -> "its new values depend on the application")
				.withAdvice(question));
		}
		Use use = new Use(Objects.requireNonNullElse(attribute, Attribute.NONE), Boolean.TRUE.equals(this.utcDefaults));
		return new ColumnConversion(column.name(), "gets the times that PostgreSQL would have",
				TimeConversion.type(column), column.generated() ? null : times.value(column, use),
				database != null && question == null);
	}

	private @Nullable String question(Table.Column column, TimeConversion times, Statements database)
			throws SQLException {
		if (this.zone == null || this.hibernateZone == null) {
			return hasRows(column, Quoting.name(column.name()) + " IS NOT NULL", database) ? ZONES : null;
		}
		if (attribute(column) == null && hasRows(column, times.needsAttribute(column), database)) {
			return "Add --attribute " + column.fullName()
					+ "=KIND with what JPA maps it to: local, date, instant or none";
		}
		return (this.utcDefaults == null && hasRows(column, times.needsDefaults(column), database))
				? "Add --utc-defaults true if its default has written the times without a fraction, and otherwise false"
				: null;
	}

	private static boolean hasRows(Table.Column column, @Nullable String condition, Statements database)
			throws SQLException {
		return condition != null && database
			.findsTranslated("SELECT 1 FROM main." + Quoting.name(column.table()) + " WHERE " + condition + " LIMIT 1");
	}

	private @Nullable Attribute attribute(Table.Column column) {
		Map<String, Attribute> byName = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
		byName.putAll(this.attributes);
		return byName.getOrDefault(column.fullName(), byName.get(OTHERS));
	}

	private @Nullable ZoneId hibernateZone() {
		try {
			return (this.hibernateZone == null || this.hibernateZone.equalsIgnoreCase("none")) ? null
					: ZoneId.of(this.hibernateZone);
		}
		catch (DateTimeException ex) {
			throw new CommandFailure(ExitStatus.USAGE, "--hibernate-time-zone is " + this.hibernateZone
					+ ": use a zone such as UTC or Europe/Berlin, or none", ex);
		}
	}

	/**
	 * Refuse a misspelt name, whose column would get the attribute of all others.
	 */
	void requireKnownColumns() {
		for (String name : this.attributes.keySet()) {
			if (!name.equals(OTHERS) && !this.known.contains(name)) {
				throw new CommandFailure(ExitStatus.USAGE,
						"--attribute names " + name + ", but there is no such column of times", null);
			}
		}
	}

}
