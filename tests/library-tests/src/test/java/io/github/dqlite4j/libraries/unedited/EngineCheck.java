package io.github.dqlite4j.libraries.unedited;

import java.io.InputStream;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.testing.UneditedCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Proves that the other checks of this package meet the pinned dqlite without our edits.
 */
class EngineCheck {

	private static final Path PINS = Path.of("../../modules/dqlite-native/src/build/sources.properties");

	@Test
	void nodeHasThePinnedVersionsAndKnowsNoneOfOurRequestsOrFunctions(@TempDir Path directory) throws Exception {
		Properties pins = new Properties();
		try (Reader reader = Files.newBufferedReader(PINS)) {
			pins.load(reader);
		}
		try (UneditedCluster cluster = UneditedCluster.start(1, directory)) {
			// the tag of our build lists its edits
			assertThat(cluster.get(0).awaitReady()).isEqualTo(pins.getProperty("dqlite.version") + "@unknown");
			String url = cluster.url("app");
			assertThat(Sql.rows(url, "select sqlite_version()")).containsExactly(pins.getProperty("sqlite3.version"));
			assertThat(Sql.rows(url, SqlParser.VERBATIM + "select name from pragma_function_list")).contains("abs")
				.doesNotContain("md5", "sha256", "regexp")
				.noneMatch((name) -> name.startsWith("dqlite"));
			NodeAddress node = NodeAddress.parse(cluster.addressList());
			assertThat(new ClusterAdministration(List.of(node), Awaiting.DEADLINE).status(node)).isEmpty();
		}
	}

	/**
	 * The edits of each part call our C, whose functions are named in the table of
	 * symbols. The bundled engine shows that the names are still right.
	 */
	@ParameterizedTest
	@CsvSource({ "dqlite, lease_extend", "SQLite, btree_rows_watch", "libuv, tls_link_read" })
	void programLacksWhatOurEditsAdd(String part, String function) throws Exception {
		String platform = System.getProperty("os.arch").equals("aarch64") ? "linux-aarch64" : "linux-x86-64";
		try (InputStream bundled = getClass()
			.getResourceAsStream("/io/github/dqlite4j/native/" + platform + "/libdqlite.so.0")) {
			assertThat(hasSymbol(bundled.readAllBytes(), function)).as("the bundled %s has %s", part, function)
				.isTrue();
		}
		byte[] program = Files.readAllBytes(UneditedCluster.program());
		assertThat(hasSymbol(program, "raft_init")).as("the program has its symbols").isTrue();
		assertThat(hasSymbol(program, function)).as("the program's %s has %s", part, function).isFalse();
	}

	private static boolean hasSymbol(byte[] file, String name) {
		return new String(file, StandardCharsets.ISO_8859_1).contains(name + "\0");
	}

}
