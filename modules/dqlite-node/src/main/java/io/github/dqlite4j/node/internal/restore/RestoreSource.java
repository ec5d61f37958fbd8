package io.github.dqlite4j.node.internal.restore;

import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.github.dqlite4j.client.internal.SettingText;
import io.github.dqlite4j.node.internal.archive.Moment;
import io.github.dqlite4j.protocol.DatabaseName;
import org.jspecify.annotations.Nullable;

/**
 * The value of the setting {@code restore}: a moment of the archive, backups, or nothing.
 *
 * @param moment the moment, or {@code null}
 * @param history the history of that moment, or {@code null} if none is named
 * @param backups the main file of a backup for each database
 */
public record RestoreSource(@Nullable Moment moment, @Nullable String history, Map<DatabaseName, Path> backups) {

	private static final Pattern MOMENT = Pattern.compile("(?i)latest|\\d+[-:./][-+:., \\dTZUC/]*");

	private static final Pattern IN_HISTORY = Pattern.compile("(?i)(entry:(\\d{1,18})|" + MOMENT + ") *@ *(\\w*)");

	private static final Pattern TIME = Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)[T ]([\\d:.]+) ?(Z|UTC|[-+][\\d:]+)");

	private static final Pattern NAMED = Pattern.compile("(\\w[\\w.-]*) *= *(.+)");

	/**
	 * Read the setting.
	 * @throws IllegalArgumentException if it is malformed
	 */
	public static RestoreSource parse(String text) {
		if (MOMENT.matcher(text).matches()) {
			return new RestoreSource(parseMoment(text), null, Map.of());
		}
		Matcher chosen = IN_HISTORY.matcher(text);
		if (chosen.matches()) {
			Moment moment = (chosen.group(2) != null) ? Moment.entry(Long.parseLong(chosen.group(2)))
					: parseMoment(chosen.group(1));
			return new RestoreSource(moment, chosen.group(3).toLowerCase(Locale.ROOT), Map.of());
		}
		if (text.contains("://")) {
			throw new IllegalArgumentException(
					"The setting restore takes no URL: set archive to the URL, and restore to latest");
		}
		Map<DatabaseName, Path> backups = new LinkedHashMap<>();
		for (String entry : SettingText.entries(List.of(text))) {
			Matcher named = NAMED.matcher(entry);
			if (!named.matches() || backups.put(new DatabaseName(named.group(1)), Path.of(named.group(2))) != null) {
				throw new IllegalArgumentException("The setting restore is '" + text + "': write latest, a time such as"
						+ " 2026-11-21T14:30:00Z, or DATABASE=FILE once for each database, with commas between them");
			}
		}
		return new RestoreSource(null, null, backups);
	}

	/**
	 * Return the setting with the name of a database, if it is only a file.
	 */
	public static String forDatabase(String text, String database) {
		return (text.isEmpty() || MOMENT.matcher(text).matches() || IN_HISTORY.matcher(text).matches()
				|| NAMED.matcher(text).matches()) ? text : database + "=" + text;
	}

	/**
	 * Read {@code latest} or a time. The time needs an offset, because the person and the
	 * machine are often in different zones.
	 * @throws IllegalArgumentException if the text is neither
	 */
	public static Moment parseMoment(String text) {
		String upper = text.strip().toUpperCase(Locale.ROOT);
		if (upper.equals("LATEST")) {
			return Moment.LATEST;
		}
		String rule = "'" + text + "' is no moment to restore: write latest, or a time with its offset, such as"
				+ " 2026-11-21T14:30:00Z or 2026-11-21T15:30:00+01:00";
		Matcher time = TIME.matcher(upper);
		if (!time.matches()) {
			throw new IllegalArgumentException(rule);
		}
		try {
			return Moment.at(LocalDateTime.parse(time.group(1) + "T" + time.group(2))
				.atZone(ZoneId.of(time.group(3)))
				.toInstant());
		}
		catch (DateTimeException ex) {
			throw new IllegalArgumentException(rule, ex);
		}
	}

	/**
	 * Return the time or the backups. Archives have a hash of this text.
	 */
	@Override
	public String toString() {
		if (this.history != null) {
			return "the history " + this.history + " at " + this.moment;
		}
		return String.valueOf((this.moment != null) ? this.moment : this.backups);
	}

	/**
	 * Return whether it is a time, a named history or backups, which later commits
	 * outdate.
	 */
	boolean isFixed() {
		return this.history != null || isSet() && !Moment.LATEST.equals(this.moment);
	}

	boolean isSet() {
		return this.moment != null || !this.backups.isEmpty();
	}

}
