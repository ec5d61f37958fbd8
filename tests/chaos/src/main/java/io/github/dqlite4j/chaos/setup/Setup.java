package io.github.dqlite4j.chaos.setup;

import java.time.Duration;
import java.util.List;
import java.util.Objects;

import io.github.dqlite4j.client.tls.ClientTls;
import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.testing.WritePath;
import org.jspecify.annotations.Nullable;

/**
 * How the nodes and clients of a run are configured.
 *
 * @param secret the secret of the cluster, or {@code null} for plain text
 * @param archive whether the nodes write an archive
 * @param megabytes the memory limit of each node, or 0 for none
 * @param smallPools whether each pool has fewer connections than threads
 * @param pauseMillis the longest pause of a client between two operations
 * @param patience the factor for the deadlines of the checks and for
 * {@code network-latency}, on a busy machine
 * @param writePath how the nodes write their logs
 * @param dataMegabytes the size of a further database, of which the nodes can cache a
 * tenth, or 0 for none
 * @param rowLocks whether most applications lock rows, as by default, and pause inside
 * their transactions
 */
public record Setup(@Nullable ClusterSecret secret, boolean archive, int megabytes, boolean smallPools, int pauseMillis,
		int patience, WritePath writePath, int dataMegabytes, boolean rowLocks) {

	/**
	 * What the README recommends for production.
	 */
	public static final Setup RECOMMENDED = new Setup(ClusterSecret.generate(), true, 512, true, 20, 1);

	/**
	 * Create a setup whose nodes write as usual.
	 */
	public Setup(@Nullable ClusterSecret secret, boolean archive, int megabytes, boolean smallPools, int pauseMillis,
			int patience) {
		this(secret, archive, megabytes, smallPools, pauseMillis, patience, WritePath.USUAL, 0, true);
	}

	/**
	 * Return this setup with nodes that write in another way.
	 */
	public Setup with(WritePath path) {
		return new Setup(this.secret, this.archive, this.megabytes, this.smallPools, this.pauseMillis, this.patience,
				path, this.dataMegabytes, this.rowLocks);
	}

	/**
	 * Return this setup with or without row locks.
	 */
	public Setup withRowLocks(boolean locksRows) {
		return new Setup(this.secret, this.archive, this.megabytes, this.smallPools, this.pauseMillis, this.patience,
				this.writePath, this.dataMegabytes, locksRows);
	}

	/**
	 * Return this setup for a machine that has other work too.
	 */
	public Setup onBusyMachine() {
		return new Setup(this.secret, this.archive, this.megabytes, this.smallPools, 200, 3, this.writePath,
				this.dataMegabytes, this.rowLocks);
	}

	/**
	 * Return the JDBC URL of a database, to which options can be added with {@code &}.
	 * @param nodes the addresses of the nodes
	 * @param database its name
	 */
	public String url(List<String> nodes, String database) {
		return "jdbc:dqlite://" + String.join(",", nodes) + "/" + database + (this.rowLocks ? "?" : "?rowLocks=false");
	}

	/**
	 * Return the password for JDBC, which is empty without a secret.
	 */
	public String password() {
		return (this.secret != null) ? this.secret.text() : "";
	}

	/**
	 * Return the TLS of clients that don't use JDBC, or {@code null} for plain text.
	 */
	public @Nullable ClientTls tls() {
		return (this.secret != null) ? new ClientTls(Objects.requireNonNull(this.secret.forClient(null))) : null;
	}

	/**
	 * Return how long a check waits.
	 * @param usual how long it waits on a machine that is not busy
	 */
	public Duration deadline(Duration usual) {
		return usual.multipliedBy(this.patience);
	}

	@Override
	public String toString() {
		return "--secret %s --archive %s --memory %s --small-pools %s --pause-millis %s --patience %s".formatted(
				this.secret != null, this.archive, this.megabytes, this.smallPools, this.pauseMillis, this.patience)
				+ " --write-path " + this.writePath + " --data " + this.dataMegabytes + " --row-locks " + this.rowLocks;
	}

}
