package io.github.dqlite4j.s3.internal;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.github.dqlite4j.node.archive.ArchiveStore;
import io.github.dqlite4j.node.archive.ArchiveStoreProvider;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/**
 * Opens stores in S3. The SDK only searches for credentials if a setting says so, because
 * its search ends at the metadata address of a cloud. Messages never repeat a value,
 * since a key may have been put in the wrong place.
 */
public final class S3StoreProvider implements ArchiveStoreProvider {

	private static final List<String> SETTINGS = List.of("endpoint", "region", "access-key", "secret-key",
			"default-credentials");

	@Override
	public String scheme() {
		return "s3";
	}

	@Override
	public ArchiveStore open(URI url, Map<String, String> settings) {
		S3Location location = S3Location.of(url.toString());
		if (!SETTINGS.containsAll(settings.keySet())) {
			throw new IllegalArgumentException("The settings of S3 are " + SETTINGS + ", not " + settings.keySet());
		}
		String endpoint = value(settings, "endpoint");
		String region = value(settings, "region");
		if (endpoint.isEmpty() && region.isEmpty()) {
			throw new IllegalArgumentException(
					"The archive " + location + " needs the endpoint of its server, or a region of AWS");
		}
		if (!region.matches("[\\w-]*")) {
			throw new IllegalArgumentException("The region of S3 must be a name such as eu-central-1");
		}
		// with the SDK's defaults, some servers store the framing of a request as content
		S3ClientBuilder builder = S3Client.builder()
			.requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
			.responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
			.serviceConfiguration((s3) -> s3.chunkedEncodingEnabled(false))
			.defaultsMode(DefaultsMode.STANDARD)
			.region(region.isEmpty() ? Region.US_EAST_1 : Region.of(region))
			.credentialsProvider(credentials(location, settings))
			.httpClientBuilder(UrlConnectionHttpClient.builder());
		if (!endpoint.isEmpty()) {
			builder.endpointOverride(endpoint(endpoint)).forcePathStyle(true);
		}
		List<String> keys = Stream.of(value(settings, "secret-key"), value(settings, "access-key"))
			.filter((key) -> !key.isEmpty())
			.toList();
		return new S3Store(location, builder.build(), true, keys, S3Store.TIMEOUT);
	}

	/**
	 * Open a store with a client of the application.
	 * @param url the URL of the store
	 * @param client the client, which the store never closes
	 * @return the store
	 * @throws IllegalArgumentException if the URL can't be used
	 */
	public static ArchiveStore open(String url, S3Client client) {
		return new S3Store(S3Location.of(url), client, false, List.of(), S3Store.TIMEOUT);
	}

	private static AwsCredentialsProvider credentials(S3Location location, Map<String, String> settings) {
		String access = value(settings, "access-key");
		String secret = value(settings, "secret-key");
		if (Boolean.parseBoolean(value(settings, "default-credentials"))) {
			if (!(access + secret).isEmpty()) {
				throw new IllegalArgumentException(
						"The archive " + location + " has both keys and default-credentials: remove one of them");
			}
			return DefaultCredentialsProvider.builder().build();
		}
		if (access.isEmpty() || secret.isEmpty()) {
			throw new IllegalArgumentException("The archive " + location + " needs an access key and a secret key");
		}
		if (!access.matches("\\p{Graph}+") || access.startsWith("${") || secret.startsWith("${")) {
			throw new IllegalArgumentException("A key of the archive " + location
					+ " has a space or an invisible character, or names a variable that is not set");
		}
		return StaticCredentialsProvider.create(AwsBasicCredentials.create(access, secret));
	}

	private static URI endpoint(String text) {
		String rule = "The endpoint of S3 must be https://HOST or http://HOST:PORT, without keys or parameters";
		try {
			URI endpoint = new URI(text);
			if (!text.matches("https?://[^@?#]+") || endpoint.getHost() == null) {
				throw new IllegalArgumentException(rule);
			}
			return endpoint;
		}
		catch (URISyntaxException ex) {
			throw new IllegalArgumentException(rule);
		}
	}

	private static String value(Map<String, String> settings, String name) {
		return settings.getOrDefault(name, "").strip();
	}

}
