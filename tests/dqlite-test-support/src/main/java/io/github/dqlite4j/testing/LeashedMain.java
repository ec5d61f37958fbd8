package io.github.dqlite4j.testing;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;

/**
 * Runs another main class, and ends the process when its standard input ends, at the
 * latest when the test has ended.
 */
public final class LeashedMain {

	private LeashedMain() {
	}

	/**
	 * Run the other main class.
	 * @param args the name of the class, followed by its arguments
	 * @throws ReflectiveOperationException if the class does not exist or fails
	 */
	public static void main(String[] args) throws ReflectiveOperationException {
		Thread leash = new Thread(LeashedMain::awaitEndOfInput, "leash");
		leash.setDaemon(true);
		leash.start();
		Class.forName(args[0])
			.getMethod("main", String[].class)
			.invoke(null, (Object) Arrays.copyOfRange(args, 1, args.length));
	}

	private static void awaitEndOfInput() {
		try {
			System.in.transferTo(OutputStream.nullOutputStream());
		}
		catch (IOException ex) {
			// the test has ended
		}
		Runtime.getRuntime().halt(0);
	}

}
