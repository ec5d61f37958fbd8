package io.github.dqlite4j.tool;

import java.io.PrintWriter;
import java.io.StringWriter;

import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.tool.cli.Progress;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Progress}.
 */
class ProgressTests {

	@Test
	@Tag("slow")
	void showsTheTimeOfAStepUntilItEnds() {
		StringWriter others = new StringWriter();
		new Progress(new PrintWriter(others), true).showTime("silent");
		Progress ended = new Progress(new PrintWriter(others), false);
		ended.showTime("ended");
		ended.clear();
		StringWriter err = new StringWriter();
		Progress running = new Progress(new PrintWriter(err), false);
		running.showTime("check app.db");
		Awaiting.until("the time is shown", () -> !err.toString().isEmpty());
		running.clear();
		assertThat(err.toString()).containsPattern("check app.db: \\d+ s");
		assertThat(others.toString()).isEmpty();
	}

}
