package io.github.dqlite4j.client.internal;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicIntegerArray;

import io.github.dqlite4j.protocol.Parameters;
import org.jspecify.annotations.Nullable;

/**
 * The statements that a cluster has recently run to their end for this process. If nodes
 * are lost during one of them, it is probably not the cause.
 * <p>
 * Every statement passes here, so values are only remembered as a few cheap hashes for
 * each text. A mistake moves a refusal by one lost node.
 */
public final class AnsweredStatements {

	private static final int MAX_TEXTS = 2000;

	private static final int HASHES_PER_TEXT = 61;

	private static final int MAX_HASHED_LENGTH = 256;

	private static final Map<String, AnsweredStatements> byCluster = new ConcurrentHashMap<>();

	private final Map<String, AtomicIntegerArray> hashesByText = new ConcurrentHashMap<>();

	private AnsweredStatements() {
	}

	/**
	 * Return those of a cluster. They outlast its connections, which a pool replaces
	 * after a failover.
	 * @param cluster the addresses in the URL
	 */
	public static AnsweredStatements of(String cluster) {
		return byCluster.computeIfAbsent(cluster, (name) -> new AnsweredStatements());
	}

	/**
	 * Record an answer.
	 * @param textKey identifies the text without its literals
	 * @param values the parameters of each execution
	 */
	public void add(String textKey, String sql, List<Parameters> values) {
		AtomicIntegerArray hashes = this.hashesByText.get(textKey);
		if (hashes == null) {
			if (this.hashesByText.size() >= MAX_TEXTS) {
				this.hashesByText.clear();
			}
			hashes = this.hashesByText.computeIfAbsent(textKey, (key) -> new AtomicIntegerArray(HASHES_PER_TEXT));
		}
		int hash = hash(sql, values);
		hashes.lazySet(Math.floorMod(hash, HASHES_PER_TEXT), hash);
	}

	/**
	 * Return whether a text was answered with any values.
	 */
	public boolean contains(String textKey) {
		return this.hashesByText.containsKey(textKey);
	}

	/**
	 * Return whether a text was answered with these literals and parameters.
	 */
	public boolean contains(String textKey, String sql, List<Parameters> values) {
		AtomicIntegerArray hashes = this.hashesByText.get(textKey);
		int hash = hash(sql, values);
		return hashes != null && hashes.get(Math.floorMod(hash, HASHES_PER_TEXT)) == hash;
	}

	private static int hash(String sql, List<Parameters> values) {
		int hash = sql.hashCode();
		for (Parameters parameters : values) {
			for (int i = 0; i < parameters.count(); i++) {
				hash = 31 * hash + hash(parameters.value(i));
			}
		}
		return hash;
	}

	private static int hash(@Nullable Object value) {
		if (value instanceof byte[] bytes) {
			return (bytes.length > MAX_HASHED_LENGTH) ? bytes.length : Arrays.hashCode(bytes);
		}
		return (value instanceof String text && text.length() > MAX_HASHED_LENGTH) ? text.length()
				: Objects.hashCode(value);
	}

}
