package io.github.dqlite4j.spring.boot.autoconfigure.alarm;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.github.dqlite4j.testing.Awaiting;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.search.Search;
import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A rule of {@code deploy/prometheus-rules.yaml}, or a row of the further alarms in
 * {@code docs/monitoring.md}. Tests take meters and limits from its condition, so that
 * neither can promise what they do not try.
 *
 * @param name the name of the rule or row
 * @param condition the text of a rule from its expression on, or the condition of a row
 */
public record Alarm(String name, String condition) {

	private static final Pattern RULE = Pattern.compile("(?s)- alert: (\\w+).*?expr: (.+?)(?=- alert: |\\z)");

	private static final Pattern ROW = Pattern.compile("(?m)^\\| (.+?) \\| (.+?) \\|");

	private static final Pattern METER = Pattern
		.compile("(?<meter>[a-z]+_[a-z_]+)(\\{(?<tag>\\w+)=\"(?<value>\\w+)\"})?");

	private static final Pattern LIMIT = Pattern
		.compile(METER.pattern() + " (?<side>[<>]) (?<limit>\\d+)( \\* (?<unit>2\\^20|86400))?(\n| and )");

	static List<Alarm> rules() {
		return parse(RULE, read("../deploy/prometheus-rules.yaml")).toList();
	}

	static List<Alarm> all() {
		String section = read("../docs/monitoring.md").split("(?m)^## Alarms$")[1].split("(?m)^## ")[0];
		return Stream.concat(rules().stream(), parse(ROW, section).skip(1)).toList();
	}

	private static Stream<Alarm> parse(Pattern pattern, String text) {
		return pattern.matcher(text).results().map((match) -> new Alarm(match.group(1), match.group(2)));
	}

	private static String read(String file) {
		try {
			return Files.readString(Path.of(file));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	public static Alarm named(String name) {
		return all().stream()
			.filter((alarm) -> alarm.name().equals(name))
			.findFirst()
			.orElseThrow(() -> new AssertionError("There is no alarm '" + name + "'"));
	}

	/**
	 * Evaluate the first part of the condition that compares a meter with a number.
	 */
	public boolean fires(ApplicationContext application) {
		Matcher clause = find(LIMIT);
		double limit = Long.parseLong(clause.group("limit")) * switch (String.valueOf(clause.group("unit"))) {
			case "2^20" -> 1024 * 1024;
			case "86400" -> Duration.ofDays(1).toSeconds();
			default -> 1;
		};
		boolean above = clause.group("side").equals(">");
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
		Awaiting.until(this.name + " fires", () -> fires(application));
	}

	/**
	 * Wait until the meter has a value at which the alarm does not fire.
	 */
	void awaitSilence(ApplicationContext application) {
		Awaiting.until(this.name + " is silent", () -> !Double.isNaN(value(application)) && !fires(application));
	}

	private Matcher find(Pattern pattern) {
		Matcher matcher = pattern.matcher(this.condition);
		assertThat(matcher.find()).as("'%s' contains %s", this.condition, pattern).isTrue();
		return matcher;
	}

	private static List<Double> values(ApplicationContext application, Matcher meter) {
		String name = meter.group("meter").replaceFirst("_(bytes|seconds|total)$", "").replace('_', '.');
		Search search = application.getBean(MeterRegistry.class).find(name);
		if (meter.group("tag") != null) {
			search = search.tag(meter.group("tag"), meter.group("value"));
		}
		return search.meters().stream().map((found) -> found.measure().iterator().next().getValue()).toList();
	}

}
