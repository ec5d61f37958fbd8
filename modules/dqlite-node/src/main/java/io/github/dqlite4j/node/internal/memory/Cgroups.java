package io.github.dqlite4j.node.internal.memory;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The cgroup of this process and all its visible parents. The limits of each of them
 * apply, but the JVM may read only those of the first.
 *
 * @param directories their directories
 */
public record Cgroups(List<Path> directories) {

	private static final Logger logger = LoggerFactory.getLogger(Cgroups.class);

	private static final BigInteger UNLIMITED = BigInteger.valueOf(Long.MAX_VALUE);

	/**
	 * Find the cgroups. The process's own is listed as {@code 0::/path} in version 2, and
	 * as {@code 4:memory:/path} in version 1.
	 * @param root the directory that contains {@code proc} and {@code sys}
	 * @param controller the controller in version 1, such as {@code memory}
	 */
	public static Cgroups of(Path root, String controller) {
		List<Path> directories = new ArrayList<>();
		for (String line : lines(root.resolve("proc/self/cgroup"))) {
			if (line.matches("\\d+:((\\w+,)*" + controller + "(,\\w+)*)?:/\\p{Print}*")) {
				String[] fields = line.split(":", 3);
				Path top = root.resolve("sys/fs/cgroup").resolve(fields[1]).normalize();
				Path group = find(top, Path.of(fields[2]));
				while (group != null && group.startsWith(top)) {
					directories.add(group);
					group = group.getParent();
				}
			}
		}
		return new Cgroups(directories);
	}

	/**
	 * A container without a cgroup namespace is told its path on the host, such as
	 * {@code /docker/a/app}, although {@code /docker/a} is mounted at the top. So skip
	 * the first names until one exists.
	 */
	private static Path find(Path top, Path path) {
		for (int first = 0; first < path.getNameCount(); first++) {
			if (Files.isDirectory(top.resolve(path.getName(first)))) {
				return top.resolve(path.subpath(first, path.getNameCount())).normalize();
			}
		}
		return top;
	}

	/**
	 * Return the lowest number in a file that each cgroup may have.
	 * @param file the name of the file
	 * @param label what precedes the number in its line
	 * @return the number, or {@link Long#MAX_VALUE} if there is none
	 */
	public long lowest(String file, String label) {
		return this.directories.stream()
			.flatMap((directory) -> lines(directory.resolve(file)).stream())
			.filter((line) -> line.startsWith(label))
			.map((line) -> line.substring(label.length()).strip())
			.filter((word) -> word.matches("\\d+"))
			.map(BigInteger::new)
			.reduce(UNLIMITED, BigInteger::min)
			.longValue();
	}

	private static List<String> lines(Path file) {
		try {
			return Files.readAllLines(file);
		}
		catch (IOException ex) {
			logger.trace("{} sets no limit", file, ex);
			return List.of();
		}
	}

}
