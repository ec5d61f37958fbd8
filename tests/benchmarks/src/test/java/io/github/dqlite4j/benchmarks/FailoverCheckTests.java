package io.github.dqlite4j.benchmarks;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests that {@link FailoverCheck} works, not how fast anything is.
 */
class FailoverCheckTests {

	private final Commits commits = new Commits(List.of(new Commits.Commit(0, 10), new Commits.Commit(102, 950),
			new Commits.Commit(10, 95), new Commits.Commit(95, 101), new Commits.Commit(103, 900)));

	@Test
	void anAnswerOfTheKilledLeaderIsNotTheNextCommit() {
		assertThat(this.commits.firstCalledAfter(100)).isEqualTo(900);
	}

	@Test
	void aGapCountsWhereItEnds() {
		assertThat(this.commits.longestGap(0, 100)).isEqualTo(85);
		assertThat(this.commits.longestGap(500, 1000)).isEqualTo(799);
	}

	@Test
	void onlyARowInDoubtMayBeStoredOrMissing() {
		Outcomes outcomes = new Outcomes();
		outcomes.acknowledged(1);
		outcomes.inDoubt(2);
		outcomes.failed(3);
		outcomes.verify(List.of(1));
		outcomes.verify(List.of(1, 2));
		assertThatIllegalStateException().isThrownBy(() -> outcomes.verify(List.of(2)))
			.withMessageContaining("lost: [1]");
		assertThatIllegalStateException().isThrownBy(() -> outcomes.verify(List.of(1, 3)))
			.withMessageContaining("stored: [3]");
	}

	@Test
	@Tag("slow")
	void endsTheLeaderWithEachSignal() throws Exception {
		ByteArrayOutputStream bytes = new ByteArrayOutputStream();
		FailoverCheck.run(
				FailoverCheck.Options
					.of(new Arguments(FailoverCheck.USAGE, List.of("--rounds", "1", "--clients", "4"))),
				new PrintStream(bytes, true, StandardCharsets.UTF_8));
		assertThat(bytes.toString(StandardCharsets.UTF_8)).contains("to the next commit | 1 | ",
				"SIGTERM of the leader | 1 | ", "No acknowledged one is lost");
	}

}
