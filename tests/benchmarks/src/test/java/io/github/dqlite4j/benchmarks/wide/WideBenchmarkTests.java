package io.github.dqlite4j.benchmarks.wide;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import io.github.dqlite4j.benchmarks.Arguments;
import io.github.dqlite4j.benchmarks.Side;
import io.github.dqlite4j.benchmarks.wide.data.Schema;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the benchmark on one node with few rows, without PostgreSQL.
 */
@Tag("slow")
class WideBenchmarkTests {

	@Test
	void everyKindOfWorkRuns() throws Exception {
		WideOptions options = options("--sets seen,unseen");
		List<Row> rows = new WideBenchmark(options,
				new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8))
			.run();
		assertThat(rows).filteredOn((row) -> row.problem() != null).isEmpty();
		assertThat(rows).hasSizeGreaterThan(100).extracting(Row::name).doesNotHaveDuplicates();
	}

	@Test
	void raceReportsDifferencesAndFailures() throws Exception {
		WideOptions options = options("--sets seen");
		try (Side one = Side.dqlite(true);
				Side other = Side.dqlite(true);
				Databases databases = new Databases(List.of(one, other), Schema.CATALOG, 1000)) {
			AtomicInteger calls = new AtomicInteger();
			Kind same = Kind.query("same", "select name from product where id = ?",
					(draw) -> List.of(draw.id("product")));
			Kind differs = Kind.jdbc("differs", (jdbc, draw) -> calls.incrementAndGet());
			Kind diverges = Kind
				.jdbc("diverges", (jdbc, draw) -> jdbc.update("update product set price = ?", calls.incrementAndGet()))
				.checkedBy("select max(price) from product");
			Kind fails = Kind.query("fails", "select missing from product");
			assertThat(databases.race(differs).run(options.time()).problem()).startsWith("DIFFERENT ANSWERS");
			assertThat(databases.race(diverges).run(options.time()).problem()).startsWith("DIFFERENT ANSWERS");
			assertThat(databases.race(fails).run(options.time()).problem()).startsWith("FAILED on dqlite");
			Race.Outcome outcome = databases.race(same).run(options.time());
			assertThat(outcome.problem()).isNull();
			assertThat(outcome.millis()).hasSize(2);
		}
	}

	private static WideOptions options(String words) {
		return WideOptions.of(new Arguments(WideOptions.USAGE, List
			.of((words + " --postgresql none --nodes 1 --sizes 1000 --seconds 0.001 --warm-up 0.001").split(" "))));
	}

}
