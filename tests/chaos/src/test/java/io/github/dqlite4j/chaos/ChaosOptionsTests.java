package io.github.dqlite4j.chaos;

import java.time.Duration;

import io.github.dqlite4j.chaos.cluster.Topology;
import io.github.dqlite4j.chaos.fault.FaultKind;
import io.github.dqlite4j.chaos.setup.Setup;
import io.github.dqlite4j.testing.WritePath;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for {@link ChaosOptions}.
 */
class ChaosOptionsTests {

	@Test
	void defaultIsAnHourWithAllFaults() {
		ChaosOptions options = parse();
		assertThat(options.duration()).isEqualTo(Duration.ofHours(1));
		assertThat(options.seed()).isEqualTo(7);
		assertThat(options.faults()).containsExactly(FaultKind.values());
		assertThat(options.sizes()).containsExactly(3, 5);
		assertThat(options.setup()).isEqualTo(Setup.RECOMMENDED);
		assertThat(options.isSoak()).isFalse();
	}

	@Test
	void recommendedSetupCanBeSwitchedOff() {
		Setup setup = new Setup(null, false, 0, false, 50, 3, WritePath.NO_AIO, 200, false);
		assertThat(parse(setup.toString().split(" ")).setup()).isEqualTo(setup);
	}

	@Test
	void soakPacesItsClients() {
		assertThat(parse("--topologies", "SOAK").setup().pauseMillis()).isEqualTo(1_000);
		assertThat(parse("--pause-millis", "300", "--topologies", "SOAK").setup().pauseMillis()).isEqualTo(300);
	}

	@Test
	void parsesAllOptions() {
		ChaosOptions options = parse("--minutes", "2", "--round-seconds", "30", "--seed", "9", "--directory", "d",
				"--faults", "KILL,PAUSE", "--nodes", "5", "--topologies", "PROXIED");
		assertThat(options.topologies()).containsExactly(Topology.PROXIED);
		assertThat(options.duration()).isEqualTo(Duration.ofMinutes(2));
		assertThat(options.round()).isEqualTo(Duration.ofSeconds(30));
		assertThat(options.seed()).isEqualTo(9);
		assertThat(options.directory()).hasToString("d");
		assertThat(options.faults()).containsExactlyInAnyOrder(FaultKind.KILL, FaultKind.PAUSE);
		assertThat(options.sizes()).containsExactly(5);
	}

	@Test
	void requiredTransfersImplyOnlyTransferFaults() {
		ChaosOptions options = parse("--transfers", "1000");
		assertThat(options.transfers()).isEqualTo(1000);
		assertThat(options.faults()).containsExactly(FaultKind.TRANSFER);
	}

	@ParameterizedTest
	@ValueSource(strings = { "--nodes 2", "--nodes 3,x", "--nodes ,", "--faults FIRE", "--faults ,",
			"--topologies RING", "--minutes long", "--minutes", "--colour red", "--topologies SOAK,PLAIN",
			"--secret no", "--memory -1", "--pause-millis 0", "--patience 0", "--write-path fast", "--row-locks yes" })
	void reportsInvalidArguments(String arguments) {
		assertThatIllegalArgumentException().isThrownBy(() -> parse(arguments.split(" ")))
			.withMessageContaining(arguments.split(" ")[0]);
	}

	private static ChaosOptions parse(String... arguments) {
		return ChaosOptions.parse(arguments, 7);
	}

}
