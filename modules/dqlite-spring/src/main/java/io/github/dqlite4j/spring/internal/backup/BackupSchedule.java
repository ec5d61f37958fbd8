package io.github.dqlite4j.spring.internal.backup;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.convert.DurationStyle;
import org.springframework.scheduling.support.CronExpression;

/**
 * The times at which backups are due: those of a cron expression in UTC, or whenever the
 * newest backup is older than an interval.
 */
public final class BackupSchedule {

	private final @Nullable CronExpression cron;

	private final @Nullable Duration interval;

	private BackupSchedule(@Nullable CronExpression cron, @Nullable Duration interval) {
		this.cron = cron;
		this.interval = interval;
	}

	/**
	 * Parse a schedule.
	 * @param text a cron expression or a duration
	 * @return the schedule
	 * @throws IllegalArgumentException if it is neither
	 */
	public static BackupSchedule parse(String text) {
		if (CronExpression.isValidExpression(text)) {
			CronExpression cron = CronExpression.parse(text);
			if (cron.next(ZonedDateTime.now(ZoneOffset.UTC)) == null) {
				throw new IllegalArgumentException("that day never comes: use one that exists");
			}
			return new BackupSchedule(cron, null);
		}
		Duration interval;
		try {
			interval = DurationStyle.detectAndParse(text);
		}
		catch (IllegalArgumentException ex) {
			throw new IllegalArgumentException(
					"use a cron expression with seconds first, such as '0 0 3 * * *', or a duration, such as '6h'", ex);
		}
		if (interval.isZero() || interval.isNegative()) {
			throw new IllegalArgumentException("the time between two backups must be positive");
		}
		return new BackupSchedule(null, interval);
	}

	/**
	 * Return when the next backup is due.
	 * @param newest the time of the newest backup
	 */
	Instant after(Instant newest) {
		if (this.interval != null) {
			return newest.plus(this.interval);
		}
		ZonedDateTime next = (this.cron != null) ? this.cron.next(newest.atZone(ZoneOffset.UTC)) : null;
		return (next != null) ? next.toInstant() : newest;
	}

	/**
	 * Return when the first backup is due in a directory without any. With a cron
	 * expression, a run of less than a minute leaves none behind.
	 * @param start when the application has started
	 */
	Instant first(Instant start) {
		Instant soon = start.plus(Duration.ofMinutes(1));
		return (this.interval != null) ? start : after(start).isBefore(soon) ? after(start) : soon;
	}

}
