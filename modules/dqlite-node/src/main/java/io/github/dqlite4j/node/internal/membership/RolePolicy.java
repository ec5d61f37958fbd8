package io.github.dqlite4j.node.internal.membership;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.NodeRole;

/**
 * Decides on the roles of the members. Returns one change at a time, based on the current
 * state.
 * <p>
 * A node that does not answer keeps its role until another node can replace it. Demoting
 * a voter without a replacement would gain nothing while it is offline, and its vote
 * would be missing if a second node fails after it has returned: two of three voters are
 * a quorum, one of two is not.
 *
 * @param voters the desired number of voters
 * @param standbys the desired number of standbys
 */
public record RolePolicy(int voters, int standbys) {

	private static final int PAIR = 2;

	/**
	 * Return how many voters a cluster should have. The number is odd, because one more
	 * voter would tolerate no further failure but need a larger quorum. Two members are
	 * an exception: both vote, so that every write is on two disks.
	 * @param members the number of members
	 * @return the number of voters
	 */
	int votersAmong(int members) {
		int most = Math.min(this.voters, members);
		return (most == PAIR) ? PAIR : most - (most + 1) % 2;
	}

	/**
	 * Return whether there are enough voters and standbys, so that a new member remains a
	 * spare.
	 * @param members all members
	 * @return whether there are enough
	 */
	boolean isFull(List<NodeInfo> members) {
		return hasEnoughVoters(members)
				&& members.stream().filter((member) -> member.role() == NodeRole.STANDBY).count() >= this.standbys;
	}

	boolean hasEnoughVoters(List<NodeInfo> members) {
		return members.stream().filter((member) -> member.role() == NodeRole.VOTER).count() >= votersAmong(
				members.size());
	}

	/**
	 * Decide on the next change.
	 * @param leader the id of the leader, which stays a voter
	 * @param members all members
	 * @return the change, or empty if the roles are right or can't be improved
	 */
	public Optional<RoleChange> next(long leader, List<MemberState> members) {
		int target = votersAmong(members.size());
		return promoteToVoter(target, members).or(() -> demoteVoter(target, leader, members))
			.or(() -> coverDomain(members))
			.or(() -> promoteToStandby(members))
			.or(() -> demoteStandby(members));
	}

	private Optional<RoleChange> promoteToVoter(int target, List<MemberState> members) {
		return (online(NodeRole.VOTER, members) < target)
				? RoleChange.to(NodeRole.VOTER, replacements(NodeRole.VOTER, members).toList()) : Optional.empty();
	}

	/**
	 * Demote a voter if there are too many: one that is offline, or else one in the
	 * failure domain with the most voters.
	 */
	private Optional<RoleChange> demoteVoter(int target, long leader, List<MemberState> members) {
		if (count(NodeRole.VOTER, members) <= target) {
			return Optional.empty();
		}
		List<MemberState> offline = members.stream()
			.filter((member) -> member.is(NodeRole.VOTER) && !member.online())
			.toList();
		if (!offline.isEmpty()) {
			return RoleChange.to(NodeRole.SPARE, offline);
		}
		List<MemberState> candidates = dispensable(NodeRole.VOTER, members).filter((member) -> member.id() != leader)
			.toList();
		boolean standsBy = online(NodeRole.STANDBY, members) < this.standbys
				&& candidates.stream().allMatch(MemberState::isAvailable);
		return RoleChange.to(standsBy ? NodeRole.STANDBY : NodeRole.SPARE, candidates);
	}

	/**
	 * Promote a member of a failure domain without voters if another domain has several.
	 * {@link #demoteVoter} then demotes the surplus voter.
	 */
	private Optional<RoleChange> coverDomain(List<MemberState> members) {
		Map<Long, Long> domains = domains(NodeRole.VOTER, members);
		if (domains.values().stream().noneMatch((count) -> count > 1)) {
			return Optional.empty();
		}
		return RoleChange.to(NodeRole.VOTER,
				replacements(NodeRole.VOTER, members).filter((member) -> !domains.containsKey(member.failureDomain()))
					.toList());
	}

	private Optional<RoleChange> promoteToStandby(List<MemberState> members) {
		return (online(NodeRole.STANDBY, members) < this.standbys)
				? RoleChange.to(NodeRole.STANDBY,
						replacements(NodeRole.STANDBY, members).filter((member) -> member.is(NodeRole.SPARE)).toList())
				: Optional.empty();
	}

	private Optional<RoleChange> demoteStandby(List<MemberState> members) {
		if (count(NodeRole.STANDBY, members) <= this.standbys) {
			return Optional.empty();
		}
		List<MemberState> offline = members.stream()
			.filter((member) -> member.is(NodeRole.STANDBY) && !member.online())
			.toList();
		return RoleChange.to(NodeRole.SPARE,
				!offline.isEmpty() ? offline : dispensable(NodeRole.STANDBY, members).toList());
	}

	/**
	 * Return the candidates for a role, the best first. Preferred are members in a
	 * failure domain with few members of that role, then members that already have the
	 * data, then members with a low weight.
	 * @param role the role
	 * @param members all members
	 * @return the available members with a lower role
	 */
	static Stream<MemberState> replacements(NodeRole role, List<MemberState> members) {
		Map<Long, Long> domains = domains(role, members);
		return members.stream()
			.filter((member) -> member.isAvailable() && member.info().role().compareTo(role) > 0)
			.sorted(Comparator.comparing((MemberState member) -> domains.getOrDefault(member.failureDomain(), 0L))
				.thenComparing((member) -> member.info().role())
				.thenComparing(MemberState::weight, Long::compareUnsigned)
				.thenComparing(MemberState::id, Long::compareUnsigned));
	}

	/**
	 * Return the members that could lose a role, the best first. Preferred are members
	 * that are about to stop, then members in a failure domain with many members of that
	 * role, then members with a high weight.
	 */
	private static Stream<MemberState> dispensable(NodeRole role, List<MemberState> members) {
		Map<Long, Long> domains = domains(role, members);
		return members.stream()
			.filter((member) -> member.is(role))
			.sorted(Comparator.comparing(MemberState::isAvailable)
				.thenComparing((member) -> -domains.getOrDefault(member.failureDomain(), 0L))
				.thenComparing((first, second) -> Long.compareUnsigned(second.weight(), first.weight()))
				.thenComparing((first, second) -> Long.compareUnsigned(second.id(), first.id())));
	}

	private static Map<Long, Long> domains(NodeRole role, List<MemberState> members) {
		return members.stream()
			.filter((member) -> member.isOnline(role))
			.collect(Collectors.groupingBy(MemberState::failureDomain, Collectors.counting()));
	}

	private static long online(NodeRole role, List<MemberState> members) {
		return members.stream().filter((member) -> member.isOnline(role)).count();
	}

	private static long count(NodeRole role, List<MemberState> members) {
		return members.stream().filter((member) -> member.is(role)).count();
	}

	/**
	 * A change to make.
	 *
	 * @param role the new role
	 * @param candidates the members that could get the role, the best first; not empty
	 */
	record RoleChange(NodeRole role, List<NodeInfo> candidates) {

		static Optional<RoleChange> to(NodeRole role, List<MemberState> candidates) {
			return candidates.isEmpty() ? Optional.empty()
					: Optional.of(new RoleChange(role, candidates.stream().map(MemberState::info).toList()));
		}

	}

}
