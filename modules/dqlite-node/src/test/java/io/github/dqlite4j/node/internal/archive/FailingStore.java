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

	final AtomicLong calls = new AtomicLong();

	/** Is also asked after a change, so a failed call may have had its effect. */
	volatile BooleanSupplier fails = () -> false;

	/** The names whose uploads do not end. */
	volatile Predicate<String> hangs = (name) -> false;

	private final ArchiveStore store;

	FailingStore(Path directory) {
		this.store = ArchiveStore.open("file:" + directory, Map.of());
	}

	@Override
	public void put(String name, Path file) throws IOException {
		check();
		Awaiting.until("the store goes on", () -> !this.hangs.test(name));
		this.store.put(name, file);
		check();
	}

	@Override
	public void get(String name, Path file) throws IOException {
		check();
		this.store.get(name, file);
	}

	@Override
	public void list(String folder, String after, ObjLongConsumer<String> each) throws IOException {
		check();
		this.store.list(folder, after, each);
	}

	@Override
	public void delete(String name) throws IOException {
		check();
		this.store.delete(name);
		check();
	}

	private void check() throws IOException {
		this.calls.incrementAndGet();
		if (this.fails.getAsBoolean()) {
			throw new IOException("the store is down");
		}
	}

	@Override
	public String toString() {
		return this.store.toString();
	}

}
