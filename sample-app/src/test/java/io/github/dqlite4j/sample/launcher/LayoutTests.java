package io.github.dqlite4j.sample.launcher;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

import io.github.dqlite4j.testing.FreePort;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

class LayoutTests {

	@TempDir
	private Path directory;

	@Test
	void takenPortIsNamedWithItsOption() throws IOException {
		int free = FreePort.next();
		try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
			int taken = socket.getLocalPort();
			assertThatIllegalStateException().isThrownBy(() -> new Layout(this.directory, taken, free).checkPorts(1))
				.withMessageContainingAll("Port " + taken + " is not free", "-Dcluster.web-port");
			assertThatIllegalStateException()
				.isThrownBy(() -> new Layout(this.directory, free - 2, taken - 2).checkPorts(3))
				.withMessageContainingAll("Port " + taken + " is not free", "-Dcluster.node-port");
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "0", "http", "65534", "99999999999", "9083" })
	void unusablePortIsRefused(String port) {
		assertThatIllegalStateException().isThrownBy(() -> Layout.of(this.directory, port, "9081"))
			.withMessageContainingAll("-Dcluster.web-port", port);
	}

	@Test
	void instancesRestoreOnceTheArchiveHasContent() throws IOException {
		String restore = "--spring.datasource.dqlite.node.restore=latest";
		Layout layout = Layout.of(this.directory, "8081", "9081");
		layout.createFiles();
		assertThat(layout.arguments(1)).doesNotContain(restore);
		Files.createDirectory(this.directory.resolve("archive/history"));
		assertThat(layout.arguments(1)).contains(restore);
	}

	@Test
	void secretIsPrivateAndKept() throws IOException {
		Layout layout = Layout.of(this.directory, "8081", "9081");
		layout.createFiles();
		String secret = Files.readString(layout.secret());
		layout.createFiles();
		assertThat(layout.secret()).hasContent(secret);
		assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(layout.secret())))
			.isEqualTo("rw-------");
	}

}
