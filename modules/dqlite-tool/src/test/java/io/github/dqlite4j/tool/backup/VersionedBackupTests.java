package io.github.dqlite4j.tool.backup;

import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.backup.BackupListener;
import io.github.dqlite4j.client.backup.DatabaseBackup;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.testing.Content;
import io.github.dqlite4j.tool.testing.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for backup and restore of databases with versions.
 */
@Tag("slow")
class VersionedBackupTests {

	private static final String ROWS = "SELECT b FROM t ORDER BY b";

	@RegisterExtension
	static final InProcessNode node = InProcessNode.ofEngine();

	@TempDir
	private Path directory;

	private static VersionedContent create(String name) throws SQLException {
		VersionedContent content = new VersionedContent(node.url(name));
		content.run("main", "CREATE TABLE t (id INTEGER PRIMARY KEY AUTOINCREMENT, b TEXT)", "CREATE SEQUENCE s",
				"INSERT INTO t (b) VALUES ('first')", "CALL dolt_commit('-Am', 'first')", "CALL dolt_tag('v1')",
				"CALL dolt_branch('f')");
		content.run("f", "INSERT INTO t (b) VALUES ('on f')", "CALL dolt_commit('-am', 'on f')",
				"INSERT INTO t (b) VALUES ('uncommitted')", "SELECT nextval('s')");
		return content;
	}

	private Path backup(String database, String file) {
		Path path = this.directory.resolve(file);
		Tool.run("backup", "-u", node.url(database), path.toString(), "--replace").ok();
		return path;
	}

	private static Tool restore(String database, Path file, String... more) {
		List<String> arguments = new ArrayList<>(List.of("restore", "-u", node.url(database), file.toString()));
		arguments.addAll(List.of(more));
		return Tool.run(arguments.toArray(String[]::new));
	}

	@Test
	void restoresBranchesTagsAndSequencesUnderAnotherName() throws Exception {
		VersionedContent original = create("whole");
		Path file = this.directory.resolve("whole.db");
		Tool backup = Tool
			.run("backup", "-u", node.url("whole"), "-o", "versions=true", "-o", "branch=f", file.toString())
			.ok();
		assertThat(backup.err()).contains("is the main branch");
		try (Stream<Path> files = Files.list(this.directory)) {
			assertThat(files.map((each) -> each.getFileName().toString())).containsExactlyInAnyOrder("whole.db",
					"whole.db-sequences", "whole.db-branches.zip");
		}
		restore("copy", file, "-o", "versions=true", "-o", "branch=f").failed(ExitStatus.USAGE, "whole database");
		Tool restore = restore("copy", file, "--json", "-o", "versions=true").ok();
		assertThat(restore.err()).isEmpty();
		assertThat(List.of(restore.json().get("branches").asInt(), restore.json().get("tags").asInt())).containsOnly(1);
		VersionedContent copy = new VersionedContent(node.url("copy"));
		assertThat(copy.everything()).isEqualTo(original.everything());
		assertThat(copy.query("f", ROWS)).containsExactly("first", "on f", "uncommitted");
		assertThat(copy.query("f", "SELECT b FROM t AS OF 'v1'")).containsExactly("first");
		assertThat(copy.query("main", "SELECT nextval('s')")).containsExactly("2");
		assertThat(copy.query("f", "SELECT nextval('s')")).containsExactly("3");
		copy.run("main", "CALL dolt_merge('f')");
		assertThat(copy.query("main", ROWS)).containsExactly("first", "on f");
	}

	@Test
	void forceRemovesTheBranchesAndTagsOfTheReplacedDatabase() throws Exception {
		VersionedContent content = create("forced");
		List<String> before = content.everything();
		Path file = backup("forced", "forced.db");
		content.run("main", "INSERT INTO t (b) VALUES ('later')", "CALL dolt_commit('-am', 'later')",
				"CALL dolt_branch('later')", "CALL dolt_tag('v2')", "CALL dolt_branch('-D', 'f')");
		restore("forced", file).failed(ExitStatus.FAILED, "is not empty");
		restore("forced", file, "--force").ok();
		assertThat(content.everything()).isEqualTo(before);
		Path plain = this.directory.resolve("plain.db");
		Content.create(plain, "CREATE TABLE plain (a)");
		restore("forced", plain, "--force").ok();
		assertThat(content.branches()).containsExactly("main");
		assertThat(content.tags()).isEmpty();
	}

	@Test
	void archiveThatIsMissingForeignDamagedOrNewerChangesNothing() throws Exception {
		VersionedContent content = create("guarded");
		Path earlier = DatabaseBackup.branchesOf(backup("guarded", "earlier.db"));
		content.run("main", "CALL dolt_commit('--allow-empty', '-m', 'later')");
		List<String> before = content.everything();
		Path file = backup("guarded", "guarded.db");
		Path archive = DatabaseBackup.branchesOf(file);
		byte[] whole = Files.readAllBytes(archive);
		try (FileSystem zip = FileSystems.newFileSystem(archive)) {
			Files.delete(zip.getPath("branch-1.db"));
		}
		restore("guarded", file, "--force").failed(ExitStatus.FAILED, "does not match its checksum");
		restore("guarded", file, "--force", "--no-check").failed(ExitStatus.FAILED, "lacks branch-1.db");
		try (FileSystem zip = FileSystems.newFileSystem(archive)) {
			Files.writeString(zip.getPath("backup.properties"), "format=4");
		}
		restore("guarded", file, "--force", "--no-check").failed(ExitStatus.FAILED, "has format 4");
		byte[] damaged = whole.clone();
		damaged[damaged.length / 2] ^= 1;
		Files.write(archive, damaged);
		restore("guarded", file, "--force").failed(ExitStatus.FAILED, "Nothing was restored");
		Files.copy(earlier, archive, StandardCopyOption.REPLACE_EXISTING);
		restore("guarded", file, "--force").failed(ExitStatus.FAILED, "belongs to another backup");
		Files.delete(archive);
		restore("guarded", file, "--force").failed(ExitStatus.FAILED, "is missing");
		assertThat(content.everything()).isEqualTo(before);

		restore("guarded", file, "--force", "--without-branches").ok();
		assertThat(content.branches()).containsExactly("main");
		Files.write(archive, whole);
		Content.create(file, "UPDATE t SET b = 'corrected'");
		restore("guarded", file, "--force").ok();
		assertThat(content.branches()).containsExactly("f", "main");
		assertThat(content.query("main", ROWS)).containsExactly("corrected");
	}

	@Test
	void branchThatChangesAfterItsCopyIsCopiedAgain() throws Exception {
		VersionedContent content = create("moving");
		AtomicBoolean changed = new AtomicBoolean();
		Path file = this.directory.resolve("moving.db");
		new DatabaseBackup(new Cluster(DqliteUrl.parse(content.url(), new Properties())), new BackupListener() {

			@Override
			public void progress(String name, long written, long length) {
				if (name.startsWith(".branch-") && !changed.getAndSet(true)) {
					mergeAndTag(content);
				}
			}

		}).run(file);
		restore("moved", file).ok();
		assertThat(new VersionedContent(node.url("moved")).everything()).isEqualTo(content.everything())
			.anyMatch((line) -> line.startsWith("v2 "));
	}

	private static void mergeAndTag(VersionedContent content) {
		try {
			content.run("f", "CALL dolt_commit('-am', 'during the backup')");
			content.run("main", "CALL dolt_merge('f')", "CALL dolt_tag('v2')", "CALL dolt_branch('g')");
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	@Test
	void openTransactionsNeitherDelayNorEnterTheBackup() throws Exception {
		VersionedContent content = create("open");
		List<String> before = content.everything();
		try (Connection main = content.connect("main"); Connection branch = content.connect("f")) {
			for (Connection connection : List.of(main, branch)) {
				connection.setAutoCommit(false);
				Sql.execute(connection, "DELETE FROM t");
			}
			restore("opened", backup("open", "open.db")).ok();
		}
		assertThat(new VersionedContent(node.url("opened")).everything()).isEqualTo(before);
	}

	/**
	 * A writer counts on three branches in turn. At any instant, the numbers descend, by
	 * one at most.
	 */
	@Test
	void allBranchesAreFromOneInstant() throws Exception {
		VersionedContent content = create("busy");
		content.run("main", "CALL dolt_branch('g')");
		List<String> branches = List.of("f", "main", "g");
		for (String branch : branches) {
			content.run(branch, "UPDATE t SET b = 0 WHERE id = 1");
		}
		AtomicBoolean stop = new AtomicBoolean();
		ExecutorService thread = Executors.newSingleThreadExecutor();
		try {
			Future<Boolean> writer = thread.submit(() -> count(content, stop));
			for (int i = 0; i < Integer.getInteger("backup.rounds", 2); i++) {
				restore("instant", backup("busy", "busy.db"), "--force").ok();
				List<Integer> numbers = new ArrayList<>();
				for (String branch : branches) {
					numbers.add(Integer
						.valueOf(new VersionedContent(node.url("instant")).query(branch, "SELECT b FROM t WHERE id = 1")
							.get(0)));
				}
				assertThat(numbers.get(1)).as("%s", numbers).isBetween(numbers.get(2), numbers.get(0));
				assertThat(numbers.get(0) - numbers.get(2)).as("%s", numbers).isLessThanOrEqualTo(1);
			}
			stop.set(true);
			assertThat(writer.get()).isTrue();
		}
		finally {
			stop.set(true);
			thread.shutdown();
		}
	}

	private static boolean count(VersionedContent content, AtomicBoolean stop) throws SQLException {
		try (Connection first = content.connect("f&busyTimeout=2m");
				Connection second = content.connect("main&busyTimeout=2m");
				Connection third = content.connect("g&busyTimeout=2m")) {
			while (!stop.get()) {
				for (Connection connection : List.of(first, second, third)) {
					Sql.execute(connection, "UPDATE t SET b = CAST(b AS INTEGER) + 1 WHERE id = 1");
				}
			}
		}
		return true;
	}

}
