package io.github.dqlite4j.benchmarks.stack;

import java.io.PrintStream;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/**
 * Saves and reads persons over HTTP. The benchmark creates the table.
 */
@SpringBootApplication
public class StackApplication {

	/**
	 * Start the application. Prints {@code ready}, or why it does not start.
	 * @param args the properties
	 */
	public static void main(String[] args) {
		PrintStream out = System.out;
		try {
			SpringApplication.run(StackApplication.class, args);
			out.println("ready");
		}
		catch (RuntimeException ex) {
			// Spring has logged it, but the benchmarks discard the log
			ex.printStackTrace(System.err);
			System.exit(1);
		}
	}

}
