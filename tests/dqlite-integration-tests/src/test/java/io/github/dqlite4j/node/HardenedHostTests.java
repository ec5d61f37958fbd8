package io.github.dqlite4j.node;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;

import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.development.DevelopmentNode;
import io.github.dqlite4j.node.internal.memory.NodeMemory;
import io.github.dqlite4j.node.internal.supervisor.SupervisedNode;
import io.github.dqlite4j.testing.JavaProcess;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A node with a secret, an archive and versions, on restricted mounts and on a Java
 * runtime with few modules.
 */
@Tag("slow")
public class HardenedHostTests {

	private static final String WORKS = "committed rows: 1";

	private static final String MOUNTS = """
			mount -t tmpfs -o "$2" tmpfs "$1/tmp"
			mount -t tmpfs -o "$3" tmpfs "$1/volume"
			shift 3
			exec env -u XDG_CACHE_HOME "$@"
			""";

	@TempDir
	private Path directory;

	@ParameterizedTest
	@CsvSource({ "noexec, embedded", "ro, isolated", "size=512k, embedded", "mode=777, embedded" })
	void loadsFromTheVolumeIfTheTemporaryDirectoryWillNotDo(String options, String hosting) throws IOException {
		assertThat(run(options, "mode=755", hosting)).contains(WORKS, "left behind: []")
			.containsPattern("mapped .*/volume/.*libdqlite4j.so")
			.doesNotContain("Exception");
	}

	/**
	 * Such as the volumes of a pod.
	 */
	@Test
	void warnsIfOthersCanWriteToAllPlaces() throws IOException {
		assertThat(run("mode=777", "mode=2775", "embedded")).contains(WORKS)
			.containsOnlyOnce("others can write to " + this.directory.resolve("tmp"));
	}

	@Test
	void namesWhatIsWrongWithEachPlace() throws IOException {
		assertThat(run("ro", "noexec", "embedded"))
			.contains("/tmp (Read-only file system)", "/volume (mounted noexec)", "/home (does not exist)",
					"Set the system property java.io.tmpdir")
			.doesNotContain("Add the dependency", WORKS);
	}

	@Test
	void runsWithoutTheOptionalModules() throws IOException {
		// java.naming is for Logback
		assertThat(run("rw", "rw", "embedded", "--limit-modules=java.sql,java.naming"))
			.contains(WORKS, "lacks the module jdk.management")
			.doesNotContain("NoClassDefFoundError");
	}

	private String run(String temporaryOptions, String volumeOptions, String hosting, String... options)
			throws IOException {
		Path temporary = Files.createDirectory(this.directory.resolve("tmp"));
		Path volume = Files.createDirectory(this.directory.resolve("volume"));
		List<String> program = new ArrayList<>(List.of(options));
		program.addAll(List.of("-Djava.io.tmpdir=" + temporary, "-Duser.home=" + temporary.resolve("home"), "-cp",
				System.getProperty("java.class.path"), getClass().getName(), volume.toString(), hosting));
		List<String> wrapper = List.of("unshare", "--user", "--map-root-user", "--mount", "sh", "-ec", MOUNTS, "sh",
				this.directory.toString(), temporaryOptions, volumeOptions);
		try (JavaProcess process = JavaProcess.start(this.directory.resolve("log"), wrapper, program)) {
			return process.awaitEnd();
		}
	}

	public static void main(String[] args) throws Exception {
		PrintStream out = System.out;
		Path volume = Path.of(args[0]);
		ClusterSecret secret = ClusterSecret.generate();
		NodeOptions options = NodeOptions.of(volume.resolve("data"))
			.with(NodeKey.DISK_RESERVE, "0")
			.with(NodeKey.ARCHIVE, "file:" + Files.createDirectory(volume.resolve("archive")));
		Properties properties = new Properties();
		properties.setProperty("password", secret.text());
		try (RunningNode node = args[1].equals("isolated") ? SupervisedNode.builder(options).secret(secret).start()
				: DqliteNode.builder(options).tls(secret.forNode(null)).start();
				Connection connection = DriverManager
					.getConnection("jdbc:dqlite://" + node.address() + "/app?versions=true", properties)) {
			Sql.execute(connection, "CREATE TABLE note (id INT PRIMARY KEY)", "INSERT INTO note VALUES (1)",
					"CALL dolt_commit('-Am', 'first')", "CALL dolt_branch('copy')");
			out.println("committed rows: " + Sql.number(connection, "SELECT count(*) FROM note"));
			out.println(NodeMemory.of(options.dataDirectory()));
			long pid = ProcessHandle.current().children().findFirst().orElse(ProcessHandle.current()).pid();
			Files.readAllLines(Path.of("/proc/" + pid + "/maps"))
				.stream()
				.filter((line) -> line.contains("libdqlite"))
				.limit(1)
				.forEach((line) -> out.println("mapped " + line));
		}
		// loads sqlite-jdbc, as the check of a backup does
		DevelopmentNode.start(volume.resolve("development"), null, null).close();
		try (Stream<Path> files = Files.walk(volume.getParent())) {
			out.println(
					"left behind: " + files.filter((file) -> file.toString().contains("dqlite-libraries")).toList());
		}
	}

}
