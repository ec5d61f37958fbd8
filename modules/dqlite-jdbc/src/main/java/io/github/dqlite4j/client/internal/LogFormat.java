package io.github.dqlite4j.client.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.github.dqlite4j.protocol.NodeInfo;
import org.jspecify.annotations.Nullable;

/**
 * Which kinds of entries the log of a cluster may have, according to one node. A cluster
 * switches to a newer format once all its members can read it, and never back.
 *
 * @param current the format that is on, as far as the node has applied the log
 * @param newest the newest format that its engine can read
 */
public record LogFormat(long current, long newest) {

	/**
	 * The first format whose entries may have only the changed bytes. Format 2 has
	 * transactions that are larger than memory.
	 */
	public static final long WITH_CHANGES = 3;

	/**
	 * The first format in which a schema may name our functions and collations.
	 */
	public static final long WITH_FORMS = 4;

	/**
	 * The newest format of the bundled engine.
	 */
	public static final long BUNDLED = WITH_FORMS;

	/**
	 * What holds for an engine that tells no format.
	 */
	public static final LogFormat FIRST = new LogFormat(1, 1);

	/**
	 * Return what a member has told.
	 * @param state its state
	 * @param report its status, or {@code null} if it has given none
	 * @return the format, or {@code null} if the member is gone
	 */
	public static @Nullable LogFormat of(MemberState state, @Nullable NodeReport report) {
		if (report != null) {
			return report.format();
		}
		return (state != MemberState.GONE) ? FIRST : null;
	}

	/**
	 * Say for which members a switch is waiting.
	 * @param members what each member has told, if it has answered
	 * @return the text, or {@code null} if no member has a newer format, or all have
	 */
	public static @Nullable String waiting(Map<NodeInfo, Optional<LogFormat>> members) {
		long current = 1;
		long newest = 1;
		for (LogFormat told : members.values().stream().flatMap(Optional::stream).toList()) {
			current = Math.max(current, told.current);
			newest = Math.max(newest, told.newest);
		}
		List<String> awaited = new ArrayList<>();
		for (Map.Entry<NodeInfo, Optional<LogFormat>> each : members.entrySet()) {
			NodeInfo member = each.getKey();
			LogFormat told = each.getValue().orElse(null);
			if (told == null || told.newest <= current) {
				awaited.add(member.address() + ((told == null) ? " (does not respond)" : " (has an older engine)"));
			}
		}
		if (newest <= current || awaited.isEmpty()) {
			return null;
		}
		return "The switch from log format " + current + " to " + newest + " waits for " + String.join(", ", awaited)
				+ ". Upgrade, start or remove these members. Until then, the limits of the earlier release hold.";
	}

}
