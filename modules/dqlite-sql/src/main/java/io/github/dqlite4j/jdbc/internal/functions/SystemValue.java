package io.github.dqlite4j.jdbc.internal.functions;

import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * What a function gives by itself: a reading of the clock, a new UUID or the user.
 * Queries and defaults know it under the same names, which are in upper case.
 */
public enum SystemValue {

	/** The current instant. */
	INSTANT("CURRENT_TIMESTAMP SYSDATE SYSTIMESTAMP",
			"NOW TRANSACTION_TIMESTAMP STATEMENT_TIMESTAMP CLOCK_TIMESTAMP GETDATE"),

	/** Its local date and time. */
	LOCAL("LOCALTIMESTAMP", ""),

	/** Its date and time in UTC. */
	UTC("UTC_TIMESTAMP", ""),

	/** Its local date. */
	DATE("CURRENT_DATE", "CURDATE"),

	/** Its local time of day. */
	TIME("CURRENT_TIME LOCALTIME", "CURTIME"),

	/** A new UUID of version 4. */
	RANDOM_UUID("",
			"GEN_RANDOM_UUID UUID_GENERATE_V4 UUIDV4 RANDOM_UUID UUID NEWID UUID_GENERATE_V1 UUID_GENERATE_V1MC"),

	/** A new UUID of version 7. */
	ORDERED_UUID("", "UUIDV7 UUID_GENERATE_V7"),

	/** The user, which is always {@link #USER_NAME}. */
	USER("CURRENT_USER SESSION_USER CURRENT_ROLE SYSTEM_USER", "USER");

	/**
	 * The SQL for the user, as there are no users.
	 */
	public static final String USER_NAME = "'dqlite'";

	private final List<String> words;

	private final List<String> names;

	/**
	 * Create a value.
	 * @param words the names that need no parentheses
	 * @param calls those that do
	 */
	SystemValue(String words, String calls) {
		this.words = split(words);
		this.names = split(words + " " + calls);
	}

	private static List<String> split(String names) {
		return Stream.of(names.split(" ")).filter((name) -> !name.isEmpty()).toList();
	}

	/**
	 * Return what a name stands for, or {@code null}.
	 * @param called whether parentheses follow it
	 */
	public static @Nullable SystemValue named(String name, boolean called) {
		for (SystemValue value : values()) {
			if ((called ? value.names : value.words).contains(name)) {
				return value;
			}
		}
		return null;
	}

	/**
	 * Return all its names.
	 */
	public List<String> names() {
		return this.names;
	}

	/**
	 * Return whether it reads the clock. Such a call may give the digits after the
	 * seconds.
	 */
	public boolean isClock() {
		return this != RANDOM_UUID && this != ORDERED_UUID && this != USER;
	}

}
