package io.github.dqlite4j.tool.cli;

/**
 * The exit codes of all commands.
 */
public final class ExitStatus {

	/**
	 * Success.
	 */
	public static final int OK = 0;

	/**
	 * Failed. The message says why.
	 */
	public static final int FAILED = 1;

	/**
	 * Invalid arguments. Nothing was done.
	 */
	public static final int USAGE = 2;

	/**
	 * No leader, or the node can't be reached. Nothing was done.
	 */
	public static final int UNREACHABLE = 3;

	/**
	 * In doubt. It may or may not have been done.
	 */
	public static final int UNKNOWN_OUTCOME = 4;

	private ExitStatus() {
	}

}
