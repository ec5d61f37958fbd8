package io.github.dqlite4j.spring.boot.autoconfigure.alarm;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.github.dqlite4j.testing.Awaiting;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.search.Search;
import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * A row of the table of alarms in {@code docs/monitoring.md}. Tests take meters and
 * limits from its condition, so that the page can't promise what they do not try.
 */
public record Alarm(String name, String condition) {

	private static final Pattern ROW = Pattern.compile("(?m)^\\| (.+?) \\| (.+?) \\|");

	private static final Pattern METER = Pattern
		.compile("`(?<meter>[a-z]+\\.[a-z.]+)(\\{(?<tag>\\w+)=\"(?<value>\\w+)\"})?`");

	private static final Pattern LIMIT = Pattern
		.compile(METER.pattern() + " (?<side>above|below) (?<limit>[\\d,]*\\d)(?<unit> MB| days)?");

	static List<Alarm> all() {
		try {
			String page = Files.readString(Path.of("../docs/monitoring.md"));
			String section = page.split("(?m)^## Alarms$")[1].split("(?m)^## ")[0];
			return ROW.matcher(section).results().skip(1).map((row) -> new Alarm(row.group(1), row.group(2))).toList();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	public static Alarm named(String name) {
		return all().stream()
			.filter((alarm) -> alarm.name().equals(name))
			.findFirst()
			.orElseThrow(() -> new AssertionError("The page has no alarm '" + name + "'"));
	}

	/**
	 * Evaluate the first part of the condition that compares a meter with a number.
	 */
	public boolean fires(ApplicationContext application) {
		Matcher clause = find(LIMIT);
		double limit = Long.parseLong(clause.group("limit").replace(",", ""))
				* switch (String.valueOf(clause.group("unit"))) {
					case " MB" -> 1024 * 1024;
					case " days" -> Duration.ofDays(1).toSeconds();
					default -> 1;
				};
		boolean above = clause.group("side").equals("above");
		return values(application, clause).stream().anyMatch((value) -> above ? value > limit : value < limit);
	}

	/**
	 * Return the value of the first meter of the condition; NaN if there is none yet.
	 */
	public double value(ApplicationContext application) {
		return values(application, find(METER)).stream().findFirst().orElse(Double.NaN);
	}

	/**
	 * Return a text after checking that the condition contains it.
	 */
	String names(String text) {
		assertThat(this.condition).as("condition of '%s'", this.name).contains(text);
		return text;
	}

	void awaitFiring(ApplicationContext application) {
		await(this.name + " fires").atMost(Awaiting.DEADLINE).until(() -> fires(application));
	}

	/**
	 * Wait until the meter has a value at which the alarm does not fire.
	 */
	void awaitSilence(ApplicationContext application) {
		await(this.name + " is silent").atMost(Awaiting.DEADLINE)
			.until(() -> !Double.isNaN(value(application)) && !fires(application));
	}

	private Matcher find(Pattern pattern) {
		Matcher matcher = pattern.matcher(this.condition);
		assertThat(matcher.find()).as("'%s' contains %s", this.condition, pattern).isTrue();
		return matcher;
	}

	private static List<Double> values(ApplicationContext application, Matcher meter) {
		Search search = application.getBean(MeterRegistry.class).find(meter.group("meter"));
		if (meter.group("tag") != null) {
			search = search.tag(meter.group("tag"), meter.group("value"));
		}
		return search.meters().stream().map((found) -> found.measure().iterator().next().getValue()).toList();
	}

}
