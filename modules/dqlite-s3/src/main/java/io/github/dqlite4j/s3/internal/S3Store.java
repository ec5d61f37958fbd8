package io.github.dqlite4j.s3.internal;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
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
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;

import io.github.dqlite4j.node.archive.ArchiveStore;
import io.github.dqlite4j.node.archive.internal.NameChecksum;
import io.github.dqlite4j.s3.internal.UnfinishedUploads.Part;
import io.github.dqlite4j.s3.internal.UnfinishedUploads.Upload;
import org.jspecify.annotations.Nullable;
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
import software.amazon.awssdk.utils.StringUtils;

/**
 * A store in a bucket of S3.
 */
final class S3Store implements ArchiveStore {

	/** The time for a request, with the SDK's retries and without its content. */
	static final Duration TIMEOUT = Duration.ofSeconds(30);

	static final int PART_SIZE = 8 * 1024 * 1024;

	private static final Logger logger = LoggerFactory.getLogger(S3Store.class);

	private static final Duration LOG_INTERVAL = Duration.ofSeconds(30);

	private static final int NOT_FOUND = 404;

	private static final int MOST_PARTS = 10_000;

	private static final long SLOWEST_BYTES_PER_SECOND = 32 * 1024;

	/** A transfer waits for so many timeouts, which is five minutes. */
	private static final int PATIENCE_TIMEOUTS = 10;

	/** Aborting an upload must not hold up a stop. */
	private static final Duration ABORT_TIMEOUT = Duration.ofSeconds(5);

	private final S3Location location;

	private final String bucket;

	private final S3Client client;

	private final boolean ownsClient;

	private final List<String> secrets;

	private final Duration timeout;

	private final Patience patience;

	private final UnfinishedUploads unfinished = new UnfinishedUploads();

	private volatile boolean sizeChecked;

	S3Store(S3Location location, S3Client client, boolean ownsClient, List<String> secrets, Duration timeout) {
		this(location, client, ownsClient, secrets, timeout, new Patience(timeout.multipliedBy(PATIENCE_TIMEOUTS)));
	}

	S3Store(S3Location location, S3Client client, boolean ownsClient, List<String> secrets, Duration timeout,
			Patience patience) {
		this.location = location;
		this.bucket = location.bucket();
		this.client = client;
		this.ownsClient = ownsClient;
		this.secrets = secrets;
		this.timeout = timeout;
		this.patience = patience;
	}

	/**
	 * A small object is not waited for: a node repeats it anyway, and shows the failure
	 * meanwhile.
	 */
	@Override
	public void put(String name, Path file) throws IOException {
		String key = this.location.key(name);
		long size = Files.size(file);
		try {
			if (size > PART_SIZE) {
				putInParts(name, file, size);
			}
			else {
				byte[] content = Files.readAllBytes(file);
				NameChecksum checksum = new NameChecksum(name);
				checksum.content().update(content);
				checksum.verify(file);
				this.client.putObject((request) -> request.bucket(this.bucket)
					.key(key)
					.contentMD5(Md5Utils.md5AsBase64(content))
					.overrideConfiguration(limit(size)), body(content));
			}
			if (!this.sizeChecked || size > PART_SIZE) {
				checkSize(name, size);
			}
			this.patience.noteAnswer();
			this.unfinished.abortAbandoned(this::abort);
		}
		catch (SdkException | UncheckedIOException | IllegalStateException ex) {
			throw failure("write " + name + " to", ex);
		}
	}

	private void putInParts(String name, Path file, long size) throws IOException {
		String key = this.location.key(name);
		Upload upload = this.unfinished.take(key);
		if (upload == null) {
			this.unfinished.abortAbandoned(this::abort);
			upload = new Upload(key,
					patiently("write " + name + " to",
							() -> this.client.createMultipartUpload(
									(request) -> request.bucket(this.bucket).key(key).overrideConfiguration(limit(0))))
						.uploadId());
		}
		long partSize = Math.max(PART_SIZE, size / MOST_PARTS + 1);
		boolean joining = false;
		try {
			List<CompletedPart> parts = sendParts(upload, name, file, size, partSize);
			joining = true;
			join(upload, name, parts, partSize);
		}
		catch (IOException | RuntimeException ex) {
			// Ceph reports a lost upload as its own fault when it is to join the parts
			if (ex instanceof S3Exception refusal && (hasLostParts(refusal) || joining && Patience.mayPass(refusal))) {
				this.unfinished.abandon(upload);
			}
			else {
				this.unfinished.keep(upload);
			}
			throw ex;
		}
	}

	private static boolean hasLostParts(S3Exception refusal) {
		return refusal.statusCode() == NOT_FOUND
				|| refusal.awsErrorDetails() != null && "InvalidPart".equals(refusal.awsErrorDetails().errorCode());
	}

	/**
	 * Send the parts that the server lacks. The others are read too, since the file may
	 * have another content than at the last call.
	 */
	private List<CompletedPart> sendParts(Upload upload, String name, Path file, long size, long partSize)
			throws IOException {
		List<CompletedPart> parts = new ArrayList<>();
		NameChecksum checksum = new NameChecksum(name);
		try (DataInputStream in = new DataInputStream(Files.newInputStream(file))) {
			long logged = System.nanoTime();
			for (long left = size; left > 0; left -= partSize) {
				if (System.nanoTime() - logged > LOG_INTERVAL.toNanos()) {
					logged = System.nanoTime();
					logger.info("Uploading to {}: {} of {} MB", this, (size - left) >> 20, size >> 20);
				}
				byte[] content = new byte[Math.toIntExact(Math.min(left, partSize))];
				in.readFully(content);
				checksum.content().update(content);
				int number = parts.size() + 1;
				parts.add(CompletedPart.builder()
					.partNumber(number)
					.eTag(send(upload, name, number, content).tag())
					.build());
			}
		}
		checksum.verify(file);
		return parts;
	}

	private void join(Upload upload, String name, List<CompletedPart> parts, long partSize) throws IOException {
		patiently("write " + name + " to",
				() -> this.client.completeMultipartUpload((request) -> request.bucket(this.bucket)
					.key(upload.key())
					.uploadId(upload.id())
					.multipartUpload((all) -> all.parts(parts))
					.overrideConfiguration(limit(partSize))));
	}

	private Part send(Upload upload, String name, int number, byte[] content) throws IOException {
		String md5 = Md5Utils.md5AsBase64(content);
		Part part = upload.parts().remove(number);
		if (part == null || !part.md5().equals(md5)) {
			part = new Part(md5,
					patiently("write " + name + " to",
							() -> this.client.uploadPart((request) -> request.bucket(this.bucket)
								.key(upload.key())
								.uploadId(upload.id())
								.partNumber(number)
								.contentMD5(md5)
								.overrideConfiguration(limit(content.length)), body(content)))
						.eTag());
		}
		upload.parts().put(number, part);
		return part;
	}

	/**
	 * Return whether the matter is settled: the parts are gone, or the server refuses.
	 */
	private boolean abort(Upload upload) {
		try {
			this.client.abortMultipartUpload((request) -> request.bucket(this.bucket)
				.key(upload.key())
				.uploadId(upload.id())
				.overrideConfiguration(limit(0).toBuilder().apiCallTimeout(ABORT_TIMEOUT).build()));
			return true;
		}
		catch (SdkException | UncheckedIOException | IllegalStateException ex) {
			logger.debug("{}", failure("discard an upload to", ex).getMessage());
			return !Patience.mayPass(ex);
		}
	}

	private <T> T patiently(String action, Patience.Request<T> request) throws IOException {
		return patiently(action, request, () -> 0);
	}

	private <T> T patiently(String action, Patience.Request<T> request, LongSupplier position) throws IOException {
		return this.patience.run(request, position,
				(ex) -> logger.warn("{}. Waiting for the server.", failure(action, ex).getMessage()));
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
			patiently("read " + name + " from", () -> downloadRest(name, out), () -> file.toFile().length());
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
	 * @return the size of the object
	 */
	private long downloadRest(String name, FileChannel file) throws IOException {
		long from = Math.max(0, file.position() - 1);
		try (ResponseInputStream<GetObjectResponse> in = this.client.getObject((request) -> request.bucket(this.bucket)
			.key(this.location.key(name))
			.range((from > 0) ? "bytes=" + from + "-" : null)
			.overrideConfiguration(limit(0)))) {
			this.patience.noteAnswer();
			// a server may ignore the range
			OutputStream out = Channels
				.newOutputStream(file.truncate((in.response().contentRange() != null) ? from : 0));
			long began = System.nanoTime();
			long received = 0;
			byte[] buffer = new byte[64 * 1024];
			for (int count = receive(in, buffer); count >= 0; count = receive(in, buffer)) {
				out.write(buffer, 0, count);
				received += count;
				if (System.nanoTime() - began > timeFor(received).toNanos()) {
					in.abort();
					throw RetryableException
						.create("only " + received + " bytes came in " + timeFor(received).toSeconds() + " s");
				}
			}
			Long size = in.response().contentLength();
			if (size != null && size != received) {
				throw RetryableException.create("the connection ended after " + received + " of " + size + " bytes");
			}
			return file.position();
		}
	}

	/**
	 * A failure of the line is waited for, unlike one of the local disk.
	 */
	private static int receive(InputStream in, byte[] buffer) {
		try {
			return in.read(buffer);
		}
		catch (IOException ex) {
			throw RetryableException.create(String.valueOf(ex.getMessage()), ex);
		}
	}

	@Override
	public void list(String folder, String after, ObjLongConsumer<String> each) throws IOException {
		String prefix = this.location.key(folder.isEmpty() ? "" : folder + "/");
		try {
			String token = null;
			do {
				ListObjectsV2Response page = listPage(prefix, after, token);
				// the SDK takes any page of a web server for an empty list
				if (page.isTruncated() == null
						|| page.isTruncated() && StringUtils.isEmpty(page.nextContinuationToken())) {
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
				token = page.isTruncated() ? page.nextContinuationToken() : null;
			}
			while (token != null);
		}
		catch (IOException | SdkException | UncheckedIOException | IllegalStateException ex) {
			throw failure("list", ex);
		}
	}

	private ListObjectsV2Response listPage(String prefix, String after, @Nullable String token) throws IOException {
		return patiently("list",
				() -> this.client.listObjectsV2((request) -> request.bucket(this.bucket)
					.prefix(prefix)
					.delimiter("/")
					.startAfter(after.isEmpty() ? null : prefix + after)
					.continuationToken(token)
					.overrideConfiguration(limit(0))));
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
		this.patience.end();
		this.unfinished.abandonAll();
		this.unfinished.abortAbandoned(this::abort);
		if (this.ownsClient) {
			this.client.close();
		}
	}

	@Override
	public String toString() {
		return this.location.toString();
	}

}
