package io.github.dqlite4j.client.internal;

import java.util.List;
import java.util.Locale;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * How a member does with its archive. Its status has the ordinal, so new states come
 * last.
 */
public enum ArchiveState {

	/** It has no archive, or only reads one. */
	NONE,

	/** Its commits reach the archive. */
	OK,

	/** Nothing has failed, but a commit has waited too long. */
	BEHIND,

	/** Its last attempt has failed, or it has found something wrong with the archive. */
	FAILING;

	/**
	 * Return the state of a number in a status, or {@code null} if the member is of a
	 * release that sends none, or an unknown one.
	 */
	static @Nullable ArchiveState ofCode(@Nullable Long code) {
		return (code != null && code >= 0 && code < values().length) ? values()[code.intValue()] : null;
	}

	/**
	 * Return the addresses of the members whose archive fails or is behind.
	 * @param reports the reports by address
	 */
	public static List<String> troubled(Map<String, NodeReport> reports) {
		return reports.entrySet()
			.stream()
			.filter((member) -> member.getValue().archive() == BEHIND || member.getValue().archive() == FAILING)
			.map(Map.Entry::getKey)
			.sorted()
			.toList();
	}

	/**
	 * Return a warning that names those members, or {@code null} if there are none.
	 */
	public static @Nullable String warning(Map<String, NodeReport> reports) {
		List<String> members = troubled(reports);
		return members.isEmpty() ? null : "The archive fails on " + String.join(", ", members)
				+ ", so a restore may lack commits. The log of such a node says why.";
	}

	@Override
	public String toString() {
		return name().toLowerCase(Locale.ROOT);
	}

}
