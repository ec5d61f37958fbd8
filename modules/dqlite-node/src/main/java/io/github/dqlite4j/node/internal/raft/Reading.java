package io.github.dqlite4j.node.internal.raft;

import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

import io.github.dqlite4j.node.internal.raft.PageFile.Tolerance;

/**
 * The purpose for which a directory is read.
 */
enum Reading {

	/**
	 * For a start. Beyond 64 MB, the pages are left to the engine, which checks each one
	 * that it reads. With more data, the log seldom reaches back to the older snapshot.
	 * So a start could do nothing about a damaged page that the running node can't.
	 */
	QUICK,

	/** The same with each page, however large the data is. */
	FULL,

	/**
	 * For a recovery, which saves what it can. Bytes that the disk can't read count as
	 * damaged, because the operator has given up waiting for them. A snapshot counts with
	 * any damage in the file of pages.
	 */
	RECOVERY;

	private static final long QUICKLY_READ = 64L << 20;

	/**
	 * Return up to which size of the data its pages are read.
	 */
	long mostBytes() {
		return (this == QUICK) ? QUICKLY_READ : Long.MAX_VALUE;
	}

	/**
	 * Return the damage with which snapshots are tried, the least first.
	 */
	List<Tolerance> tolerances() {
		return (this == RECOVERY) ? List.of(Tolerance.values()) : List.of(Tolerance.NONE, Tolerance.DATA_PAGES);
	}

	/**
	 * Describe why the content of a file can't be read.
	 * @return a sentence
	 * @throws IOException as {@link #requireDamage} does
	 */
	String describe(Path file, IOException failure) throws IOException {
		if (failure instanceof NoSuchFileException) {
			return "The file " + file.getFileName() + " is missing.";
		}
		requireDamage(file, failure);
		return "The file " + file.getFileName() + " is damaged: " + failure.getMessage() + ".";
	}

	/**
	 * Throw a failure that says nothing about the content, such as a missing permission,
	 * an interrupt, or an error of the disk that may pass.
	 */
	void requireDamage(Path file, IOException failure) throws IOException {
		if (failure instanceof FileSystemException || failure instanceof ClosedChannelException) {
			throw failure;
		}
		if (this != RECOVERY && !(failure instanceof FormatException)) {
			throw new IOException("The file " + file + " can't be read: " + failure.getMessage() + ".", failure);
		}
	}

}
