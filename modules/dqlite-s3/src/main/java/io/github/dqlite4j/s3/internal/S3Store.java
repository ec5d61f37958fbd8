package io.github.dqlite4j.s3.internal;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ObjLongConsumer;

import io.github.dqlite4j.node.archive.ArchiveStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.SdkServiceClientConfiguration;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ServiceClientConfiguration;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.utils.Md5Utils;

/**
 * A store in a bucket of S3.
 */
final class S3Store implements ArchiveStore {

	/** The time for a request, with the SDK's retries and without its content. */
	static final Duration TIMEOUT = Duration.ofSeconds(30);

	static final int PART_SIZE = 8 * 1024 * 1024;

	private static final Logger logger = LoggerFactory.getLogger(S3Store.class);

	private static final Duration LOG_INTERVAL = Duration.ofSeconds(30);

	private static final int MOST_PARTS = 10_000;

	private static final long SLOWEST_BYTES_PER_SECOND = 32 * 1024;

	private static final int DOWNLOAD_ATTEMPTS = 5;

	/** An attempt that gets so many bytes further does not count as failed. */
	private static final long HEADWAY = 1024 * 1024;

	private final S3Location location;

	private final String bucket;

	private final S3Client client;

	private final boolean ownsClient;

	private final List<String> secrets;

	private final Duration timeout;

	private volatile boolean sizeChecked;

	S3Store(S3Location location, S3Client client, boolean ownsClient, List<String> secrets, Duration timeout) {
		this.location = location;
		this.bucket = location.bucket();
		this.client = client;
		this.ownsClient = ownsClient;
		this.secrets = secrets;
		this.timeout = timeout;
	}

	@Override
	public void put(String name, Path file) throws IOException {
		String key = this.location.key(name);
		long size = Files.size(file);
		try {
			if (size > PART_SIZE) {
				putInParts(key, file, size);
			}
			else {
				byte[] content = Files.readAllBytes(file);
				this.client.putObject((request) -> request.bucket(this.bucket)
					.key(key)
					.contentMD5(Md5Utils.md5AsBase64(content))
					.overrideConfiguration(limit(size)), body(content));
			}
			if (!this.sizeChecked || size > PART_SIZE) {
				checkSize(name, size);
			}
		}
		catch (SdkException | UncheckedIOException | IllegalStateException ex) {
			throw failure("write " + name + " to", ex);
		}
	}

	private void putInParts(String key, Path file, long size) throws IOException {
		long partSize = Math.max(PART_SIZE, size / MOST_PARTS + 1);
		String upload = this.client
			.createMultipartUpload((request) -> request.bucket(this.bucket).key(key).overrideConfiguration(limit(0)))
			.uploadId();
		try (DataInputStream in = new DataInputStream(Files.newInputStream(file))) {
			List<CompletedPart> parts = new ArrayList<>();
			long logged = System.nanoTime();
			for (long left = size; left > 0; left -= partSize) {
				if (System.nanoTime() - logged > LOG_INTERVAL.toNanos()) {
					logged = System.nanoTime();
					logger.info("Uploading to {}: {} of {} MB", this, (size - left) >> 20, size >> 20);
				}
				byte[] content = new byte[Math.toIntExact(Math.min(left, partSize))];
				in.readFully(content);
				int number = parts.size() + 1;
				String tag = this.client
					.uploadPart((request) -> request.bucket(this.bucket)
						.key(key)
						.uploadId(upload)
						.partNumber(number)
						.contentMD5(Md5Utils.md5AsBase64(content))
						.overrideConfiguration(limit(content.length)), body(content))
					.eTag();
				parts.add(CompletedPart.builder().partNumber(number).eTag(tag).build());
			}
			this.client.completeMultipartUpload((request) -> request.bucket(this.bucket)
				.key(key)
				.uploadId(upload)
				.multipartUpload((all) -> all.parts(parts))
				.overrideConfiguration(limit(partSize)));
		}
		catch (IOException | RuntimeException ex) {
			try {
				this.client.abortMultipartUpload((request) -> request.bucket(this.bucket)
					.key(key)
					.uploadId(upload)
					.overrideConfiguration(limit(0)));
			}
			catch (SdkException second) {
				ex.addSuppressed(failure("discard an upload to", second));
			}
			throw ex;
		}
	}

	/**
	 * Some servers store the framing of the SDK's default encoding, and report success.
	 */
	private void checkSize(String name, long size) throws IOException {
		Long stored = this.client.headObject(
				(request) -> request.bucket(this.bucket).key(this.location.key(name)).overrideConfiguration(limit(0)))
			.contentLength();
		this.sizeChecked = stored != null && stored == size;
		if (!this.sizeChecked) {
			delete(name);
			throw new IOException(
					"The server of " + this + " has stored " + stored + " bytes for the " + size + " of " + name
							+ (this.ownsClient ? ". Check the server and its proxies"
									: ". Give the archive its own endpoint and keys, or"
											+ " turn off chunked encoding in the S3Client"));
		}
	}

	private static RequestBody body(byte[] content) {
		return RequestBody.fromContentProvider(() -> new ByteArrayInputStream(content), content.length,
				"application/octet-stream");
	}

	@Override
	public void get(String name, Path file) throws IOException {
		try (FileChannel out = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE,
				StandardOpenOption.TRUNCATE_EXISTING)) {
			long furthest = 0;
			int failures = 0;
			while (true) {
				try {
					downloadRest(name, out);
					return;
				}
				catch (IOException ex) {
					// the SDK repeats a request, but not the reading of its answer
					failures += (out.position() - furthest < HEADWAY) ? 1 : 0;
					furthest = Math.max(furthest, out.position());
					if (failures == DOWNLOAD_ATTEMPTS) {
						throw ex;
					}
				}
			}
		}
		catch (NoSuchKeyException ex) {
			throw new NoSuchFileException(this + "/" + name);
		}
		catch (IOException | SdkException | UncheckedIOException | IllegalStateException ex) {
			throw failure("read " + name + " from", ex);
		}
	}

	/**
	 * Objects never change, so a download can go on where it was cut. It asks for the
	 * last byte again, because a server refuses an empty range.
	 */
	private void downloadRest(String name, FileChannel file) throws IOException {
		long from = Math.max(0, file.position() - 1);
		try (ResponseInputStream<GetObjectResponse> in = this.client.getObject((request) -> request.bucket(this.bucket)
			.key(this.location.key(name))
			.range((from > 0) ? "bytes=" + from + "-" : null)
			.overrideConfiguration(limit(0)))) {
			// a server may ignore the range
			OutputStream out = Channels
				.newOutputStream(file.truncate((in.response().contentRange() != null) ? from : 0));
			long began = System.nanoTime();
			long received = 0;
			byte[] buffer = new byte[64 * 1024];
			for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
				out.write(buffer, 0, count);
				received += count;
				if (System.nanoTime() - began > timeFor(received).toNanos()) {
					in.abort();
					throw new IOException(
							"only " + received + " bytes came in " + timeFor(received).toSeconds() + " s");
				}
			}
			Long size = in.response().contentLength();
			if (size != null && size != received) {
				throw new IOException("the connection ended after " + received + " of " + size + " bytes");
			}
		}
		catch (RetryableException | UncheckedIOException ex) {
			throw new IOException(ex.getMessage(), ex);
		}
	}

	@Override
	public void list(String folder, String after, ObjLongConsumer<String> each) throws IOException {
		String prefix = this.location.key(folder.isEmpty() ? "" : folder + "/");
		try {
			for (ListObjectsV2Response page : this.client
				.listObjectsV2Paginator((request) -> request.bucket(this.bucket)
					.prefix(prefix)
					.delimiter("/")
					.startAfter(after.isEmpty() ? null : prefix + after)
					.overrideConfiguration(limit(0)))) {
				// the SDK takes any page of a web server for an empty list
				if (page.isTruncated() == null || page.isTruncated() && page.nextContinuationToken() == null) {
					throw new IOException("the answer is no whole list of objects. Check the endpoint");
				}
				page.commonPrefixes()
					.stream()
					.map((inner) -> inner.prefix().substring(prefix.length()))
					.filter((name) -> name.compareTo(after) > 0)
					.forEach((name) -> each.accept(name, 0));
				for (S3Object object : page.contents()) {
					String name = object.key().substring(prefix.length());
					if (name.compareTo(after) > 0 && !name.contains("/")) {
						each.accept(name, object.size());
					}
				}
			}
		}
		catch (IOException | SdkException | UncheckedIOException | IllegalStateException ex) {
			throw failure("list", ex);
		}
	}

	@Override
	public void delete(String name) throws IOException {
		try {
			this.client.deleteObject((request) -> request.bucket(this.bucket)
				.key(this.location.key(name))
				.overrideConfiguration(limit(0)));
		}
		catch (NoSuchKeyException ex) {
			// another node has deleted it
		}
		catch (SdkException | UncheckedIOException | IllegalStateException ex) {
			throw failure("delete " + name + " from", ex);
		}
	}

	private AwsRequestOverrideConfiguration limit(long bytes) {
		return AwsRequestOverrideConfiguration.builder()
			.apiCallTimeout(timeFor(bytes))
			.addPlugin(S3Store::withoutOptionalChecksums)
			.build();
	}

	/**
	 * Many servers fail on the checksums that the SDK adds by default, SeaweedFS only now
	 * and then. All know Content-MD5.
	 */
	private static void withoutOptionalChecksums(SdkServiceClientConfiguration.Builder configuration) {
		((S3ServiceClientConfiguration.Builder) configuration)
			.requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED);
	}

	private Duration timeFor(long bytes) {
		return this.timeout.plusSeconds(bytes / SLOWEST_BYTES_PER_SECOND);
	}

	/**
	 * The failure has no cause, because the answer of a server may repeat a key.
	 */
	private IOException failure(String action, Exception ex) {
		String reason = String.valueOf(ex.getMessage());
		for (String secret : this.secrets) {
			reason = reason.replace(secret, "******");
		}
		String remedy = switch ((ex instanceof S3Exception refusal) ? refusal.statusCode() : 0) {
			case 301, 307 -> ". Check the region and the endpoint";
			case 401, 403 -> ". Check the keys, their rights on the bucket, and the clock of this machine";
			case 404 -> ". Check the endpoint, and create the bucket '" + this.bucket + "' if it is missing";
			default -> "";
		};
		return new IOException("Can't " + action + " " + this + ": " + reason + remedy);
	}

	@Override
	public void close() {
		if (this.ownsClient) {
			this.client.close();
		}
	}

	@Override
	public String toString() {
		return this.location.toString();
	}

}
