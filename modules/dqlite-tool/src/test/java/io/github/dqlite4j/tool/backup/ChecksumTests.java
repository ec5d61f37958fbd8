package io.github.dqlite4j.tool.backup;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.backup.BackupListener;
import io.github.dqlite4j.client.backup.DatabaseBackup;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.testing.FileDamage;
import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Relay;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.tool.cli.CommandFailure;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.testing.Content;
import io.github.dqlite4j.tool.testing.Tool;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

/**
 * Tests that {@code restore --force} deletes nothing for a file that fails its checksum
 * or can't be a backup.
 */
@Tag("slow")
class ChecksumTests {

	@RegisterExtension
	static final InProcessNode node = InProcessNode.ofEngine();

	private static final String ROWS = "SELECT text FROM note ORDER BY rowid";

	private static final int PAGE = 4096;

	private String url = "";

	private Path file = Path.of("");

	private byte[] sound = {};

	@BeforeEach
	void backUpAndWriteAgain(TestInfo test, @TempDir Path directory) throws Exception {
		this.url = node.url("d" + Integer.toHexString(test.getDisplayName().hashCode()));
		this.file = directory.resolve("app.db");
		Sql.execute(this.url, "CREATE SEQUENCE s", "SELECT nextval('s')", "CREATE TABLE note (text TEXT)",
				"INSERT INTO note VALUES ('owes 1000')");
		Tool.run("backup", "-u", this.url, this.file.toString()).ok();
		this.sound = Files.readAllBytes(this.file);
		Sql.execute(this.url, "INSERT INTO note VALUES ('later')");
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 2, 3, 4 })
	void copyThatTheDiskChangesGetsNoChecksum(int damagedCopy) throws Exception {
		String url = node.url("copy" + damagedCopy);
		new VersionedContent(url).run("main", "CREATE SEQUENCE s", "CREATE TABLE t (id INTEGER PRIMARY KEY)",
				"INSERT INTO t VALUES (nextval('s'))", "CALL dolt_commit('-Am', 'first')", "CALL dolt_branch('f')");
		AtomicInteger copies = new AtomicInteger();
		Path folder = Files.createDirectory(this.file.resolveSibling("changed"));
		DatabaseBackup backup = new DatabaseBackup(new Cluster(DqliteUrl.parse(url)), new BackupListener() {
			@Override
			public void complete(DatabaseName database, Path copy) throws IOException {
				if (copies.incrementAndGet() == damagedCopy) {
					FileDamage.flip(copy);
				}
			}
		});
		assertThatIOException().isThrownBy(() -> backup.run(folder.resolve("app.db")))
			.withMessageContaining("Check the disk");
		assertThat(folder).isEmptyDirectory();
	}

	@ParameterizedTest
	@CsvSource({ "--force, is not finished", "--missing-rows=note, may be wrong" })
	void backupThatChangesAfterItsCheckFailsTheRestore(String option, String outcome) throws Exception {
		Sql.execute(this.url, "DROP TABLE note", "CREATE TABLE note (id INTEGER PRIMARY KEY, text TEXT)",
				"INSERT INTO note VALUES (1, 'owes 1000')");
		Path backup = this.file.resolveSibling("keyed.db");
		Tool.run("backup", "-u", this.url, backup.toString()).ok();
		Sql.execute(this.url, "DELETE FROM note");
		int amount = Files.readString(backup, StandardCharsets.ISO_8859_1).lastIndexOf("owes 1000") + 6;
		AtomicBoolean isDamaged = new AtomicBoolean();
		ReentrantLock lock = new ReentrantLock();
		// the tool compares the checksum before it connects
		try (Relay<Relay.Link> relay = Relay.to(node.address().toString(), () -> new Relay.Link() {
			@Override
			public Socket accept(Socket client) throws IOException {
				lock.lock();
				try {
					if (!isDamaged.getAndSet(true)) {
						FileDamage.flip(backup, amount);
					}
				}
				finally {
					lock.unlock();
				}
				return client;
			}
		})) {
			String url = this.url.replace(node.address().toString(), relay.address());
			Tool restore = Tool.run("restore", "-u", url, backup.toString(), option);
			restore.failed(ExitStatus.FAILED, "has changed by itself");
			assertThat(restore.err()).contains(outcome);
		}
	}

	private Tool restore(Path source, String... more) {
		List<String> arguments = new ArrayList<>(
				List.of("restore", "-u", this.url, source.toString(), "--force", "--json"));
		arguments.addAll(List.of(more));
		return Tool.run(arguments.toArray(String[]::new));
	}

	private void assertRefused(Path source, String message) throws SQLException {
		restore(source).failed(ExitStatus.FAILED, message);
		assertThat(Sql.rows(this.url, ROWS)).containsExactly("owes 1000", "later");
	}

	private static void flip(Path file, int position) throws IOException {
		byte[] bytes = Files.readAllBytes(file);
		bytes[position] ^= 1;
		Files.write(file, bytes);
	}

	private int positionOf(String text) {
		return new String(this.sound, StandardCharsets.ISO_8859_1).indexOf(text);
	}

	@Test
	void soundBackupIsPlainSqliteAndIsVerified() throws Exception {
		assertThat(Content.query(this.file, "PRAGMA integrity_check")).containsExactly("ok");
		Tool restore = restore(this.file).ok();
		assertThat(restore.err()).isEmpty();
		assertThat(restore.json().get("checksum_verified").asBoolean()).isTrue();
		assertThat(Sql.rows(this.url, ROWS)).containsExactly("owes 1000");
	}

	@Test
	void wrongBitInAValueIsOnlyRestoredOnRequest() throws Exception {
		flip(this.file, positionOf("1000"));
		assertRefused(this.file, "does not match its checksum");
		assertRefused(Files.copy(this.file, this.file.resolveSibling("alone.db")), "does not match its checksum");
		Tool anyway = restore(this.file, "--no-check").ok();
		assertThat(anyway.err()).contains("does not match its checksum");
		assertThat(anyway.json().get("checksum_verified").asBoolean()).isFalse();
		assertThat(Sql.rows(this.url, ROWS)).containsExactly("owes 0000");
	}

	@Test
	void wrongBitIsFoundInEveryPartOfTheFile() throws IOException {
		Checksums checksums = new Checksums(true, true, false, (warning) -> {
		}, (file) -> {
		});
		for (int position = 0; position < this.sound.length; position += (position < 100) ? 1 : 61) {
			Files.write(this.file, this.sound);
			flip(this.file, position);
			assertThatExceptionOfType(CommandFailure.class).as("byte %d", position)
				.isThrownBy(() -> checksums.verify(this.file));
		}
	}

	@Test
	void countersOfAnotherBackupAreRefused() throws Exception {
		Path counters = DatabaseBackup.sequencesOf(this.file);
		byte[] earlier = Files.readAllBytes(counters);
		Sql.execute(this.url, "SELECT nextval('s')");
		Tool.run("backup", "-u", this.url, this.file.toString(), "--replace").ok();
		Files.write(counters, earlier);
		assertRefused(this.file, "app.db-sequences is damaged or belongs to another backup");
		restore(this.file, "--without-counters").ok();
	}

	@Test
	void fileThatIsCutOffIsRefused() throws Exception {
		for (int missing : new int[] { 1, PAGE, PAGE + 1, 2 * PAGE }) {
			Files.write(this.file, Arrays.copyOf(this.sound, this.sound.length - missing));
			assertRefused(this.file, "its header declares " + this.sound.length);
		}
		Path plain = this.file.resolveSibling("plain.db");
		Content.create(plain, "CREATE TABLE note (text TEXT)", "INSERT INTO note VALUES ('owes 1000')");
		Files.write(plain, Arrays.copyOf(Files.readAllBytes(plain), 2 * PAGE - 2));
		assertRefused(plain, "end within a page");
	}

	@Test
	void fileThatNoBackupLooksLikeIsRefused() throws Exception {
		Path other = this.file.resolveSibling("other.db");
		assertRefused(Files.write(other, new byte[1]), "can't be a backup");
		assertRefused(Files.write(other, new byte[0]), "has 0 bytes and no tables");
		Content.create(other, "CREATE TABLE gone (id INTEGER PRIMARY KEY AUTOINCREMENT)", "DROP TABLE gone");
		assertRefused(other, "can't be a backup");
		restore(other, "--no-check").failed(ExitStatus.FAILED, "can't be a backup");
		assertRefused(DatabaseBackup.sequencesOf(this.file), "has only the counters");
	}

	@Test
	void laterFormatIsRefused() throws Exception {
		byte[] later = this.sound.clone();
		later[positionOf("format=4") + "format=".length()] = '5';
		int end = later.length - 64;
		String checksum = HexFormat.of()
			.formatHex(
					MessageDigest.getInstance("SHA-256").digest(Arrays.copyOfRange(later, later.length - PAGE, end)));
		System.arraycopy(checksum.getBytes(StandardCharsets.US_ASCII), 0, later, end, 64);
		assertRefused(Files.write(this.file, later), "has format 5");
	}

	@Test
	void backupThatWasChangedWithSqliteIsRestoredWithAWarning() throws Exception {
		Content.create(this.file, "UPDATE note SET text = 'corrected'");
		assertThat(restore(this.file).ok().err()).contains("was changed with SQLite");
		Content.create(this.file, "CREATE TABLE grown AS SELECT zeroblob(20000) AS bytes");
		assertThat(Content.query(this.file, "PRAGMA integrity_check")).containsExactly("ok");
		assertThat(restore(this.file).ok().json().get("checksum_verified").asBoolean()).isFalse();
		assertThat(Sql.rows(this.url, ROWS)).containsExactly("corrected");
	}

}
