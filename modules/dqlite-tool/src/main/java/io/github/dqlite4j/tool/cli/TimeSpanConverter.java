package io.github.dqlite4j.tool.cli;

import java.time.Duration;

import io.github.dqlite4j.client.internal.SettingText;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Parses a time like the JDBC URL, and refuses one of less than a millisecond.
 */
public final class TimeSpanConverter implements ITypeConverter<Duration> {

	@Override
	public Duration convert(String value) {
		Duration span;
		try {
			span = SettingText.time(value);
		}
		catch (IllegalArgumentException ex) {
			throw new TypeConversionException("'" + value + "' is not a valid time: " + ex.getMessage());
		}
		if (span.compareTo(Duration.ofMillis(1)) < 0) {
			throw new TypeConversionException("the time must be at least 1 ms");
		}
		return span;
	}

}
