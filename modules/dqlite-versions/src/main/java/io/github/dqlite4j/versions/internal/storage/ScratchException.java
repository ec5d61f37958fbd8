package io.github.dqlite4j.versions.internal.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;

import io.github.dqlite4j.client.internal.CheckedFile;
import io.github.dqlite4j.jdbc.internal.SqlState;
import org.jspecify.annotations.Nullable;

/**
 * A failure of the file of a {@link Scratch}. Maps can't throw a checked exception.
 */
public final class ScratchException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	ScratchException(Path directory, IOException cause) {
		super("Nothing was changed: the changed rows do not fit the heap, and their temporary file in " + directory
				+ " has failed: " + (isDamage(cause) ? cause.getMessage() : cause + ". Make room there")
				+ ", or set java.io.tmpdir to another directory", cause);
	}

	private static boolean isDamage(@Nullable Throwable cause) {
		return cause instanceof CheckedFile.DamagedException;
	}

	/**
	 * Return the failure as JDBC reports it.
	 */
	public SQLException toSqlException() {
		return new SQLException(getMessage(), isDamage(getCause()) ? SqlState.DATA_CORRUPTED : SqlState.DISK_FULL,
				getCause());
	}

}
