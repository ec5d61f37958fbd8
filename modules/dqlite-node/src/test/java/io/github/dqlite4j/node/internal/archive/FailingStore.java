package io.github.dqlite4j.node.internal.archive;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;

import io.github.dqlite4j.node.archive.ArchiveStore;
import io.github.dqlite4j.testing.Awaiting;

/**
 * A store in a directory that counts its calls, and fails or hangs on demand.
 */
final class FailingStore implements ArchiveStore {

	/** Leaves out the listings of the histories. */
	final AtomicLong calls = new AtomicLong();

	final AtomicLong deletions = new AtomicLong();

	/** Is also asked after a change, so a failed call may have had its effect. */
	volatile BooleanSupplier fails = () -> false;

	/** The names whose uploads do not end. */
	volatile Predicate<String> hangs = (name) -> false;

	/** The names whose uploads fail, as in a full store. */
	volatile Predicate<String> refuses = (name) -> false;

	volatile Hook beforePut = (name, file) -> {
	};

	volatile Hook afterGet = (name, file) -> {
	};

	private final ArchiveStore store;

	FailingStore(Path directory) {
		this.store = ArchiveStore.open("file:" + directory, Map.of());
	}

	@Override
	public void put(String name, Path file) throws IOException {
		check();
		Awaiting.until("the store goes on", () -> !this.hangs.test(name));
		if (this.refuses.test(name)) {
			throw new IOException("No space left on device");
		}
		this.beforePut.run(name, file);
		this.store.put(name, file);
		check();
	}

	@Override
	public void get(String name, Path file) throws IOException {
		check();
		this.store.get(name, file);
		this.afterGet.run(name, file);
	}

	@Override
	public void list(String folder, String after, ObjLongConsumer<String> each) throws IOException {
		check(!folder.equals("histories"));
		this.store.list(folder, after, each);
	}

	@Override
	public void delete(String name) throws IOException {
		check();
		this.store.delete(name);
		this.deletions.incrementAndGet();
		check();
	}

	private void check() throws IOException {
		check(true);
	}

	private void check(boolean counts) throws IOException {
		this.calls.addAndGet(counts ? 1 : 0);
		if (this.fails.getAsBoolean()) {
			throw new IOException("the store is down");
		}
	}

	@Override
	public String toString() {
		return this.store.toString();
	}

	interface Hook {

		void run(String name, Path file) throws IOException;

	}

}
