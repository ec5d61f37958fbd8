package io.github.dqlite4j.s3.internal;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

import com.sun.net.httpserver.HttpServer;
import io.github.dqlite4j.node.archive.ArchiveStore;
import io.github.dqlite4j.testing.JavaProcess;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests {@code default-credentials} with the variables that EKS sets. The process has no
 * other source of credentials, and a simulated server is its STS, its S3 and its proxy.
 */
class WebIdentityTests {

	private static final String CREDENTIALS = """
			<AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
			<AccessKeyId>of-the-role</AccessKeyId><SecretAccessKey>b</SecretAccessKey><SessionToken>c</SessionToken>
			<Expiration>2100-01-01T00:00:00Z</Expiration>
			</Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>""";

	@Test
	void signsWithTheKeyOfTheRole(@TempDir Path directory) throws IOException {
		List<String> signatures = new CopyOnWriteArrayList<>();
		HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
		server.createContext("/", (exchange) -> {
			exchange.getRequestBody().readAllBytes();
			exchange.sendResponseHeaders(200, CREDENTIALS.length());
			exchange.getResponseBody().write(CREDENTIALS.getBytes(StandardCharsets.UTF_8));
			exchange.close();
		});
		server.createContext("/bucket", (exchange) -> {
			signatures.add(exchange.getRequestHeaders().getFirst("Authorization"));
			exchange.sendResponseHeaders(204, -1);
			exchange.close();
		});
		server.start();
		int port = server.getAddress().getPort();
		String endpoint = "http://127.0.0.1:" + port;
		List<String> environment = List.of("env", "-i", "HOME=" + directory, "AWS_EC2_METADATA_DISABLED=true",
				"AWS_ENDPOINT_URL_STS=" + endpoint, "AWS_REGION=us-east-1",
				"AWS_ROLE_ARN=arn:aws:iam::000000000000:role/test",
				"AWS_WEB_IDENTITY_TOKEN_FILE=" + Files.writeString(directory.resolve("token"), "token"));
		try (JavaProcess process = JavaProcess.start(directory.resolve("log"), environment,
				List.of("-Duser.home=" + directory, "-Dhttps.proxyHost=127.0.0.1", "-Dhttps.proxyPort=" + port, "-cp",
						System.getProperty("java.class.path"), WebIdentityTests.class.getName(), endpoint))) {
			String output = process.awaitEnd();
			assertThat(signatures).as(output).singleElement().asString().contains("Credential=of-the-role/");
		}
		finally {
			server.stop(0);
		}
	}

	public static void main(String[] args) throws IOException {
		try (ArchiveStore store = ArchiveStore.open("s3://bucket",
				Map.of("endpoint", args[0], "default-credentials", "true"))) {
			store.delete("a");
		}
	}

}
