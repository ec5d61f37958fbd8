package io.github.dqlite4j.testing;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import io.github.dqlite4j.testing.RefusedIo.Call;
import io.github.dqlite4j.testing.RefusedIo.Errno;

/**
 * The ways in which a node writes its log, depending on what the system offers.
 */
public enum WritePath {

	/** With all that this machine offers. */
	USUAL,

	/** Plain writes that bypass the page cache. */
	NO_AIO,

	/** Plain writes through the page cache. */
	NO_DIRECT_IO;

	/**
	 * Return the command prefix that puts a node on this path.
	 * @param directory an existing directory for the files of {@link RefusedIo}
	 * @throws IOException if they can't be made
	 */
	public List<String> wrapper(Path directory) throws IOException {
		return switch (this) {
			case USUAL -> List.of();
			case NO_AIO -> new RefusedIo(directory).answer(Call.IO_SETUP, Errno.ENOSYS).wrapper();
			case NO_DIRECT_IO -> new RefusedIo(directory).answer(Call.DIRECT_IO, Errno.EINVAL).wrapper();
		};
	}

}
