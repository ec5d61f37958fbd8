package io.github.dqlite4j.spring.boot.autoconfigure.cache;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.node.NodeOptions;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.Tmpfs;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.catchException;

/** Invalidations in a database that has reached its quota, where updates still work. */
@Tag("slow")
class FullDatabaseTests {

	/** Several pages of invalidations. */
	private static final int CHANGES = 400;

	@Test
	void otherInstancesStillHearOfChanges(@TempDir(factory = Tmpfs.class) Path directory) throws IOException {
		try (DqliteNode node = DqliteNode.builder(NodeOptions.of(directory).with(NodeKey.MEMORY, "32MB"))
			.diskReserve(0)
			.start()) {
			String url = "jdbc:dqlite://" + node.address() + "/app";
			JdbcTemplate jdbc = new JdbcTemplate(new DriverManagerDataSource(url));
			Instance.createPrices(jdbc);
			try (Instance a = new Instance(url, List.of(Prices.class));
					Instance b = new Instance(url, List.of(Prices.class))) {
				Awaiting.until("the log exists", () -> catchException(a::entries) == null);
				jdbc.execute("create table filling (bytes blob)");
				for (int size : List.of(500_000, 30_000, 3_000)) {
					repeatUntilFull(() -> jdbc.update("insert into filling values (?)", (Object) new byte[size]));
				}
				for (int i = 0; i < CHANGES; i++) {
					a.prices().raiseWithoutTransaction(1, Instance.NOTHING);
				}
				assertThat(b.catchUp().price(1)).isEqualTo(CHANGES);
				a.prices().raiseWithoutTransaction(1, Instance.NOTHING);
				assertThat(b.catchUp().price(1)).isEqualTo(CHANGES + 1);

				repeatUntilFull(() -> a.prices().raise(2));
				Awaiting.until("a transaction has room again", () -> catchException(() -> a.prices().raise(2)) == null);
			}
		}
	}

	private static void repeatUntilFull(Runnable write) {
		assertThatException().isThrownBy(() -> {
			for (int i = 0; i < CHANGES; i++) {
				write.run();
			}
		}).withStackTraceContaining("the database is full");
	}

}
