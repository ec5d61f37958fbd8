package io.github.dqlite4j.tool.cli;

import java.io.Console;

/**
 * Detects whether the tool runs in a terminal.
 */
public final class Interaction {

	private Interaction() {
	}

	/**
	 * Check whether input and output are a terminal. There can be a console without a
	 * terminal.
	 * @return whether they are a terminal
	 */
	public static boolean isTerminal() {
		Console console = System.console();
		return console != null && console.isTerminal();
	}

}
