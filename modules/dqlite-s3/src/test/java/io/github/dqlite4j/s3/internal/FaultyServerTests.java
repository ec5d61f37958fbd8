package io.github.dqlite4j.s3.internal;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;

import com.sun.net.httpserver.HttpServer;
import io.github.dqlite4j.node.archive.ArchiveStore;
import io.github.dqlite4j.testing.S3Server;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for wrong settings, and for answers that a sound server never gives.
 */
@Timeout(120)
class FaultyServerTests {

	@TempDir
	private Path directory;

	private HttpServer server;

	@BeforeEach
	void start() throws IOException {
		this.server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
		this.server.start();
	}

	@AfterEach
	void stop() {
		this.server.stop(0);
	}

	@ParameterizedTest
	@ValueSource(strings = { "s3://me:hidden@bucket/app", "s3://me:hidden/x@bucket", "s3://bucket?key=hidden",
			"s3:hidden", "s3://bucket/../hidden", "s3://bucket/a hidden" })
	void refusesUrlWithoutRepeatingIt(String url) {
		assertThatIllegalArgumentException().isThrownBy(() -> ArchiveStore.open(url, settings()))
			.withMessageContaining("URL of the archive")
			.withMessageNotContaining("hidden")
			.withNoCause();
	}

	@ParameterizedTest
	@CsvSource({ "endpoint, http://me:hidden@127.0.0.1", "region, a hidden", "access-key, a hidden",
			"secret-key, ${hidden}", "secret, hidden" })
	void refusesSettingWithoutRepeatingIt(String name, String value) {
		Map<String, String> settings = new HashMap<>(settings());
		settings.put(name, value);
		assertThatIllegalArgumentException().isThrownBy(() -> ArchiveStore.open("s3://bucket", settings))
			.withMessageNotContaining("hidden")
			.withNoCause();
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "<html><body>Welcome</body></html>",
			"<ListBucketResult><IsTruncated>true</IsTruncated></ListBucketResult>" })
	void otherAnswerIsNoEmptyStore(String page) throws IOException {
		answer(200, page, 0);
		try (ArchiveStore store = ArchiveStore.open("s3://bucket", settings())) {
			assertThatIOException().isThrownBy(() -> S3StoreTests.list(store, ""))
				.withMessageContaining("Can't list s3://bucket");
		}
	}

	@Test
	void hidesAKeyThatTheServerRepeats() throws IOException {
		answer(403, "<Error><Code>AccessDenied</Code><Message>Unknown: " + S3Server.ACCESS_KEY + "</Message></Error>",
				0);
		try (ArchiveStore store = ArchiveStore.open("s3://bucket", settings())) {
			assertThatIOException().isThrownBy(() -> store.delete("a"))
				.withMessageContaining("Unknown: ******")
				.withNoCause();
		}
	}

	@Test
	void noticesADownloadThatEndsEarly() throws IOException {
		answer(200, "half", 4);
		try (S3Store store = new S3Store(S3Location.of("s3://bucket"), client(endpoint()), true, List.of(),
				Duration.ofMillis(100))) {
			assertThatIOException().isThrownBy(() -> store.get("a", this.directory.resolve("a")))
				.withMessageContaining("Can't read a");
		}
	}

	@ParameterizedTest
	@CsvSource({ "true, 9", "false, 2" })
	void finishesADownloadThatIsCut(boolean knowsRanges, int cuts) throws IOException {
		byte[] content = new byte[20 << 20];
		new Random(1).nextBytes(content);
		AtomicInteger requests = new AtomicInteger();
		this.server.createContext("/", (exchange) -> {
			String range = exchange.getRequestHeaders().getFirst("Range");
			int from = (knowsRanges && range != null) ? Integer.parseInt(range.replaceAll("\\D", "")) : 0;
			if (from > 0) {
				exchange.getResponseHeaders()
					.add("Content-Range", "bytes " + from + "-" + (content.length - 1) + "/" + content.length);
			}
			exchange.sendResponseHeaders((from > 0) ? 206 : 200, content.length - from);
			exchange.getResponseBody()
				.write(content, from, (requests.incrementAndGet() <= cuts) ? 2 << 20 : content.length - from);
			exchange.getResponseBody().flush();
			exchange.close();
		});
		try (S3Client client = client(endpoint()); ArchiveStore own = ArchiveStore.open("s3://bucket", settings())) {
			for (ArchiveStore store : List.of(own, S3StoreProvider.open("s3://bucket", client))) {
				requests.set(0);
				store.get("a", this.directory.resolve("a"));
				assertThat(Arrays.mismatch(Files.readAllBytes(this.directory.resolve("a")), content)).isNegative();
				assertThat(requests).hasValue(cuts + 1);
			}
		}
	}

	@Test
	void noticesAServerThatStoresTheFraming() throws IOException {
		AtomicInteger stored = new AtomicInteger();
		this.server.createContext("/", (exchange) -> {
			stored.addAndGet(exchange.getRequestBody().readAllBytes().length);
			if (exchange.getRequestMethod().equals("HEAD")) {
				exchange.getResponseHeaders().add("Content-Length", String.valueOf(stored.getAndSet(0)));
			}
			exchange.sendResponseHeaders(200, -1);
			exchange.close();
		});
		Path file = Files.writeString(this.directory.resolve("a"), "abc");
		try (S3Client client = client(endpoint()); ArchiveStore own = ArchiveStore.open("s3://bucket", settings())) {
			own.put("a", file);
			assertThatIOException().isThrownBy(() -> S3StoreProvider.open("s3://bucket", client).put("a", file))
				.withMessageContaining("chunked encoding");
		}
	}

	@Test
	void givesUpOnASilentServer() {
		this.server.createContext("/", (exchange) -> {
		});
		try (S3Store store = new S3Store(S3Location.of("s3://bucket"), client(endpoint()), true, List.of(),
				Duration.ofMillis(500))) {
			assertThatIOException().isThrownBy(() -> S3StoreTests.list(store, "")).withMessageContaining("500 millis");
		}
	}

	private void answer(int status, String body, int missing) {
		this.server.createContext("/", (exchange) -> {
			exchange.sendResponseHeaders(status, body.length() + missing);
			exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
			exchange.getResponseBody().flush();
			exchange.close();
		});
	}

	private String endpoint() {
		return "http://127.0.0.1:" + this.server.getAddress().getPort();
	}

	private Map<String, String> settings() {
		return Map.of("endpoint", endpoint(), "access-key", S3Server.ACCESS_KEY, "secret-key", S3Server.SECRET_KEY);
	}

	/**
	 * Return a client as an application would build it.
	 */
	static S3Client client(String endpoint) {
		return builder(endpoint).build();
	}

	static S3ClientBuilder builder(String endpoint) {
		return S3Client.builder()
			.endpointOverride(URI.create(endpoint))
			.forcePathStyle(true)
			.region(Region.US_EAST_1)
			.credentialsProvider(StaticCredentialsProvider
				.create(AwsBasicCredentials.create(S3Server.ACCESS_KEY, S3Server.SECRET_KEY)));
	}

}
