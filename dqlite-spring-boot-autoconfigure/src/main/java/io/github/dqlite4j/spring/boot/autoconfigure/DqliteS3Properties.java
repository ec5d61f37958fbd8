package io.github.dqlite4j.spring.boot.autoconfigure;

import org.jspecify.annotations.Nullable;

/**
 * How an archive in S3 is reached. If nothing is set, the application's {@code S3Client}
 * bean is used.
 */
public class DqliteS3Properties {

	/**
	 * URL of the S3 server of the archive, unless it is AWS.
	 */
	private @Nullable String endpoint;

	/**
	 * Region of the bucket. Required without an endpoint.
	 */
	private @Nullable String region;

	/**
	 * Access key for the bucket.
	 */
	private @Nullable String accessKey;

	/**
	 * Secret key for the bucket.
	 */
	private @Nullable String secretKey;

	/**
	 * Whether the AWS SDK finds credentials, such as the role of the machine, in place of
	 * keys.
	 */
	private boolean defaultCredentials;

	public @Nullable String getEndpoint() {
		return this.endpoint;
	}

	public void setEndpoint(@Nullable String endpoint) {
		this.endpoint = endpoint;
	}

	public @Nullable String getRegion() {
		return this.region;
	}

	public void setRegion(@Nullable String region) {
		this.region = region;
	}

	public @Nullable String getAccessKey() {
		return this.accessKey;
	}

	public void setAccessKey(@Nullable String accessKey) {
		this.accessKey = accessKey;
	}

	public @Nullable String getSecretKey() {
		return this.secretKey;
	}

	public void setSecretKey(@Nullable String secretKey) {
		this.secretKey = secretKey;
	}

	public boolean isDefaultCredentials() {
		return this.defaultCredentials;
	}

	public void setDefaultCredentials(boolean defaultCredentials) {
		this.defaultCredentials = defaultCredentials;
	}

}
