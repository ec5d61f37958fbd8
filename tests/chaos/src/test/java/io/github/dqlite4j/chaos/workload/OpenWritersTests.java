package io.github.dqlite4j.chaos.workload;

import java.util.Map;
import java.util.Set;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class OpenWritersTests {

	@Test
	void countsOnlyWritersThatAreOpenDuringTheWholeCommit() {
		OpenWriters writers = new OpenWriters();
		writers.hasWritten(1);
		writers.hasWritten(2);
		writers.hasWritten(3);
		Set<Long> others = writers.ends(1);
		writers.ends(2);
		writers.hasWritten(4);
		writers.committed(others);
		assertThat(writers.overlaps()).isEqualTo(Map.of(1, 1L));
	}

}
