package io.github.dqlite4j.s3.internal;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where an archive is in S3.
 *
 * @param bucket the bucket
 * @param folder the folder with a slash before each of its parts; empty for the whole
 * bucket
 */
record S3Location(String bucket, String folder) {

	private static final Pattern URL = Pattern.compile("(?i:s3)://(\\w[\\w.-]*)((?:/\\w[\\w.=-]*)*)/?");

	static S3Location of(String url) {
		Matcher parts = URL.matcher(url);
		if (!parts.matches()) {
			throw new IllegalArgumentException(
					"The URL of the archive must be s3://BUCKET or s3://BUCKET/FOLDER, with names of"
							+ " ASCII letters, digits, dots, dashes and underscores. The endpoint and the keys have settings of their own");
		}
		return new S3Location(parts.group(1), parts.group(2));
	}

	String key(String name) {
		return (this.folder + "/" + name).substring(1);
	}

	@Override
	public String toString() {
		return "s3://" + this.bucket + this.folder;
	}

}
