package io.github.dqlite4j.node.internal.libraries;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out whether a user other than this one and root could replace a file. It is
 * enough to be allowed to write to any directory above it: whoever can write to
 * {@code /data} can rename {@code /data/private} and create another. The sticky bit,
 * which {@code /tmp} has, prevents that.
 */
public final class OtherUsers {

	private static final Logger logger = LoggerFactory.getLogger(OtherUsers.class);

	private static final int GROUP_OR_OTHERS_WRITE = 0022;

	private static final int STICKY = 01000;

	private static final Set<Path> reported = ConcurrentHashMap.newKeySet();

	private OtherUsers() {
	}

	/**
	 * Warn once if another user could replace a library or its directory.
	 */
	public static void warnIfWritable(Path library) {
		Path writable = findWritable(library);
		if (writable != null && reported.add(writable)) {
			logger.warn("Another user could replace the libraries of the dqlite node at {}, because others can write to"
					+ " {}. If this machine or container has other users, let this user or root own it, and run"
					+ " 'chmod go-w' on it, or 'chmod +t' on a shared directory.", library, writable);
		}
	}

	/**
	 * Return the path or the nearest directory above it that others can write to.
	 * @return {@code null} if there is none, or if the path can't be examined
	 */
	static @Nullable Path findWritable(Path path) {
		try {
			// in a user namespace, root's files have another number than 0
			List<Integer> trusted = List.of(0, owner(Path.of("/")), owner(Path.of("/proc/self")));
			for (Path each = path.toRealPath(); each != null; each = each.getParent()) {
				int mode = (Integer) Files.getAttribute(each, "unix:mode");
				boolean sticky = (mode & STICKY) != 0 && Files.isDirectory(each);
				if (!trusted.contains(owner(each)) || (mode & GROUP_OR_OTHERS_WRITE) != 0 && !sticky) {
					return each;
				}
			}
		}
		catch (IOException | UnsupportedOperationException ex) {
			logger.debug("The permissions of {} can't be read", path, ex);
		}
		return null;
	}

	private static int owner(Path path) throws IOException {
		return (Integer) Files.getAttribute(path, "unix:uid");
	}

}
