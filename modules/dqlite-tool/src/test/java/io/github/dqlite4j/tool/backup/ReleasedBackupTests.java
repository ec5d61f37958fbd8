package io.github.dqlite4j.tool.backup;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;

import io.github.dqlite4j.client.backup.DatabaseBackup;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.testing.Fixtures;
import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.ReleasedData;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.testing.Content;
import io.github.dqlite4j.tool.testing.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the backups of all releases are restored whole.
 */
@Tag("slow")
class ReleasedBackupTests {

	@RegisterExtension
	static final InProcessNode node = InProcessNode.ofEngine();

	@TempDir
	private Path directory;

	@ParameterizedTest
	@MethodSource("io.github.dqlite4j.testing.Fixtures#releases")
	void restoresABackup(String release) throws Exception {
		Path file = Fixtures.unpack(release, "backup", this.directory).resolve("app.db");
		Tool.run("restore", "--url", node.url(release), file.toString()).ok();
		ReleasedData.verifyApp(release, node.url(release));
	}

	@Test
	void restoresViewsAndValuesThatFollowTheRulesOfSqlite() throws Exception {
		Path file = Fixtures.unpack(Fixtures.SEVENTH_RELEASE, "backup", this.directory).resolve("store.db");
		Tool.run("restore", "--url", node.url("store"), file.toString()).ok();
		ReleasedData.verifyStoreOfDefaults(node.url("store"));
	}

	@Test
	void backsUpAndExportsValuesThatDoNotFitTheirColumns(@TempDir Path data) throws Exception {
		String file = this.directory.resolve("store.db").toString();
		Path script = this.directory.resolve("store.sql");
		Path stored = Fixtures.unpack(Fixtures.SEVENTH_RELEASE, "defaults", data).resolve("node");
		try (DqliteNode old = DqliteNode.builder(stored).diskReserve(0).start()) {
			Tool.run("backup", "-n", old.address(), "-d", "store", file).ok();
			Tool.run("export", "-n", old.address(), "-d", "store", script.toString())
				.failed(ExitStatus.FAILED, "loose.a_date");
			assertThat(script).doesNotExist();
			Tool.run("export", "-n", old.address(), "-d", "store", "--exclude", "loose", script.toString()).ok();
			assertThat(script).content().contains("3\tCy\tCY@EXAMPLE.COM");
		}
		Tool.run("restore", "--url", node.url("again"), file).ok();
		ReleasedData.verifyStoreOfDefaults(node.url("again"));
	}

	@ParameterizedTest
	@MethodSource("io.github.dqlite4j.testing.Fixtures#laterReleases")
	void backsUpAndRestoresTheVersionsOfARelease(String release, @TempDir Path data) throws Exception {
		Path file = backUpShop(release, data);
		String url = node.url("shop" + release);
		Tool.run("restore", "--url", url, file.toString()).ok();
		verifyShop(new VersionedContent(url));
	}

	@Test
	void restoresTheMainBranchOfABackupFromBeforeBranchesWereSaved(@TempDir Path data) throws Exception {
		Path file = backUpShop(Fixtures.SECOND_RELEASE, data);
		String url = node.url("onlymain");
		Tool.run("restore", "--url", url, file.toString()).ok();
		// what that release would have written
		Files.delete(DatabaseBackup.branchesOf(file));
		assertThat(Tool.run("restore", "--url", url, file.toString(), "--force").ok().err())
			.contains("only the main branch is restored");
		VersionedContent shop = new VersionedContent(url);
		assertThat(shop.branches()).containsExactly("main");
		assertThat(shop.query("main", "SELECT message FROM dolt_log")).startsWith("Dearer", "First");
	}

	private Path backUpShop(String release, Path data) throws Exception {
		Path file = this.directory.resolve("shop.db");
		try (DqliteNode old = DqliteNode.builder(Fixtures.unpack(release, "versions", data)).diskReserve(0).start()) {
			Tool.run("backup", "-n", old.address(), "-d", "shop", file.toString()).ok();
		}
		return file;
	}

	@ParameterizedTest
	@MethodSource
	void restoresBranchesAndTags(String release) throws Exception {
		Path file = Fixtures.unpack(release, "backup", this.directory).resolve("shop.db");
		String url = node.url("branches" + release);
		Tool.run("restore", "--url", url, file.toString()).ok();
		verifyShop(new VersionedContent(url));
	}

	static List<String> restoresBranchesAndTags() {
		return Fixtures.since(Fixtures.THIRD_RELEASE);
	}

	@Test
	void restoresFormat4WithItsChecksum() throws Exception {
		Path file = Fixtures.unpack(Fixtures.FOURTH_RELEASE, "backup", this.directory).resolve("shop.db");
		Tool restore = Tool.run("restore", "--url", node.url("format4"), file.toString(), "--json").ok();
		assertThat(restore.json().get("checksum_verified").asBoolean()).isTrue();
		verifyShop(new VersionedContent(node.url("format4")));
	}

	private static void verifyShop(VersionedContent shop) throws SQLException {
		assertThat(shop.branches()).containsExactly("draft", "main", "spring");
		assertThat(shop.tags()).containsExactly("offer", "v1");
		assertThat(shop.query("draft", "SELECT * FROM product")).containsExactly("1 tea 10", "2 brown rice 20");
		assertThat(shop.query("main", "SELECT * FROM product AS OF 'v1'")).containsOnly("1 tea 10", "2 rice 20");
		shop.run("main", "CALL dolt_conflicts_resolve('--theirs', 'product')");
		assertThat(shop.query("main", "SELECT * FROM product")).containsExactly("1 tea 9", "2 rice 20", "3 salt 5");
	}

	@Test
	void damagedPlainIndexIsStillReported() throws Exception {
		Path file = Fixtures.unpack(Fixtures.FIRST_RELEASE, "backup", this.directory).resolve("app.db");
		Content.create(file, "CREATE TABLE pair (a, b)", "CREATE INDEX pair_index ON pair (a)",
				"INSERT INTO pair VALUES (1, 2)", "PRAGMA writable_schema = ON",
				"UPDATE sqlite_schema SET sql = 'CREATE INDEX pair_index ON pair (b)' WHERE name = 'pair_index'");
		Tool.run("restore", "--url", node.url("damaged"), file.toString())
			.failed(ExitStatus.FAILED, "[row 1 missing from index pair_index]");
	}

}
