package io.github.dqlite4j.spring.boot.autoconfigure;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;

import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.spring.boot.autoconfigure.placement.PlacedApplication;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.JavaProcess;
import io.github.dqlite4j.testing.Tmpfs;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link DataPlacement}. The applications run in a working directory on tmpfs.
 */
class DataPlacementTests {

	private static final String NODE = "--spring.datasource.dqlite.node.";

	private static final String KUBERNETES = "--spring.main.cloud-platform=kubernetes";

	private static final String CLASS_FILE = PlacedApplication.class.getName().replace('.', '/') + ".class";

	private final DataPlacement placement = new DataPlacement(new MockEnvironment(), new DefaultListableBeanFactory());

	private final DqliteNodeProperties node = new DqliteNodeProperties();

	@TempDir(factory = Tmpfs.class)
	private Path working;

	@TempDir
	private Path directory;

	@Test
	void nodeBeyondLoopbackNeedsADataDirectory() throws IOException {
		this.node.setAddress("127.0.0.1:9001");
		assertThat(this.placement.check(this.node, this.directory)).isNull();
		this.node.setBind("0.0.0.0:9001");
		this.node.setDataDir(" ");
		assertThatExceptionOfType(DqliteConfigurationException.class)
			.isThrownBy(() -> this.placement.check(this.node, this.directory))
			.withMessageContainingAll("listens on 0.0.0.0:9001", "node.data-dir is not set", this.directory.toString());
		this.node.setDataDir("data");
		assertThat(this.placement.check(this.node, this.directory)).isNull();
	}

	@Test
	void defaultDirectoryServesIfItHasTheDataOrThatIsDisposable() throws IOException {
		this.node.setJoin(List.of("127.0.0.1:9001"));
		DqliteNode.builder(this.directory).diskReserve(0).start().close();
		assertThat(this.placement.check(this.node, this.directory)).isNull();
		this.node.setDisposable(true);
		assertThat(this.placement.check(this.node, this.working)).isNull();
	}

	@Test
	@Tag("slow")
	void applicationWithJoinNeedsADataDirectory() throws IOException {
		String address = FreePort.address();
		assertThat(run(this.directory, NODE + "address=" + address, NODE + "join=" + address))
			.contains("node.join is " + address, "node.data-dir is not set");
		assertThat(this.working).isEmptyDirectory();
	}

	@Test
	@Tag("slow")
	void memberThatLacksItsProfileGetsNoDatabaseOfItsOwn() throws IOException {
		String secret = "--DQLITE_SECRET=" + ClusterSecret.generate().text();
		assertThat(run(jar(), secret)).contains("has DQLITE_SECRET", "node.data-dir is not set",
				"activate its profile");
		assertThat(this.working).isEmptyDirectory();
		assertThat(run(this.directory, secret)).contains("health: UP");
	}

	@Test
	@Tag("slow")
	void packagedApplicationOnAPlatformCreatesNoDatabaseThatWouldVanish() throws IOException {
		String refusal = "because this is a packaged application on KUBERNETES";
		assertThat(run(jar(), KUBERNETES)).contains(this.working.resolve("data") + " is on", refusal);
		assertThat(run(unzippedJar(), KUBERNETES, NODE + "engine=development")).contains(refusal);
		assertThat(this.working).isEmptyDirectory();
		assertThat(run(jar(), KUBERNETES, NODE + "engine=development", NODE + "disposable=true"))
			.contains("Created a new development database in " + this.working.resolve("data"), "health: UP");
	}

	@Test
	@Tag("slow")
	void firstTryStartsOnAPlatformAndItsDirectoryGoesOnWithAWarning() throws IOException {
		assertThat(run(this.directory, KUBERNETES))
			.contains("Creating a new dqlite database in " + this.working.resolve("data"), "health: UP");
		assertThat(run(jar())).contains("health: UP").doesNotContain("Creating a new");
		assertThat(run(jar(), KUBERNETES)).containsPattern("health: WARNING.*move the directory");
	}

	private Path jar() throws IOException {
		Path jar = this.directory.resolve("application.jar");
		try (JarOutputStream output = new JarOutputStream(Files.newOutputStream(jar))) {
			output.putNextEntry(new JarEntry(CLASS_FILE));
			output.write(classFile());
		}
		return jar;
	}

	private Path unzippedJar() throws IOException {
		Path classes = this.directory.resolve("BOOT-INF/classes");
		Path file = classes.resolve(CLASS_FILE);
		Files.createDirectories(file.getParent());
		Files.write(file, classFile());
		return classes;
	}

	private static byte[] classFile() throws IOException {
		try (InputStream input = Objects
			.requireNonNull(PlacedApplication.class.getResourceAsStream("/" + CLASS_FILE))) {
			return input.readAllBytes();
		}
	}

	/**
	 * Run the application until it ends.
	 * @param first the first element of its class path
	 */
	private String run(Path first, String... arguments) throws IOException {
		List<String> program = new ArrayList<>(
				List.of("-cp", first + File.pathSeparator + System.getProperty("java.class.path"),
						PlacedApplication.class.getName(), NODE + "disk-reserve=0"));
		program.addAll(List.of(arguments));
		try (JavaProcess process = JavaProcess.start(Files.createTempFile(this.directory, "application", ".log"),
				List.of("sh", "-c", "cd \"$0\" && exec \"$@\"", this.working.toString()), program)) {
			return process.awaitEnd();
		}
	}

}
