package io.github.dqlite4j.node.internal.supervisor;

import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.zip.CRC32C;

import io.github.dqlite4j.node.archive.ArchiveStore;

/**
 * The application's store, as the process of a node sees it. The calls go through the
 * pipe and the content through files, so that process needs neither the store's libraries
 * nor its keys.
 */
final class ParentStore implements ArchiveStore {

	private final String url;

	private final Consumer<Message> parent;

	private final AtomicLong calls = new AtomicLong();

	private final Map<String, CompletableFuture<Message>> waiting = new ConcurrentHashMap<>();

	private volatile boolean closed;

	ParentStore(String url, Consumer<Message> parent) {
		this.url = url;
		this.parent = parent;
	}

	/**
	 * Run a call in the application's process, and return its answer.
	 */
	static Message serve(ArchiveStore store, Message call) {
		String name = call.field(2);
		Path file = Path.of(call.field(3));
		String checksum = "";
		try {
			switch (Operation.valueOf(call.field(1))) {
				case PUT -> store.put(name, file);
				case GET -> store.get(name, file);
				case DELETE -> store.delete(name);
				case LIST -> {
					List<String> lines = new ArrayList<>();
					store.list(name, call.field(4),
							(each, size) -> lines.add(size + " " + each.replaceAll("\\R", " ")));
					byte[] listing = String.join("\n", lines).getBytes(StandardCharsets.UTF_8);
					Files.write(file, listing);
					checksum = checksumOf(listing);
				}
			}
			return Message.of(Message.Kind.STORE_ANSWER, call.field(0), Outcome.DONE.name(), checksum);
		}
		catch (IOException | RuntimeException | Error ex) {
			return failure(call, ex);
		}
	}

	/**
	 * Return the answer to a failed call. Without one, the node would wait forever.
	 */
	static Message failure(Message call, Throwable ex) {
		Outcome outcome = (ex instanceof NoSuchFileException) ? Outcome.MISSING : Outcome.FAILED;
		return Message.of(Message.Kind.STORE_ANSWER, call.field(0), outcome.name(),
				(ex.getClass() == IOException.class) ? String.valueOf(ex.getMessage()) : ex.toString());
	}

	void take(Message answer) {
		CompletableFuture<Message> call = this.waiting.get(answer.field(0));
		if (call != null) {
			call.complete(answer);
		}
	}

	@Override
	public void put(String name, Path file) throws IOException {
		call(Operation.PUT, name, file.toString(), "");
	}

	@Override
	public void get(String name, Path file) throws IOException {
		call(Operation.GET, name, file.toString(), "");
	}

	@Override
	public void list(String folder, String after, ObjLongConsumer<String> each) throws IOException {
		Path file = Files.createTempFile("dqlite-archive-", ".txt");
		try {
			String checksum = call(Operation.LIST, folder, file.toString(), after);
			byte[] listing = Files.readAllBytes(file);
			if (!checksumOf(listing).equals(checksum)) {
				throw new IOException("The listing in " + file + " does not match its checksum. Check the disk");
			}
			new String(listing, StandardCharsets.UTF_8).lines()
				.map((line) -> line.split(" ", 2))
				.forEach((words) -> each.accept(words[1], Long.parseLong(words[0])));
		}
		finally {
			Files.deleteIfExists(file);
		}
	}

	@Override
	public void delete(String name) throws IOException {
		call(Operation.DELETE, name, "", "");
	}

	private static String checksumOf(byte[] listing) {
		CRC32C crc = new CRC32C();
		crc.update(listing);
		return Long.toString(crc.getValue());
	}

	/**
	 * Return the text of the answer, which is the checksum of a listing.
	 */
	private String call(Operation operation, String name, String file, String after) throws IOException {
		String number = Long.toString(this.calls.incrementAndGet());
		CompletableFuture<Message> call = new CompletableFuture<>();
		this.waiting.put(number, call);
		if (this.closed) {
			close();
		}
		try {
			this.parent.accept(Message.of(Message.Kind.STORE_CALL, number, operation.name(), name, file, after));
			// the application's store limits the time
			Message answer = call.get();
			Outcome outcome = Outcome.valueOf(answer.field(1));
			if (outcome != Outcome.DONE) {
				throw (outcome == Outcome.MISSING) ? new NoSuchFileException(name) : new IOException(answer.field(2));
			}
			return answer.field(2);
		}
		catch (ExecutionException ex) {
			throw new IOException("The application, which reaches the store, has ended", ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new InterruptedIOException("The call of " + this.url + " was interrupted");
		}
		finally {
			this.waiting.remove(number);
		}
	}

	/**
	 * Fail all calls, because no answer will come any more.
	 */
	@Override
	public void close() {
		this.closed = true;
		this.waiting.values().forEach((call) -> call.completeExceptionally(new EOFException()));
	}

	@Override
	public String toString() {
		return this.url;
	}

	private enum Operation {

		PUT, GET, LIST, DELETE

	}

	private enum Outcome {

		DONE, MISSING, FAILED

	}

}
