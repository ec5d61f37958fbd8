package io.github.dqlite4j.node.internal.archive;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;

import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FileDamage;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the files that wait in the spool for a store, while it refuses them or the
 * disk changes them.
 */
@Tag("slow")
class RefusedBaseTests {

	private static final String COUNT = "SELECT count(*) FROM t";

	private final TestArchive test;

	/** The refused uploads of bases. */
	private final List<Attempt> attempts = new CopyOnWriteArrayList<>();

	private volatile boolean refusesBases = true;

	RefusedBaseTests(@TempDir Path directory) {
		this.test = new TestArchive(directory);
		this.test.store.beforePut = (name, file) -> {
			if (this.refusesBases && name.contains("/base/") && !name.contains("/" + Item.digits(0) + "-")) {
				this.attempts.add(new Attempt(file, System.nanoTime()));
				throw new IOException("413 Content Too Large");
			}
		};
	}

	@Test
	void firstBaseIsExportedOnceAndThePausesGrow() throws Exception {
		try (DqliteNode node = startWithDataFromBeforeTheArchive()) {
			awaitAttempts(5);
			assertThat(this.attempts).extracting(Attempt::file).containsOnly(this.attempts.get(0).file());
			// a busy machine can only make a pause longer
			assertThat(Duration.ofNanos(this.attempts.get(4).time() - this.attempts.get(3).time()))
				.isGreaterThan(Duration.ofMillis(700));
			assertThat(node.archiveStatus().problem()).contains("413");
			awaitStored(node);
			Awaiting.until("the export is deleted", () -> Files.notExists(this.attempts.get(0).file()));
		}
		assertThat(this.test.rows(Moment.LATEST, COUNT)).containsExactly("40");
	}

	@Test
	void renewedBaseIsKeptWhileNewSnapshotsAreTakenAndGoesWithTheNode() throws Exception {
		try (DqliteNode node = node().setting(NodeKey.ARCHIVE_RETENTION, "2s").start()) {
			this.test.commit(node, "CREATE TABLE t (a)");
			Awaiting.until("the base was refused three times", () -> {
				this.test.commit(node, "INSERT INTO t VALUES (1)");
				return this.attempts.size() >= 3;
			});
			assertThat(this.attempts).extracting(Attempt::file).containsOnly(this.attempts.get(0).file());
		}
		assertThat(this.attempts.get(0).file()).doesNotExist();
	}

	@Test
	void baseThatIsDamagedWhileItWaitsIsExportedAgain() throws Exception {
		FailingStore.Hook refusal = this.test.store.beforePut;
		AtomicBoolean isDamaged = new AtomicBoolean();
		this.test.store.beforePut = (name, file) -> {
			if (name.contains("/base/") && !isDamaged.getAndSet(true)) {
				FileDamage.flip(file);
			}
			refusal.run(name, file);
		};
		try (DqliteNode node = startWithDataFromBeforeTheArchive()) {
			awaitAttempts(1);
			awaitStored(node);
		}
		assertThat(this.test.verify()).isEmpty();
		assertThat(this.test.rows(Moment.LATEST, COUNT)).containsExactly("40");
	}

	@Test
	void objectsThatAreDamagedOnTheirWayAreSentAgainAndAllArePrivate() throws Exception {
		Set<String> damaged = ConcurrentHashMap.newKeySet();
		Set<String> modes = ConcurrentHashMap.newKeySet();
		this.test.store.beforePut = (name, file) -> {
			if (name.contains("/base/") || name.contains("/log/")) {
				modes.add(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
				if (damaged.add(name.split("/")[1])) {
					FileDamage.flip(file);
				}
			}
		};
		this.test.store.afterGet = (name, file) -> {
			if (name.contains("/base/") || name.contains("/log/")) {
				modes.add(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
			}
		};
		try (DqliteNode node = startWithDataFromBeforeTheArchive()) {
			Sql.execute(TestArchive.url(node, "app"), "INSERT INTO t VALUES (1)");
			Awaiting.until("a base and a log were damaged", () -> damaged.size() == 2);
			awaitStored(node);
		}
		assertThat(this.test.verify()).isEmpty();
		assertThat(this.test.rows(Moment.LATEST, COUNT)).containsExactly("41");
		assertThat(modes).containsExactly("rw-------");
	}

	private DqliteNode.Builder node() {
		return this.test.node("a").setting(NodeKey.SNAPSHOT_THRESHOLD, "8").setting(NodeKey.SNAPSHOT_TRAILING, "8");
	}

	/**
	 * The log no longer has the first entries, so the first base needs an export.
	 */
	private DqliteNode startWithDataFromBeforeTheArchive() throws Exception {
		try (DqliteNode node = node().archiveStore(null).start()) {
			Sql.execute(TestArchive.url(node, "app"), "CREATE TABLE t (a)");
			for (int i = 0; i < 40; i++) {
				Sql.execute(TestArchive.url(node, "app"), "INSERT INTO t VALUES (randomblob(500000))");
			}
		}
		return node().start();
	}

	private void awaitAttempts(int count) {
		Awaiting.until("the base was refused", () -> this.attempts.size() >= count);
	}

	private void awaitStored(DqliteNode node) {
		this.refusesBases = false;
		Awaiting.until("all is stored", () -> !this.test.history().catalog().bases().isEmpty()
				&& node.archiveStatus().lag().isZero() && node.archiveStatus().problem() == null);
	}

	private record Attempt(Path file, long time) {
	}

}
