package io.github.dqlite4j.tool.cli.internal;

import java.util.Map;
import java.util.Objects;

import io.github.dqlite4j.client.internal.SettingNames;
import io.github.dqlite4j.node.archive.ArchiveStore;
import io.github.dqlite4j.tool.cli.CommandFailure;
import io.github.dqlite4j.tool.cli.ExitStatus;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The options for reaching an archive in S3. Keys have no option, because other users can
 * read a command line.
 */
public final class StoreOptions {

	private static final String KEYS = "The keys are read from DQLITE_S3_ACCESS_KEY and DQLITE_S3_SECRET_KEY.";

	@Option(names = "--s3-endpoint", paramLabel = "URL",
			description = "Server of an archive in S3, unless it is AWS. Default: DQLITE_S3_ENDPOINT. " + KEYS)
	private @Nullable String endpoint;

	@Option(names = "--s3-region", paramLabel = "NAME",
			description = "Region of the bucket. Default: DQLITE_S3_REGION.")
	private @Nullable String region;

	@Option(names = "--s3-default-credentials",
			description = "Let the AWS SDK find credentials, such as the role of this machine, in place of keys.")
	private boolean defaultCredentials;

	/**
	 * Open a store, without trying to reach it.
	 * @throws CommandFailure if the URL or an option can't be used
	 */
	public ArchiveStore open(String url) {
		try {
			return ArchiveStore.open(url.strip(),
					Map.of("endpoint", value(this.endpoint, "ENDPOINT"), "region", value(this.region, "REGION"),
							"access-key", value(null, "ACCESS_KEY"), "secret-key", value(null, "SECRET_KEY"),
							"default-credentials", String.valueOf(this.defaultCredentials)));
		}
		catch (IllegalArgumentException ex) {
			throw new CommandFailure(ExitStatus.USAGE,
					ex.getMessage() + (url.startsWith("s3:") ? ". See --s3-endpoint and --s3-region. " + KEYS : ""),
					ex);
		}
	}

	private static String value(@Nullable String option, String variable) {
		return (option != null) ? option
				: Objects.requireNonNullElse(SettingNames.variable("DQLITE_S3_" + variable), "");
	}

}
