package io.github.dqlite4j.chaos.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.chaos.check.Anomaly;
import io.github.dqlite4j.chaos.check.ViolationException;
import io.github.dqlite4j.chaos.setup.Setup;
import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.archive.ArchiveStore;
import io.github.dqlite4j.node.internal.archive.Archive;
import io.github.dqlite4j.node.internal.archive.Moment;
import io.github.dqlite4j.node.internal.archive.Replayed;
import io.github.dqlite4j.node.internal.directory.IdentityFile;
import io.github.dqlite4j.node.internal.directory.NodeIdentity;
import io.github.dqlite4j.node.internal.raft.Seed;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The archive that the members of a cluster write during the faults.
 *
 * @param directory the directory of the round
 * @param setup the configuration of the cluster
 */
record ClusterArchive(Path directory, Setup setup) {

	private static final Logger logger = LoggerFactory.getLogger(ClusterArchive.class);

	private static final Duration PATIENCE = Duration.ofSeconds(90);

	String url() {
		try {
			return "file:" + Files.createDirectories(this.directory.resolve("archive"));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Check that the archive is sound, and start a node from its end.
	 * @param beforeLastCommit a time after all commits but the last
	 */
	DqliteNode restore(Instant beforeLastCommit) throws IOException {
		Archive archive = new Archive(ArchiveStore.open(url(), Map.of()));
		if (!Awaiting.holdsWithin(this.setup.deadline(PATIENCE),
				() -> archive.histories()
					.stream()
					.flatMap((history) -> history.spans().stream())
					.anyMatch((span) -> span.to().isAfter(beforeLastCommit)))) {
			throw new ViolationException(Anomaly.HANG, "the archive lacks the last commit: " + archive.histories());
		}
		logger.info("The archive has {}", archive.histories());
		Replayed replayed = archive.replay(null, Moment.LATEST, Files.createTempDirectory(this.directory, "replayed"),
				Archive.Progress.NONE);
		List<String> faults = archive.verify(replayed.history(), Archive.Progress.NONE);
		if (!faults.isEmpty()) {
			throw new ViolationException(Anomaly.DIVERGED, "the archive is not sound: " + faults);
		}
		Path data = Files.createTempDirectory(this.directory, "restored");
		String address = FreePort.address();
		Seed.write(data, NodeIdentity.FOUNDER, address, replayed.databases());
		new IdentityFile(data).write(new NodeIdentity(NodeIdentity.FOUNDER, address, false, NodeIdentity.State.MEMBER));
		ClusterSecret secret = this.setup.secret();
		return DqliteNode.builder(data)
			.tls((secret != null) ? secret.forNode(null) : null)
			.address(address)
			.diskReserve(0)
			.start();
	}

}
