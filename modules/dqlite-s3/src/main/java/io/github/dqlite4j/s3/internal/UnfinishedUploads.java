package io.github.dqlite4j.s3.internal;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

/**
 * The uploads in parts that have failed. S3 keeps their parts until they are completed or
 * aborted, so the next call for the same object goes on with them. A node sends the
 * objects of a folder one after the other, so an upload is abandoned when another begins
 * there. Thread-safe.
 */
final class UnfinishedUploads {

	/** Any more are left to the rules of the bucket. */
	private static final int MOST_ABANDONED = 16;

	private final Map<String, Upload> byFolder = new ConcurrentHashMap<>();

	private final Queue<Upload> abandoned = new ArrayBlockingQueue<>(MOST_ABANDONED);

	/**
	 * Remove and return the upload of a key, if there is one.
	 */
	@Nullable Upload take(String key) {
		Upload upload = this.byFolder.remove(folderOf(key));
		if (upload != null && !upload.key().equals(key)) {
			abandon(upload);
			return null;
		}
		return upload;
	}

	void keep(Upload upload) {
		abandon(this.byFolder.put(folderOf(upload.key()), upload));
	}

	void abandon(@Nullable Upload upload) {
		if (upload != null) {
			this.abandoned.offer(upload);
		}
	}

	void abandonAll() {
		new ArrayList<>(this.byFolder.keySet()).forEach((folder) -> abandon(this.byFolder.remove(folder)));
	}

	/**
	 * Abort the abandoned uploads, up to the first failure. The next call goes on there.
	 * @param abort returns whether it need not be repeated
	 */
	void abortAbandoned(Predicate<Upload> abort) {
		for (Upload upload = this.abandoned.poll(); upload != null; upload = this.abandoned.poll()) {
			if (!abort.test(upload)) {
				abandon(upload);
				return;
			}
		}
	}

	private static String folderOf(String key) {
		return key.substring(0, key.lastIndexOf('/') + 1);
	}

	/**
	 * An upload in parts, which one thread uses at a time.
	 *
	 * @param key the key of the object
	 * @param id the ID that the server has given it
	 * @param parts the parts that the server has confirmed, by their numbers
	 */
	record Upload(String key, String id, Map<Integer, Part> parts) {

		Upload(String key, String id) {
			this(key, id, new HashMap<>());
		}

	}

	/**
	 * A part that the server has.
	 *
	 * @param md5 the digest of its content, which the tag need not be
	 * @param tag the ETag of the server
	 */
	record Part(String md5, @Nullable String tag) {
	}

}
