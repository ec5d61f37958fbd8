package io.github.dqlite4j.client.internal;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.NodeRole;
import org.jspecify.annotations.Nullable;

/**
 * Whether the cluster can count on a member.
 */
public enum MemberState {

	/**
	 * It responds and does what its role asks.
	 */
	OK,

	/**
	 * It lacks all or much of what is committed, or does not apply it.
	 */
	BEHIND,

	/**
	 * It asks for votes although there is a leader, so it does not hear that leader.
	 */
	ISOLATED,

	/**
	 * It responds, but its Raft has stopped.
	 */
	STOPPED,

	/**
	 * It does not respond.
	 */
	GONE;

	private static final long FAR = 1000;

	private static final Duration STUCK = Duration.ofSeconds(10);

	/**
	 * Return the role by which to judge a member. A spare needs no data, and a leader
	 * that wants it to vote first makes it a standby. But the leader may not reach it, or
	 * be of an earlier release. Two voters are never enough for three members, so a spare
	 * beside them is missing as a voter.
	 * @param role the role of the member
	 * @param members all members
	 * @return the role
	 */
	public static NodeRole dueRole(NodeRole role, List<NodeInfo> members) {
		long voters = members.stream().filter((member) -> member.role() == NodeRole.VOTER).count();
		return (role == NodeRole.SPARE && voters == 2) ? NodeRole.VOTER : role;
	}

	/**
	 * Judge a member that has responded. What it has applied counts, since it may confirm
	 * entries to the leader that it never applies.
	 * @param role its {@linkplain #dueRole due role}
	 * @param report its status, or {@code null} if its engine has none
	 * @param committed what the leader had committed before the member was asked; 0 if
	 * that is not known
	 * @return the state
	 */
	public static MemberState of(NodeRole role, @Nullable NodeReport report, long committed) {
		if (report == null || report.raft() == NodeReport.Raft.LEADER) {
			return OK;
		}
		if (report.raft() == NodeReport.Raft.STOPPED) {
			return STOPPED;
		}
		// a node with a log has applied its first entry, also without a leader
		boolean isEmpty = report.applied() == 0;
		if (role != NodeRole.SPARE
				&& (isEmpty || committed - report.applied() > FAR || report.stalled().compareTo(STUCK) >= 0)) {
			return BEHIND;
		}
		return (report.raft() == NodeReport.Raft.CANDIDATE && committed > 0) ? ISOLATED : OK;
	}

	/**
	 * Return a warning if the cluster can't lose another voter.
	 * @param members all members
	 * @param hadThreeVoters whether the cluster is known to have had three voters; two
	 * are no warning otherwise, unless a third member is on its way
	 * @return the warning, or {@code null}
	 */
	public static @Nullable String warning(Map<NodeInfo, MemberState> members, boolean hadThreeVoters) {
		List<NodeInfo> voters = members.keySet().stream().filter((each) -> each.role() == NodeRole.VOTER).toList();
		List<NodeInfo> failed = voters.stream().filter((voter) -> members.get(voter) != OK).toList();
		int working = voters.size() - failed.size();
		int quorum = voters.size() / 2 + 1;
		Optional<NodeInfo> nextVoter = members.keySet()
			.stream()
			.filter((member) -> member.role() != NodeRole.VOTER && members.get(member) == BEHIND)
			.findFirst();
		if (working > quorum || voters.size() < ((hadThreeVoters || nextVoter.isPresent()) ? 2 : 3)) {
			return null;
		}
		if (failed.isEmpty()) {
			return "The next failure stops the dqlite cluster: only 2 voters are left. "
					+ nextVoter.map((next) -> "Stop no node until " + next.address() + " has the data and votes.")
						.orElse("Add a third node.");
		}
		return ((working == quorum) ? "The next failure stops the dqlite cluster: " : "The dqlite cluster may stop: ")
				+ working + " of " + voters.size() + " voters work, and it needs " + quorum + ". "
				+ failed.stream()
					.map((voter) -> voter.address() + " is " + members.get(voter))
					.collect(Collectors.joining(", "))
				+ ". Check the log, the disk and the network there, and stop no other node.";
	}

	@Override
	public String toString() {
		return name().toLowerCase(Locale.ROOT);
	}

}
