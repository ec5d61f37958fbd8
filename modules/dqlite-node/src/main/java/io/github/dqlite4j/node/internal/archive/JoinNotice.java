package io.github.dqlite4j.node.internal.archive;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.node.archive.ArchiveStore;
import io.github.dqlite4j.node.internal.spool.Spool;

/**
 * Leaves a notice in the archive if the cluster has several members, and one of them
 * lacks the setting {@code join}. With a new disk, that node would know nothing of the
 * others, and would restore a second cluster beside them.
 */
public final class JoinNotice implements Chore.Step {

	private static final String NAME = "needs-join";

	private final ArchiveSettings settings;

	private final String history;

	private final Path scratch;

	private final BooleanSupplier lacksJoin;

	private Deadline pause = Deadline.within(Duration.ZERO);

	private final LongSupplier losses;

	/** How often the history had vanished when the notice was written, or -1. */
	private long writtenAfter = -1;

	JoinNotice(ArchiveSettings settings, String history, Spool spool, BooleanSupplier lacksJoin, LongSupplier losses) {
		this.losses = losses;
		this.settings = settings;
		this.history = history;
		this.scratch = spool.file(NAME);
		this.lacksJoin = lacksJoin;
	}

	/**
	 * Return whether a history has the notice.
	 */
	public static boolean isIn(ArchiveStore store, String history) throws IOException {
		List<String> names = new ArrayList<>();
		store.list(history, "", (name, size) -> names.add(name));
		return names.contains(NAME);
	}

	@Override
	public boolean run() throws IOException {
		long lost = this.losses.getAsLong();
		if (this.writtenAfter == lost || !this.lacksJoin.getAsBoolean() || !this.pause.isOver()) {
			return false;
		}
		this.pause = this.settings.afterIntervals(1);
		Files.writeString(this.scratch,
				"This cluster has several members. Only a node with the setting join restores it.\n");
		this.settings.store().put(this.history + "/" + NAME, this.scratch);
		this.writtenAfter = lost;
		return true;
	}

}
