package io.github.dqlite4j.chaos.cluster;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.testing.FailingDisk;
import io.github.dqlite4j.testing.FailingDisk.Call;
import io.github.dqlite4j.testing.FailingDisk.Corruption;
import io.github.dqlite4j.testing.FailingDisk.Fault;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the failing reads and silent faults of {@link FailingDisk} do what they say,
 * in Perl. A node that survives a fault without effect proves nothing.
 */
@Tag("slow")
class FailingDiskTests {

	private static final String READ = "open F, 'file'; print while $n = sysread F, $_, 4; defined $n or print ' failed'";

	private FailingDisk disk;

	@BeforeEach
	void writeFile(@TempDir Path directory) throws IOException {
		this.disk = new FailingDisk(directory.resolve("disk"));
		Files.writeString(this.disk.root().resolve("file"), "aaaabbbbcccc");
	}

	@Test
	void readFailsOnlyIfItIsNamed() throws IOException {
		this.disk.fail(Fault.of("*"));
		this.disk.trace(true);
		assertThat(run(READ)).isEqualTo("aaaabbbbcccc");
		assertThat(this.disk.sites()).isEmpty();
		this.disk.fail(Fault.of("file", Call.READ).only(1, 1));
		assertThat(run(READ)).isEqualTo("aaaa failed");
	}

	@Test
	void readGivesZerosOrOneWrongBit() throws IOException {
		this.disk.fail(Fault.of("file", Corruption.ZEROS).only(1, 1));
		assertThat(run(READ)).isEqualTo("aaaa\0\0\0\0cccc");
		this.disk.fail(Fault.of("file", Corruption.FLIPPED_BIT).only(2, 1));
		assertThat(bitsOf(run(READ)).xor(bitsOf("aaaabbbbcccc")).bitCount()).isEqualTo(1);
		assertThat(run(READ)).isEqualTo("aaaabbbbcccc");
	}

	@Test
	void lostWriteLeavesOldBytesOrZeros() throws IOException {
		Fault fault = Fault.of("file", Corruption.LOST_WRITE).only(1, 3);
		this.disk.fail(fault);
		assertThat(run("open W, '+<file'; syswrite W, $_ x 4 for A..E; " + READ)).isEqualTo("AAAAbbbbcccc\0\0\0\0EEEE");
		assertThat(this.disk.hasStruck(fault)).isTrue();
		assertThat(this.disk.skippedBy(fault)).isEqualTo(1);
	}

	private static BigInteger bitsOf(String text) {
		return new BigInteger(1, text.getBytes(StandardCharsets.ISO_8859_1));
	}

	private String run(String script) throws IOException {
		List<String> command = new ArrayList<>(this.disk.wrapper());
		command.addAll(List.of("perl", "-e", script));
		Process process = new ProcessBuilder(command).directory(this.disk.root().toFile())
			.redirectError(ProcessBuilder.Redirect.DISCARD)
			.start();
		return new String(process.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
	}

}
