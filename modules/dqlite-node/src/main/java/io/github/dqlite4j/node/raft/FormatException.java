package io.github.dqlite4j.node.raft;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * Thrown when a file does not have the expected format.
 */
public final class FormatException extends IOException {

	private static final long serialVersionUID = 1L;

	/**
	 * Create an exception that says what is wrong.
	 */
	public FormatException(String message) {
		super(message);
	}

	/**
	 * Describe why the content of a file can't be read.
	 * @return a sentence
	 * @throws IOException if the failure says nothing about the content, such as a
	 * missing permission or an error of the disk
	 */
	static String describe(Path file, IOException failure) throws IOException {
		if (failure instanceof NoSuchFileException) {
			return "The file " + file.getFileName() + " is missing.";
		}
		if (!(failure instanceof FormatException)) {
			throw failure;
		}
		return "The file " + file.getFileName() + " is damaged: " + failure.getMessage() + ".";
	}

}
