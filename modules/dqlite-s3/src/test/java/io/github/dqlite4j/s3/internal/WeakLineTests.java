package io.github.dqlite4j.s3.internal;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.CRC32C;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.github.dqlite4j.node.archive.ArchiveStore;
import io.github.dqlite4j.testing.FileDamage;
import io.github.dqlite4j.testing.S3Server;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.S3Client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

/**
 * Tests for transfers that are interrupted, with a server that holds one object.
 */
@Tag("slow")
@Timeout(240)
class WeakLineTests {

	/** One more than the SDK makes by itself. */
	private static final int ATTEMPTS = 4;

	/** The status with which the server ends a download half way. */
	private static final int CUT = 0;

	private final byte[] content = new byte[2 * S3Store.PART_SIZE + 1000];

	/** The next answers to each kind of request, before it is served again. */
	private final Map<String, Queue<Integer>> faults = new ConcurrentHashMap<>();

	private final List<String> served = new CopyOnWriteArrayList<>();

	private final Map<String, Map<String, byte[]>> uploads = new ConcurrentHashMap<>();

	private final AtomicInteger ids = new AtomicInteger();

	private volatile byte[] object = {};

	/** The answer to the completion of an upload that the server does not know. */
	private volatile int unknownUpload = 404;

	private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);

	private final Path file;

	private final ArchiveStore store;

	WeakLineTests(@TempDir Path directory) throws IOException {
		new Random(1).nextBytes(this.content);
		this.file = Files.write(directory.resolve("base"), this.content);
		this.server.createContext("/", this::handle);
		this.server.start();
		this.store = ArchiveStore.open("s3://bucket",
				Map.of("endpoint", endpoint(), "access-key", S3Server.ACCESS_KEY, "secret-key", S3Server.SECRET_KEY));
	}

	@AfterEach
	void stop() throws IOException {
		this.store.close();
		this.server.stop(0);
	}

	@Test
	void uploadWaitsForTheServerAndSendsEachPartOnce() throws IOException {
		fail("part 2", 503, ATTEMPTS);
		fail("complete", 500, ATTEMPTS);
		this.store.put("a", this.file);
		assertThat(this.served).containsExactly("create", "part 1", "part 2", "part 3", "complete", "head");
		assertStored(this.content);
	}

	@Test
	void refusedUploadGoesOnAtTheNextCall() throws IOException {
		refuseLastPart("a");
		this.store.put("a", this.file);
		assertThat(this.served).containsExactly("create", "part 1", "part 2", "part 3", "complete", "head");
		assertStored(this.content);
	}

	@Test
	void partsOfAnotherContentAreReplaced() throws IOException {
		refuseLastPart("a");
		FileDamage.flip(this.file, 7);
		this.store.put("a", this.file);
		assertThat(this.served).containsExactly("create", "part 1", "part 2", "part 1", "part 3", "complete", "head");
		assertStored(Files.readAllBytes(this.file));
	}

	@Test
	void uploadThatTheBucketHasDiscardedBeginsAgain() throws IOException {
		refuseLastPart("a");
		this.uploads.clear();
		assertThatIOException().isThrownBy(() -> this.store.put("a", this.file));
		this.store.put("a", this.file);
		assertStored(this.content);
	}

	@Test
	void uploadWhoseCompletionKeepsFailingBeginsAgain() throws IOException {
		this.unknownUpload = 500;
		S3Client client = FaultyServerTests.builder(endpoint())
			.serviceConfiguration((s3) -> s3.chunkedEncodingEnabled(false))
			.build();
		try (S3Store impatient = new S3Store(S3Location.of("s3://bucket"), client, true, List.of(), S3Store.TIMEOUT,
				new Patience(Duration.ZERO))) {
			fail("complete", 403, 1);
			assertThatIOException().isThrownBy(() -> impatient.put("a", this.file)).withMessageContaining("403");
			this.uploads.clear();
			assertThatIOException().isThrownBy(() -> impatient.put("a", this.file)).withMessageContaining("500");
			assertThat(this.served).containsExactly("create", "part 1", "part 2", "part 3");
			impatient.put("a", this.file);
		}
		assertStored(this.content);
	}

	@Test
	void uploadsThatAreGivenUpLeaveNoParts() throws IOException {
		fail("abort", 503, ATTEMPTS - 1);
		refuseLastPart("a");
		this.store.put("b", this.file);
		this.store.put("c", this.file);
		assertThat(this.uploads).isEmpty();
		refuseLastPart("d");
		this.store.close();
		assertThat(this.uploads).isEmpty();
	}

	@Test
	void contentThatDoesNotMatchTheChecksumInItsNameIsNotStored() throws IOException {
		String stem = "0123456789abcdef/base/0000000000000009-0000000000000000-1-1-0-";
		CRC32C checksum = new CRC32C();
		checksum.update(stem.getBytes(StandardCharsets.US_ASCII));
		checksum.update(this.content);
		String name = stem + HexFormat.of().toHexDigits((int) checksum.getValue());
		FileDamage.flip(this.file);
		for (Path wrong : List.of(this.file, Files.writeString(this.file.resolveSibling("small"), "abc"))) {
			assertThatIOException().isThrownBy(() -> this.store.put(name, wrong)).withMessageContaining("checksum");
		}
		assertThat(this.object.length).isZero();
		FileDamage.flip(this.file);
		this.store.put(name, this.file);
		assertStored(this.content);
	}

	@Test
	void restoreWaitsForTheServerAndGoesOnWhereItWas() throws IOException {
		this.object = this.content;
		Path target = Files.createTempFile(this.file.getParent(), "download", "");
		fail("get", CUT, 1);
		fail("get", 503, ATTEMPTS);
		fail("list", 503, ATTEMPTS);
		this.store.get("a", target);
		assertThat(Arrays.mismatch(Files.readAllBytes(target), this.content)).isNegative();
		assertThat(S3StoreTests.list(this.store, "")).isEmpty();
		assertThat(this.served).containsExactly("get", "get the rest", "list");
		assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(target))).isEqualTo("rw-------");
	}

	private String endpoint() {
		return "http://127.0.0.1:" + this.server.getAddress().getPort();
	}

	private void refuseLastPart(String name) {
		fail("part 3", 413, 1);
		assertThatIOException().isThrownBy(() -> this.store.put(name, this.file)).withMessageContaining("413");
	}

	private void assertStored(byte[] expected) {
		assertThat(Arrays.mismatch(this.object, expected)).isNegative();
		assertThat(this.uploads).isEmpty();
	}

	private void fail(String request, int status, int times) {
		for (int i = 0; i < times; i++) {
			this.faults.computeIfAbsent(request, (key) -> new ConcurrentLinkedQueue<>()).add(status);
		}
	}

	private void handle(HttpExchange exchange) throws IOException {
		try (exchange) {
			byte[] body = exchange.getRequestBody().readAllBytes();
			String query = String.valueOf(exchange.getRequestURI().getQuery());
			String id = query.replaceAll(".*uploadId=(\\d+).*", "$1");
			String request = switch (exchange.getRequestMethod()) {
				case "POST" -> query.contains("uploadId") ? "complete" : "create";
				case "PUT" -> query.replaceAll(".*partNumber=(\\d+).*", "part $1");
				case "DELETE" -> "abort";
				case "HEAD" -> "head";
				default -> query.contains("list-type") ? "list" : "get";
			};
			Integer fault = this.faults.getOrDefault(request, new ConcurrentLinkedQueue<>()).poll();
			if (request.equals("get") && (fault == null || fault == CUT)) {
				download(exchange, fault != null);
			}
			else if (fault != null) {
				answer(exchange, fault, "<Error><Code>Fault</Code></Error>");
			}
			else if (query.contains("uploadId") && !this.uploads.containsKey(id)) {
				int status = request.equals("complete") ? this.unknownUpload : 404;
				answer(exchange, status, "<Error><Code>NoSuchUpload</Code></Error>");
			}
			else {
				this.served.add(request);
				answer(exchange, 200, serve(exchange, request, id, body));
			}
		}
	}

	private String serve(HttpExchange exchange, String request, String id, byte[] body) {
		switch (request) {
			case "create" -> {
				String created = String.valueOf(this.ids.incrementAndGet());
				this.uploads.put(created, new ConcurrentSkipListMap<>());
				return "<Result><UploadId>" + created + "</UploadId></Result>";
			}
			case "complete" -> {
				ByteArrayOutputStream all = new ByteArrayOutputStream();
				this.uploads.remove(id).values().forEach(all::writeBytes);
				this.object = all.toByteArray();
				return "<Result><ETag>all</ETag></Result>";
			}
			case "list" -> {
				return "<ListBucketResult><IsTruncated>false</IsTruncated></ListBucketResult>";
			}
			case "abort" -> this.uploads.remove(id);
			case "head" -> exchange.getResponseHeaders().add("Content-Length", String.valueOf(this.object.length));
			default -> this.uploads.getOrDefault(id, new ConcurrentHashMap<>()).put(request, body);
		}
		return "";
	}

	private void download(HttpExchange exchange, boolean isCut) throws IOException {
		String range = exchange.getRequestHeaders().getFirst("Range");
		int from = (range != null) ? Integer.parseInt(range.replaceAll("\\D", "")) : 0;
		int length = this.object.length;
		this.served.add((from > 0) ? "get the rest" : "get");
		if (from > 0) {
			exchange.getResponseHeaders().add("Content-Range", "bytes " + from + "-" + (length - 1) + "/" + length);
		}
		exchange.sendResponseHeaders((from > 0) ? 206 : 200, length - from);
		exchange.getResponseBody().write(this.object, from, (length - from) / (isCut ? 2 : 1));
		exchange.getResponseBody().flush();
	}

	private static void answer(HttpExchange exchange, int status, String body) throws IOException {
		exchange.sendResponseHeaders(status, body.isEmpty() ? -1 : body.length());
		exchange.getResponseBody().write(body.getBytes(StandardCharsets.US_ASCII));
	}

}
