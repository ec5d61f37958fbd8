package io.github.dqlite4j.natives;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/**
 * An Ant task that prints a warning when Maven exits. The engine is among the first
 * modules, so its own output is hundreds of lines away by then, and {@code mvn -q} hides
 * it. Maven offers no step after the last module, except to an installed extension.
 */
public final class ClosingWarning {

	private String text = "";

	/**
	 * Set the warning.
	 * @param text one or more lines
	 */
	public void setText(String text) {
		this.text = text;
	}

	/**
	 * Register the warning.
	 */
	public void execute() {
		// Ant replaces System.err, and closes the loader of this class before the hook
		// runs.
		PrintStream terminal = new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8);
		String warning = this.text.strip().replaceAll("(?m)^", "[WARNING] ");
		Runtime.getRuntime().addShutdownHook(new Thread(() -> terminal.println(warning)));
	}

}
