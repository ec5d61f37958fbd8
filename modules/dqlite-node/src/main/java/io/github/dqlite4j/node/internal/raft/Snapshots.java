package io.github.dqlite4j.node.internal.raft;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.github.dqlite4j.node.internal.raft.PageFile.Tolerance;
import io.github.dqlite4j.node.internal.raft.RaftState.Findings;
import io.github.dqlite4j.node.internal.raft.RaftState.Step;
import org.jspecify.annotations.Nullable;

/**
 * Finds the newest sound snapshot in a directory. A snapshot has two files. The engine
 * writes the one with the members first, and also removes it first.
 */
final class Snapshots {

	private static final Pattern NAME = Pattern.compile("(snapshot-(\\d{1,18})-(\\d{1,18})-(\\d{1,18}))(\\.meta)?");

	private static final String META = ".meta";

	private final Path directory;

	private final List<String> names;

	private LogPosition position = LogPosition.NONE;

	private Configuration configuration = Configuration.UNKNOWN;

	private long highestWritten;

	private long highestBegun;

	private @Nullable String chosen;

	Snapshots(Path directory, List<String> names) {
		this.directory = directory;
		this.names = names;
	}

	/**
	 * Return the file of the snapshot that the engine would load, without reading it.
	 */
	@Nullable Path newestFile() {
		return newestWithBothFiles().map(Name::data).map(this.directory::resolve).orElse(null);
	}

	/**
	 * Return the last entry of that snapshot, or 0 if there is none.
	 */
	long newestIndex() {
		return newestWithBothFiles().map((name) -> name.position().index()).orElse(0L);
	}

	private Optional<Name> newestWithBothFiles() {
		return newestFirst().stream()
			.filter((name) -> this.names.contains(name.data()) && this.names.contains(name.data() + META))
			.findFirst();
	}

	/**
	 * The term does not count: the entry of a recovery may have a lower one than those
	 * before it.
	 */
	private List<Name> newestFirst() {
		return this.names.stream()
			.map(NAME::matcher)
			.filter(Matcher::matches)
			.map((name) -> new Name(name.group(1),
					new LogPosition(Long.parseLong(name.group(2)), Long.parseLong(name.group(3))),
					Long.parseLong(name.group(4))))
			.distinct()
			.sorted(Comparator.comparingLong((Name name) -> name.position().index())
				.thenComparing(Name::time)
				.reversed())
			.toList();
	}

	/**
	 * Check all snapshots.
	 * @param tolerance the damage with which a paged one counts as sound
	 */
	void inspect(Findings findings, PageFile pages, Reading reading, Tolerance tolerance) throws IOException {
		for (Name name : newestFirst()) {
			String meta = name.data() + META;
			this.highestBegun = Math.max(this.highestBegun, name.position().index());
			if (!this.names.contains(name.data())) {
				findings.notes().add("The snapshot " + name.data() + " was not finished, or its file is lost.");
				continue;
			}
			this.highestWritten = Math.max(this.highestWritten, name.position().index());
			if (!this.names.contains(meta) && this.position.index() > 0) {
				findings.notes().add("The old snapshot " + name.data() + " lacks the file " + meta + ".");
				continue;
			}
			Path file = this.directory.resolve(meta);
			try {
				rememberMembers(SnapshotReader.configuration(file));
				file = this.directory.resolve(name.data());
				List<String> damage = SnapshotReader.verify(file, pages, reading.mostBytes(), tolerance)
					.describe(name.data());
				if (!damage.isEmpty() && tolerance == Tolerance.NONE) {
					reject(name, String.join(" ", damage), findings);
				}
				else if (this.position.index() == 0) {
					this.position = name.position();
					this.chosen = name.data();
					findings.damagedPages().addAll(damage);
				}
			}
			catch (IOException ex) {
				reject(name, reading.describe(file, ex), findings);
			}
		}
	}

	private void rememberMembers(Configuration members) {
		if (this.configuration.members().isEmpty()) {
			this.configuration = members;
		}
	}

	private void reject(Name name, String problem, Findings findings) {
		findings.flaws().add(problem);
		Stream.of(name.data() + META, name.data())
			.filter(this.names::contains)
			.forEach((file) -> findings.steps().add(Step.setAside(file)));
	}

	/**
	 * Return the name of the newest sound snapshot.
	 */
	@Nullable String chosen() {
		return this.chosen;
	}

	/**
	 * Return the newest file of a snapshot before an entry, without reading it.
	 */
	@Nullable Path before(long index) {
		return newestFirst().stream()
			.filter((name) -> name.position().index() < index && this.names.contains(name.data()))
			.map((name) -> this.directory.resolve(name.data()))
			.findFirst()
			.orElse(null);
	}

	/**
	 * Return the position of the newest sound snapshot.
	 */
	LogPosition position() {
		return this.position;
	}

	/**
	 * Return the newest readable list of members.
	 */
	Configuration configuration() {
		return this.configuration;
	}

	/**
	 * Return the index of the newest snapshot that was once complete.
	 */
	long highestWritten() {
		return this.highestWritten;
	}

	/**
	 * Return the index of the newest snapshot that has left a file.
	 */
	long highestBegun() {
		return this.highestBegun;
	}

	private record Name(String data, LogPosition position, long time) {

	}

}
