package io.github.dqlite4j.client.internal;

import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.NodeRole;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the limits in {@link MemberState}.
 */
class MemberStateTests {

	@ParameterizedTest
	@CsvSource({ "VOTER, FOLLOWER, 0, 1005, OK", "VOTER, FOLLOWER, 0, 1006, BEHIND", "VOTER, FOLLOWER, 9, 6, OK",
			"VOTER, FOLLOWER, 10, 6, BEHIND", "VOTER, LEADER, 10, 6, OK", "STANDBY, FOLLOWER, 0, 1006, BEHIND",
			"SPARE, FOLLOWER, 0, 1006, OK", "VOTER, CANDIDATE, 0, 5, ISOLATED", "VOTER, CANDIDATE, 0, 0, OK",
			"VOTER, STOPPED, 0, 1006, STOPPED" })
	void state(NodeRole role, NodeReport.Raft raft, long stalledSeconds, long committed, MemberState expected) {
		NodeReport report = new NodeReport(raft, 1, Duration.ofSeconds(stalledSeconds), NodeReport.LockUse.NONE,
				Map.of(), 5, 5, null, LogFormat.FIRST, null, null);
		assertThat(MemberState.of(role, report, committed)).isEqualTo(expected);
	}

	@ParameterizedTest
	@CsvSource({ "STANDBY, 1, 4, BEHIND", "VOTER, 3, 4, BEHIND", "VOTER, 3, 0, BEHIND", "SPARE, 1, 4, OK",
			"SPARE, 2, 4, BEHIND", "SPARE, 3, 4, OK" })
	void memberWithoutData(NodeRole role, int voters, long committed, MemberState expected) {
		NodeReport empty = new NodeReport(NodeReport.Raft.FOLLOWER, Duration.ZERO, NodeReport.LockUse.NONE, Map.of());
		List<NodeInfo> members = Collections.nCopies(voters, new NodeInfo(1, "db:9001", NodeRole.VOTER));
		assertThat(MemberState.of(MemberState.dueRole(role, members), empty, committed)).isEqualTo(expected);
	}

	@ParameterizedTest
	@CsvSource({ "1, 0, true, false", "2, 0, false, false", "2, 0, true, true", "3, 0, true, false",
			"3, 1, false, true", "3, 2, true, true", "4, 0, true, false", "4, 1, true, true", "5, 1, true, false",
			"5, 2, true, true" })
	void warning(int voters, int gone, boolean hadThreeVoters, boolean warns) {
		Map<NodeInfo, MemberState> members = new LinkedHashMap<>();
		members.put(new NodeInfo(9, "standby:9001", NodeRole.STANDBY), MemberState.GONE);
		for (int i = 1; i <= voters; i++) {
			members.put(new NodeInfo(i, "db" + i + ":9001", NodeRole.VOTER),
					(i <= gone) ? MemberState.GONE : MemberState.OK);
		}
		assertThat(MemberState.warning(members, hadThreeVoters) != null).isEqualTo(warns);
	}

	@ParameterizedTest
	@CsvSource({ "GONE, true, Add a third node.", "BEHIND, true, Stop no node until db3:9001 has the data and votes.",
			"BEHIND, false, Stop no node until db3:9001 has the data and votes." })
	void adviceForTwoVoters(MemberState third, boolean hadThreeVoters, String advice) {
		Map<NodeInfo, MemberState> members = Map.of(new NodeInfo(1, "db1:9001", NodeRole.VOTER), MemberState.OK,
				new NodeInfo(2, "db2:9001", NodeRole.VOTER), MemberState.OK,
				new NodeInfo(3, "db3:9001", NodeRole.STANDBY), third);
		assertThat(MemberState.warning(members, hadThreeVoters)).endsWith(advice);
	}

}
