package io.github.dqlite4j.spring.boot.autoconfigure.events;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;

import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.testing.Tmpfs;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Events in a database that has reached its quota.
 */
@Tag("slow")
class EventQuotaTests {

	private static final int ROWS = 300;

	private static final String LARGE = "x".repeat(60_000);

	private DqliteNode node;

	private Instance instance;

	private JdbcTemplate jdbc;

	@BeforeEach
	void start(@TempDir(factory = Tmpfs.class) Path directory) throws IOException {
		this.node = DqliteNode.builder(directory).setting(NodeKey.MEMORY, "32MB").diskReserve(0).start();
		this.instance = new Instance("jdbc:dqlite://" + this.node.address() + "/app",
				"spring.datasource.dqlite.versions.enabled=true")
			.ready();
		this.jdbc = this.instance.jdbc();
		this.jdbc.execute("create table item (id integer primary key)");
		this.jdbc.update("insert into item select * from generate_series(1, " + ROWS + ")");
	}

	@AfterEach
	void stop() throws IOException {
		this.instance.close();
		this.node.close();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void eachDeletionArrivesOnce(boolean publishesFirst) {
		this.jdbc.execute("call dolt_commit('-Am', 'items')");
		fill();
		List<String> published = new ArrayList<>();
		forEachRow((id) -> this.instance.inTransaction((status) -> {
			if (!publishesFirst) {
				delete(id);
			}
			this.instance.publish("deleted " + id);
			published.add("deleted " + id);
			if (publishesFirst) {
				delete(id);
			}
		}));
		assertThat(this.instance.drain()).isEqualTo(published);
		assertThat(items()).isZero();
	}

	@Test
	void eventWithoutATransactionArrives() {
		fill();
		this.instance.publish(LARGE);
		assertThat(this.instance.drain()).containsExactly(LARGE);
	}

	@Test
	void olderEventsGiveWayBeforeDeletionsLoseTheirRoom() {
		long quota = fill();
		forEachRow((id) -> this.instance.inTransaction((status) -> {
			delete(id);
			this.instance.publish(LARGE);
		}));
		assertThat(items()).isZero();
		assertThat(size()).isLessThan(quota + quota / 10);
	}

	@Test
	void eventGivesNoRoomToOtherWrites() {
		long quota = fill();
		assertFull(() -> this.instance.inTransaction((status) -> {
			delete(1);
			this.instance.publish("refused");
			this.jdbc.update("insert into filling values (?)", (Object) new byte[20_000]);
		}));
		assertThat(size()).isEqualTo(quota);
		assertThat(items()).isEqualTo(ROWS);
		assertThat(this.instance.drain()).isEmpty();
	}

	@Test
	void triggersGetNoMoreRoomThanWithoutAnEvent() {
		this.jdbc.execute("create table bin (bytes blob)");
		this.jdbc
			.execute("create trigger keep after delete on item begin insert into bin values (zeroblob(40000)); end");
		long quota = fill();
		assertFull(() -> forEachRow((id) -> this.instance.inTransaction((status) -> {
			delete(id);
			this.instance.publish("deleted");
		})));
		assertThat(size()).isBetween(quota + quota / 9, quota + quota / 7);
		assertThat(this.jdbc.queryForObject("select count(*) from bin", Long.class)).isEqualTo(ROWS - items());
	}

	@Test
	void transactionThatReliesOnItsLockIsRefusedAsAWhole() {
		fill();
		assertFull(() -> this.instance.inTransaction((status) -> {
			this.jdbc.queryForList("select id from item where id = 1 for update");
			delete(1);
			this.instance.publish(LARGE);
		}));
		assertThat(items()).isEqualTo(ROWS);
		assertThat(this.instance.drain()).isEmpty();
	}

	/**
	 * Take the last page, and return the size of the database.
	 */
	private long fill() {
		this.jdbc.execute("create table filling (bytes blob)");
		for (int size : List.of(500_000, 30_000, 3_000)) {
			assertFull(() -> forEachRow(
					(id) -> this.jdbc.update("insert into filling values (?)", (Object) new byte[size])));
		}
		return size();
	}

	private void delete(int id) {
		assertThat(this.jdbc.update("delete from item where id = ?", id)).isOne();
	}

	private long items() {
		return this.jdbc.queryForObject("select count(*) from item", Long.class);
	}

	private long size() {
		return this.jdbc.queryForObject("pragma page_count", Long.class) * 4096;
	}

	private static void forEachRow(IntConsumer action) {
		for (int id = 1; id <= ROWS; id++) {
			action.accept(id);
		}
	}

	private static void assertFull(Runnable write) {
		assertThatException().isThrownBy(write::run).withStackTraceContaining("the database is full");
	}

}
