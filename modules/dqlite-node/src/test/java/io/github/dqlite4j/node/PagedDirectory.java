package io.github.dqlite4j.node;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

import io.github.dqlite4j.node.ClusterRecovery.Salvage;
import io.github.dqlite4j.node.internal.raft.RaftDirectory;
import io.github.dqlite4j.node.internal.raft.Slots;
import io.github.dqlite4j.node.internal.repair.StoppedNode;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.Sql;

import static io.github.dqlite4j.node.DirectoryImage.SNAPSHOT;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * The directory of a stopped node, in which a test damages the pages of a database. It
 * finds their slots by their content.
 */
final class PagedDirectory {

	private static final int PAGE = 4096;

	private final DirectoryImage image;

	private final List<ByteBuffer> pages = new ArrayList<>();

	private final byte[] slots;

	PagedDirectory(Path directory, String database) throws IOException {
		this.image = DirectoryImage.of(directory);
		this.slots = this.image.bytes(RaftDirectory.PAGES);
		RaftDirectory.readSnapshot(directory.resolve(this.image.newest(SNAPSHOT)), (name, size, logSize, content) -> {
			for (long at = 0; at < size; at += PAGE) {
				byte[] page = content.readNBytes(PAGE);
				if (name.equals(database)) {
					this.pages.add(ByteBuffer.wrap(page));
				}
			}
		});
	}

	static DqliteNode.Builder builder(Path directory) {
		return DqliteNode.builder(directory).diskReserve(0);
	}

	static Connection connect(DqliteNode node, String database) throws SQLException {
		return DriverManager.getConnection("jdbc:dqlite://" + node.address() + "/" + database + "?verbatim=true");
	}

	/**
	 * Write to another database until each node has so many snapshots with all commits so
	 * far. With two, no other file has their pages.
	 */
	static void awaitSnapshots(int count, DqliteNode... nodes) throws Exception {
		long written = 0;
		for (DqliteNode node : nodes) {
			written = Math.max(written, RaftDirectory.extent(node.dataDirectory()).last());
		}
		long last = written;
		try (Connection connection = connect(nodes[0], "filler")) {
			Sql.execute(connection, "CREATE TABLE IF NOT EXISTS t (x)");
			for (DqliteNode node : nodes) {
				Awaiting.until("the snapshots have all commits", () -> {
					Sql.execute(connection, "INSERT INTO t VALUES (1)");
					return RaftDirectory.files(node.dataDirectory())
						.stream()
						.filter((name) -> name.matches(SNAPSHOT) && DirectoryImage.lastIndex(name) >= last)
						.count() >= count;
				});
			}
		}
	}

	/**
	 * Recover directories, and check that the survivor is sound afterwards.
	 */
	static Salvage recover(Path... directories) throws IOException {
		Salvage salvage;
		try (ClusterRecovery recovery = ClusterRecovery.of(List.of(directories))) {
			assertThat(recovery.survivor().hasDamagedPages()).isTrue();
			salvage = recovery.salvage(null);
			recovery.run(null);
			assertThat(StoppedNode.read(recovery.survivor().directory()).problems()).isEmpty();
			assertThat(recovery.survivor().directory().resolve("salvage")).doesNotExist();
		}
		return salvage;
	}

	/**
	 * Return the files without damage.
	 */
	DirectoryImage image() {
		return this.image.copy();
	}

	int size() {
		return this.pages.size();
	}

	/**
	 * Return the pages that have the same content as one, and so are damaged with it. A
	 * page of zeros may have no slot.
	 */
	List<Integer> twins(int number) {
		ByteBuffer page = this.pages.get(number - 1);
		return page.equals(ByteBuffer.allocate(PAGE)) ? List.of()
				: IntStream.rangeClosed(1, size())
					.filter((other) -> this.pages.get(other - 1).equals(page))
					.boxed()
					.toList();
	}

	/**
	 * Return the byte at which each copy of a page begins in the file.
	 */
	List<Integer> places(int number) {
		return IntStream.iterate(0, (at) -> at < this.slots.length, (at) -> at + PAGE)
			.filter((at) -> ByteBuffer.wrap(this.slots, at, PAGE).equals(this.pages.get(number - 1)))
			.boxed()
			.toList();
	}

	/**
	 * Return the bytes at which the chunks begin that refer to a page.
	 */
	List<Integer> chunkPlaces(int number) {
		ByteBuffer words = ByteBuffer.wrap(this.slots).order(ByteOrder.LITTLE_ENDIAN);
		List<Integer> places = places(number);
		return IntStream.iterate(0, (at) -> at < this.slots.length, (at) -> at + PAGE).filter((at) -> {
			long reference = words.getLong(at + (number - 1) % 512 * Long.BYTES);
			return places.stream()
				.anyMatch((place) -> reference == Slots.reference(place / PAGE, this.pages.get(number - 1).array()));
		}).boxed().toList();
	}

	/**
	 * Return the files with other content in some pages.
	 */
	DirectoryImage without(Iterable<Integer> numbers) {
		List<Integer> places = new ArrayList<>();
		numbers.forEach((number) -> places.addAll(places(number)));
		return withoutSlots(places);
	}

	DirectoryImage withoutSlots(List<Integer> places) {
		byte[] bytes = this.slots.clone();
		places.forEach((at) -> Arrays.fill(bytes, at, at + PAGE, (byte) 0x54));
		return image().put(RaftDirectory.PAGES, bytes);
	}

}
