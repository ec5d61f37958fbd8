package io.github.dqlite4j.spring.internal.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * The directory with the backups. Files are named after the database and the time of the
 * backup, such as {@code app-20261121T030000Z.db}. Other files are left alone.
 */
public final class BackupDirectory {

	private static final DateTimeFormatter STAMP = DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'")
		.withZone(ZoneOffset.UTC);

	private static final Pattern NAME = Pattern.compile("(.+)-(\\d{8}T\\d{6}Z)\\.db");

	/**
	 * How far the clock of another instance may be ahead. A backup from further in the
	 * future would put off all others, so it does not count.
	 */
	private static final Duration SKEW = Duration.ofMinutes(5);

	private final Path path;

	/**
	 * The stamps of the newest backups, by database, so that each is read only once.
	 */
	private final Map<String, String> verified = new HashMap<>();

	/**
	 * Refer to a directory, which need not exist yet.
	 */
	public BackupDirectory(Path path) {
		this.path = path.toAbsolutePath().normalize();
	}

	/**
	 * Return where the directory is.
	 */
	public Path path() {
		return this.path;
	}

	/**
	 * Return the file for a new backup.
	 */
	Path file(String database, Instant time) {
		return this.path.resolve(database + "-" + STAMP.format(time) + ".db");
	}

	void create() throws IOException {
		Files.createDirectories(this.path);
	}

	/**
	 * Return the time of the newest whole backup.
	 * @param cluster the identity of the cluster, or {@code null} if it has none
	 * @return the time, or {@code null} if there is no backup
	 * @throws IOException if the directory can't be read
	 */
	@Nullable Instant newest(String database, @Nullable String cluster, Instant now) throws IOException {
		for (StoredBackup backup : own(database, cluster, now)) {
			String stamp = backup.stamp();
			if (stamp.equals(this.verified.get(database)) || backup.isWhole()) {
				this.verified.put(database, stamp);
				return backup.time();
			}
		}
		return null;
	}

	/**
	 * Delete old backups. Only whole backups of the cluster count and are deleted.
	 * @param cluster the identity of the cluster; without one, nothing is deleted
	 * @param keep how many to keep; 0 keeps all
	 * @return the backups that were deleted
	 * @throws IOException if one can't be deleted
	 */
	List<Path> prune(String database, @Nullable String cluster, int keep, Instant now) throws IOException {
		List<StoredBackup> own = own(database, cluster, now);
		List<Path> deleted = new ArrayList<>();
		if (cluster != null && keep > 0 && own.size() > keep) {
			for (StoredBackup backup : own.stream().filter(StoredBackup::isWhole).skip(keep).toList()) {
				backup.delete();
				deleted.add(backup.file());
			}
		}
		return deleted;
	}

	private List<StoredBackup> own(String database, @Nullable String cluster, Instant now) throws IOException {
		return backups(database).stream()
			.filter((backup) -> Objects.equals(backup.cluster(), cluster) && !backup.time().isAfter(now.plus(SKEW)))
			.toList();
	}

	/**
	 * Return the backups of a database, of whichever cluster, the newest first.
	 */
	public List<StoredBackup> backups(String database) throws IOException {
		return backups(database::equals);
	}

	/**
	 * Return the backup to restore for each database: the newest whole one, or the newest
	 * if none is known to be whole.
	 */
	public SortedMap<String, Path> toRestore() throws IOException {
		SortedMap<String, Path> files = new TreeMap<>();
		Set<String> whole = new HashSet<>();
		for (StoredBackup backup : backups((database) -> true)) {
			files.putIfAbsent(backup.database(), backup.file());
			if (!whole.contains(backup.database()) && backup.isWhole()) {
				whole.add(backup.database());
				files.put(backup.database(), backup.file());
			}
		}
		return files;
	}

	private List<StoredBackup> backups(Predicate<String> databases) throws IOException {
		List<StoredBackup> backups = new ArrayList<>();
		if (!Files.isDirectory(this.path)) {
			return backups;
		}
		try (Stream<Path> files = Files.list(this.path)) {
			for (Path file : files.toList()) {
				Matcher matcher = NAME.matcher(file.getFileName().toString());
				Instant time = (matcher.matches() && databases.test(matcher.group(1))) ? time(matcher.group(2)) : null;
				if (time != null && Files.isRegularFile(file)) {
					backups.add(StoredBackup.read(file, matcher.group(1), time));
				}
			}
		}
		backups.sort(Comparator.comparing(StoredBackup::time).reversed());
		return backups;
	}

	private static @Nullable Instant time(String text) {
		try {
			return STAMP.parse(text, Instant::from);
		}
		catch (DateTimeParseException ex) {
			return null;
		}
	}

}
