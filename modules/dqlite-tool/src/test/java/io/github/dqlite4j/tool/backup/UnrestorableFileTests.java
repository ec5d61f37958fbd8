package io.github.dqlite4j.tool.backup;

import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

import io.github.dqlite4j.client.backup.DatabaseBackup;
import io.github.dqlite4j.client.backup.internal.BranchArchive;
import io.github.dqlite4j.client.internal.CheckedFile;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.node.NodeOptions;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.testing.Content;
import io.github.dqlite4j.tool.testing.Tool;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that {@code restore --force} deletes nothing for a file that can't be restored.
 */
@Tag("slow")
class UnrestorableFileTests {

	@RegisterExtension
	static final InProcessNode node = InProcessNode.ofEngine();

	private static final String EDIT = "PRAGMA writable_schema = ON";

	private static final String[] UNKNOWN_COLLATION = { "CREATE TABLE t (a TEXT)", EDIT,
			"UPDATE sqlite_schema SET sql = 'CREATE TABLE t (a TEXT COLLATE android_localized)'" };

	@TempDir
	private Path directory;

	@BeforeAll
	static void createTarget() throws Exception {
		VersionedContent content = new VersionedContent(node.url("app"));
		content.run("main", "CREATE TABLE mine (b TEXT)", "CREATE SEQUENCE s", "INSERT INTO mine VALUES ('main')",
				"CALL dolt_commit('-Am', 'first')", "CALL dolt_tag('v1')", "CALL dolt_branch('feat')");
		content.run("feat", "INSERT INTO mine VALUES ('feat')");
	}

	private static Tool restore(String url, Path file, String... more) {
		List<String> arguments = new ArrayList<>(List.of("restore", "-u", url, file.toString(), "--force"));
		arguments.addAll(List.of(more));
		return Tool.run(arguments.toArray(String[]::new));
	}

	private static void assertRefused(Path file, String message, String... more) throws Exception {
		Tool restore = restore(node.url("app"), file, more).failed(ExitStatus.FAILED, message);
		VersionedContent content = new VersionedContent(node.url("app"));
		assertThat(content.query("feat", "SELECT b FROM mine ORDER BY b")).containsExactly("feat", "main");
		assertThat(content.query("main", "SELECT b FROM mine AS OF 'v1'")).containsExactly("main");
		assertThat(content.query("main", "SELECT name FROM sqlite_schema")).doesNotContain(RestoreTarget.JOURNAL);
		assertThat(restore.err()).containsOnlyOnce("Nothing was restored").contains(file.toString());
		assertTrialIsGone("app");
	}

	private static void assertTrialIsGone(String database) throws Exception {
		DatabaseName trial = TrialRestore.databaseFor(new DatabaseName(database));
		for (DatabaseName name : List.of(trial, trial.ofSequences())) {
			try (RestoreTarget target = RestoreTarget.of(DqliteUrl.parse(node.url(database)), name)) {
				assertThat(target.texts("SELECT name FROM sqlite_schema WHERE name NOT GLOB 'sqlite_*'")).isEmpty();
			}
		}
	}

	private Path file(String... statements) throws Exception {
		Path file = Files.exists(this.directory.resolve("a.db")) ? this.directory.resolve("b.db")
				: this.directory.resolve("a.db");
		Content.create(file, statements);
		return file;
	}

	private static Arguments kind(String message, String... statements) {
		return Arguments.of(message, statements);
	}

	private static Arguments edited(String message, String name, String sql) {
		return kind(message, "CREATE TABLE t (a, b)", "CREATE INDEX i ON t (a)", "INSERT INTO t VALUES (1, 1), (1, 2)",
				EDIT, "UPDATE sqlite_schema SET sql = '" + sql + "' WHERE name = '" + name + "'");
	}

	static Stream<Arguments> kinds() {
		return Stream.of(kind("android_localized", UNKNOWN_COLLATION), kind("vec0", "CREATE TABLE t (a)", EDIT,
				"INSERT INTO sqlite_schema VALUES ('table', 'v', 'v', 0, 'CREATE VIRTUAL TABLE v USING vec0(e)')"),
				edited("in_index", "i", "CREATE INDEX i ON t (in_index(a))"),
				edited("in_check", "t", "CREATE TABLE t (a, b CHECK (in_check(b)))"),
				edited("in_column", "t", "CREATE TABLE t (a, b, c AS (in_column(b)))"),
				edited("malformed database schema", "t", "CREATE TABLE t (a, b) OF A LATER SQLITE"),
				edited("UNIQUE", "i", "CREATE UNIQUE INDEX i ON t (a)"),
				edited("cannot store", "t", "CREATE TABLE t (a BLOB, b INT) STRICT"),
				// the tool's SQLite has this function, but the engine does not
				kind("reverse", "CREATE TABLE t (a CHECK (reverse(a) <> ''))"), kind("'f' can't be created",
						"CREATE TABLE d (b)", "CREATE VIRTUAL TABLE f USING fts4(content=d)", "DROP TABLE d"));
	}

	@ParameterizedTest(name = "{0}")
	@MethodSource("kinds")
	void contentThatTheClusterRejects(String message, String[] statements) throws Exception {
		assertRefused(file(statements), message, "--no-check");
	}

	@Test
	void functionThatTheCheckOfTheFileLacks() throws Exception {
		assertRefused(
				file("CREATE TABLE t (a)", "CREATE INDEX i ON t (a)", "INSERT INTO t VALUES (1)", EDIT,
						"UPDATE sqlite_schema SET sql = 'CREATE INDEX i ON t (in_index(a))' WHERE name = 'i'"),
				"in_index");
	}

	@Test
	void branchThatTheClusterRejects() throws Exception {
		Path file = backup();
		BranchArchive archive = BranchArchive.unpack(DatabaseBackup.branchesOf(file), this.directory);
		Path branch = archive.branches().get(1).path();
		Content.create(branch, "CREATE TABLE t (a CHECK (reverse(a) <> ''))");
		archive.branches().put(1, CheckedFile.of(branch));
		archive.write(CheckedFile.create(DatabaseBackup.branchesOf(file)));
		assertRefused(file, "reverse", "--no-check");
	}

	@Test
	void rowThatExceedsALimitOfTheCluster() throws Exception {
		Path file = file("CREATE TABLE t (a)", "INSERT INTO t VALUES (randomblob(3000000))");
		NodeOptions options = NodeOptions.of(this.directory.resolve("node")).with(NodeKey.TRANSACTION_SIZE, "2MB");
		try (DqliteNode limited = DqliteNode.builder(options).start()) {
			String url = "jdbc:dqlite://" + limited.address() + "/app";
			Sql.execute(url, "CREATE TABLE mine AS SELECT 'kept' AS b");
			restore(url, file).failed(ExitStatus.FAILED, "transaction-size");
			assertThat(Sql.rows(url, "SELECT b FROM mine")).containsExactly("kept");
		}
	}

	@Test
	void trialLeavesNothingBehind() throws Exception {
		String url = node.url("replaced");
		Sql.execute(url, "CREATE TABLE old (a)");
		restore(url, backup(), "--without-branches").ok();
		Sql.execute(node.url("plain"), "CREATE SEQUENCE s START WITH 7", "SELECT nextval('s')");
		Path plain = this.directory.resolve("plain.db");
		Tool.run("backup", "-u", node.url("plain"), plain.toString()).ok();
		restore(url, plain).ok();
		assertThat(Sql.number(url, "SELECT nextval('s')")).isEqualTo(8);
		assertTrialIsGone("replaced");
	}

	@Test
	void virtualTableThatCannotBeDroppedBlocksNoLaterRestore() throws Exception {
		String url = node.url("blocked");
		Sql.execute(url, "CREATE TABLE old (a)");
		restore(url, file("CREATE VIRTUAL TABLE f USING fts5(a)", "UPDATE f_config SET v = 99 WHERE k = 'version'"),
				"--no-check");
		restore(url, file("CREATE TABLE good (a)")).ok();
		assertThat(Sql.rows(url, "SELECT name FROM sqlite_schema")).containsExactly("good");
		assertTrialIsGone("blocked");
	}

	@Test
	void failureAfterDeletingSaysSo() throws Exception {
		String url = node.url("lost");
		Sql.execute(url, "CREATE TABLE old (a)");
		Tool restore = restore(url, file(UNKNOWN_COLLATION), "--no-trial").failed(ExitStatus.FAILED,
				"android_localized");
		assertThat(restore.err()).contains("'lost'", "are deleted", "run the restore again")
			.doesNotContain("Nothing was restored");
	}

	@Test
	void partsOfTheBranchArchive() throws Exception {
		Path archive = DatabaseBackup.branchesOf(backup());
		assertRefused(archive, "Name the main file of a backup");
		BranchArchive.unpack(archive, this.directory);
		assertRefused(this.directory.resolve("registry.db"), "only the names of a backup's branches and tags");
		assertRefused(this.directory.resolve("branch-1.db"), "is missing", "--without-counters");
	}

	@Test
	void filesThatAreNoDatabase() throws Exception {
		Path backup = backup();
		Path file = this.directory.resolve("other");
		try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
			Files.copy(backup, out);
		}
		assertRefused(file, "Unpack a compressed file");
		assertRefused(Files.writeString(file, "grüß dich\n"), "line 1");
		byte[] noise = new byte[8192];
		new Random(1).nextBytes(noise);
		assertRefused(Files.write(file, noise), "unpack or decrypt it");
		System.arraycopy(Files.readAllBytes(backup), 0, noise, 0, 16);
		assertRefused(Files.write(file, noise), "can't be read");
		assertRefused(this.directory, "is a directory");
		assertRefused(this.directory.resolve("missing.db"), "there is no such file");
	}

	private Path backup() {
		Path file = this.directory.resolve("app.db");
		Tool.run("backup", "-u", node.url("app"), file.toString()).ok();
		return file;
	}

}
