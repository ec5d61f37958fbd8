package io.github.dqlite4j.tool.cli;

import java.io.Console;
import java.lang.reflect.InvocationTargetException;

/**
 * Detects whether the tool runs in a terminal.
 */
public final class Interaction {

	private Interaction() {
	}

	/**
	 * Check whether input and output are a terminal. Since Java 22 there can be a console
	 * without a terminal.
	 * @return whether they are a terminal
	 */
	public static boolean isTerminal() {
		Console console = System.console();
		if (console == null) {
			return false;
		}
		try {
			return (boolean) Console.class.getMethod("isTerminal").invoke(console);
		}
		catch (NoSuchMethodException ex) {
			// before Java 22 a console is always a terminal
			return true;
		}
		catch (IllegalAccessException | InvocationTargetException ex) {
			throw new IllegalStateException("Console.isTerminal can't be called", ex);
		}
	}

}
