package io.github.dqlite4j.tool.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.JavaProcess;
import io.github.dqlite4j.testing.S3Server;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.tool.DqliteTool;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.testing.Tool;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@code archive} and {@code restore --archive}.
 */
@Tag("slow")
class ArchiveCommandsTests {

	@RegisterExtension
	static final InProcessNode target = InProcessNode.ofEngine();

	@TempDir
	private static Path directory;

	private static String archive;

	private static Instant beforeMistake;

	private static List<String> content;

	@BeforeAll
	static void makeAMistake() throws Exception {
		archive = "file:" + Files.createDirectory(directory.resolve("archive"));
		try (DqliteNode node = node("lost", NodeKey.ARCHIVE, archive)) {
			VersionedContent app = new VersionedContent(url(node.address(), "app"));
			app.run("main", "/* verbatim */ CREATE TABLE t (id INTEGER PRIMARY KEY, b TEXT)", "CREATE SEQUENCE s",
					"INSERT INTO t VALUES (nextval('s'), 'first')", "CALL dolt_commit('-Am', 'first')",
					"CALL dolt_tag('v1')", "CALL dolt_branch('f')", "CALL dolt_branch('gone')",
					"CALL dolt_branch('-D', 'gone')", "INSERT INTO t VALUES (nextval('s'), 'in no version')");
			app.run("f", "INSERT INTO t VALUES (9, 'on f')");
			Sql.execute(url(node.address(), "jobs"), "CREATE TABLE job AS SELECT 7 AS id");
			content = app.everything();
			beforeMistake = Instant.now();
			app.run("main", "DELETE FROM t", "CALL dolt_branch('-D', 'f')");
		}
	}

	@Test
	void restoresAMomentUnderAnotherName() throws Exception {
		JsonNode result = restore("--at", beforeMistake.toString(), "--from", "app", "-u", target.url("before"),
				"--json")
			.ok()
			.json();
		assertThat(Instant.parse(result.get("reached").asString())).isBeforeOrEqualTo(beforeMistake);
		assertIsAsBefore(target.url("before"));
		restore("--from", "jobs", "-u", target.url("before")).failed(ExitStatus.FAILED, "is not empty");
		restore("--entry", result.get("entry").asString(), "--history", result.get("history").asString(), "--from",
				"app", "-u", target.url("before"), "--force")
			.ok();
		assertIsAsBefore(target.url("before"));
	}

	@Test
	void writesABackupFromWhichANodeStarts() throws Exception {
		Path files = Files.createDirectory(directory.resolve("files"));
		String file = files.resolve("app.db").toString();
		restore("--at", beforeMistake.toString(), "--from", "app", "--to-file", file).ok();
		restore("--from", "jobs", "--to-file", file).failed(ExitStatus.FAILED, "already exists");
		restore("--from", "jobs", "--to-file", files.resolve("jobs.db").toString()).ok();
		assertThat(Sql.rows("jdbc:sqlite:" + file, "PRAGMA integrity_check")).containsExactly("ok");
		assertThat(files.toFile().list()).containsExactlyInAnyOrder("app.db", "app.db-sequences", "app.db-branches.zip",
				"jobs.db");
		try (DqliteNode node = node("copy", NodeKey.RESTORE, "copy=" + file + ", jobs=" + files.resolve("jobs.db"))) {
			assertIsAsBefore(url(node.address(), "copy"));
			assertThat(Sql.number(url(node.address(), "jobs"), "SELECT id FROM job")).isEqualTo(7);
		}
	}

	@Test
	void restoredBranchCanBeWrittenAndMerged() throws Exception {
		restore("--at", beforeMistake.toString(), "--from", "app", "-u", target.url("merged")).ok();
		VersionedContent app = new VersionedContent(target.url("merged"));
		app.run("f", "INSERT INTO t (b) VALUES ('later on f')", "CALL dolt_commit('-am', 'f')");
		app.run("main", "INSERT INTO t (b) VALUES ('later')", "CALL dolt_merge('f')");
		assertThat(Sql.rows(target.url("merged"), "SELECT b FROM t")).containsExactlyInAnyOrder("first",
				"in no version", "on f", "later on f", "later");
	}

	@Test
	void guessesNothing() {
		String file = directory.resolve("never.db").toString();
		restore("--to-file", file).failed(ExitStatus.FAILED, "[app, jobs]");
		restore("--to-file", file, "--from", "shop").failed(ExitStatus.FAILED, "not 'shop'");
		restore("--to-file", file, "--at", "2026-11-21T14:30").failed(ExitStatus.USAGE, "with its offset");
		restore("--to-file", file, "--at", "latest", "--entry", "4").failed(ExitStatus.USAGE, "can't be combined");
		restore("--to-file", file, "-d", "app").failed(ExitStatus.USAGE, "--from");
		restore("--to-file", file, "--at", "2999-01-01T00:00Z").failed(ExitStatus.FAILED, "in the future");
		restore(file).failed(ExitStatus.USAGE, "--to-file");
		Tool.run("restore", file, "--at", "latest").failed(ExitStatus.USAGE, "need --archive");
		Tool.run("archive", "file:" + directory).failed(ExitStatus.FAILED, "nothing to restore");
		Tool.run("server", "--data-dir", file, "--archive", "").failed(ExitStatus.USAGE, "is no URL");
		assertThat(Path.of(file)).doesNotExist();
	}

	@Test
	void listsAndFindsDamage() throws Exception {
		JsonNode span = Tool.run("archive", archive, "--verify", "--json").ok().json().get(0);
		assertThat(beforeMistake).isBetween(Instant.parse(span.get("from").asString()),
				Instant.parse(span.get("to").asString()));
		Path object;
		try (Stream<Path> files = Files.walk(directory.resolve("archive"))) {
			object = files.filter((file) -> file.getParent().endsWith("log"))
				.max(Comparator.naturalOrder())
				.orElseThrow();
		}
		byte[] sound = Files.readAllBytes(object);
		try {
			Files.write(object, Arrays.copyOf(sound, sound.length / 2));
			Tool.run("archive", archive, "--verify").failed(ExitStatus.FAILED, object.getFileName().toString());
			restore("--from", "app", "-u", target.url("damaged")).failed(ExitStatus.FAILED,
					object.getFileName().toString());
		}
		finally {
			Files.write(object, sound);
		}
	}

	@Test
	@Tag("s3")
	void serverComesBackFromS3() throws Exception {
		String url = S3Server.newArchive();
		for (int life = 1; life <= 2; life++) {
			String address = FreePort.address();
			try (JavaProcess server = withS3("server", "--data-dir", directory.resolve("life" + life).toString(),
					"--address", address, "--archive", url,
					(life == 1) ? "--archive-read-only=false" : "--restore=latest")) {
				server.awaitLine("ready");
				Sql.execute(url(address, "app"), "CREATE TABLE IF NOT EXISTS life (n INT)",
						"INSERT INTO life VALUES (1)");
				server.terminate();
				assertThat(server.awaitEnd()).doesNotContain(S3Server.SECRET_KEY, S3Server.ACCESS_KEY);
			}
		}
		try (JavaProcess restore = withS3("restore", "--archive", url, "-u", target.url("lives"))) {
			assertThat(restore.awaitEnd()).contains("reached");
		}
		assertThat(Sql.number(target.url("lives"), "SELECT count(*) FROM life")).isEqualTo(2);
	}

	private static JavaProcess withS3(String... arguments) throws IOException {
		List<String> program = new ArrayList<>(
				List.of("-cp", System.getProperty("java.class.path"), DqliteTool.class.getName()));
		program.addAll(List.of(arguments));
		program.addAll(List.of("--s3-endpoint", S3Server.endpoint()));
		return JavaProcess.start(
				Files.createTempFile(directory, "tool", ".log"), List.of("env",
						"DQLITE_S3_ACCESS_KEY=" + S3Server.ACCESS_KEY, "DQLITE_S3_SECRET_KEY=" + S3Server.SECRET_KEY),
				program);
	}

	private static void assertIsAsBefore(String url) throws SQLException {
		VersionedContent restored = new VersionedContent(url);
		assertThat(restored.everything()).isEqualTo(content);
		assertThat(restored.query("f", "SELECT nextval('s')")).containsExactly("3");
	}

	@Test
	void clusterShowsAnArchiveThatStoresNothing() throws Exception {
		Path store = Files.createDirectory(directory.resolve("refusing"));
		// as in a directory of another user, it can list, but not write
		Path obstacle = Files.createFile(store.resolve(".unfinished"));
		try (DqliteNode node = node("refused", NodeKey.ARCHIVE, "file:" + store)) {
			String address = node.address().toString();
			assertThat(archiveOf(target.address().toString())).isEqualTo("none");
			Awaiting.until("the archive fails", () -> archiveOf(address).equals("failing")
					&& Tool.run("cluster", "-n", address).ok().err().contains("The archive fails on " + address));
			Files.delete(obstacle);
			Awaiting.until("the archive works", () -> archiveOf(address).equals("ok"));
		}
	}

	private static String archiveOf(String address) {
		return Tool.run("cluster", "-n", address, "--json").ok().json().get(0).path("archive").asString();
	}

	private static DqliteNode node(String name, NodeKey key, String value) throws IOException {
		return DqliteNode.builder(directory.resolve(name)).diskReserve(0).setting(key, value).start();
	}

	private static String url(String address, String database) {
		return "jdbc:dqlite://" + address + "/" + database;
	}

	private static Tool restore(String... more) {
		return Tool
			.run(Stream.concat(Stream.of("restore", "--archive", archive), Stream.of(more)).toArray(String[]::new));
	}

}
