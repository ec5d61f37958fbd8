package io.github.dqlite4j.tool.backup;

import java.nio.file.Path;

import io.github.dqlite4j.testing.Fixtures;
import io.github.dqlite4j.testing.ReleasedData;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.testing.Content;
import io.github.dqlite4j.tool.testing.TestNode;
import io.github.dqlite4j.tool.testing.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that the backups of all releases are restored whole.
 */
class ReleasedBackupTests {

	@RegisterExtension
	static final TestNode node = new TestNode();

	@TempDir
	private Path directory;

	@ParameterizedTest
	@MethodSource("io.github.dqlite4j.testing.Fixtures#releases")
	void restoresABackup(String release) throws Exception {
		Path file = Fixtures.unpack(release, "backup", this.directory).resolve("app.db");
		Tool.run("restore", "--url", node.url(release), file.toString()).ok();
		ReleasedData.verifyApp(node.url(release));
		if (release.equals(Fixtures.FIRST_RELEASE)) {
			ReleasedData.verifyBoundedSequences(node.url(release));
		}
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
