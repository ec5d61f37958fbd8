package io.github.dqlite4j.chaos.fault;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.concurrent.Semaphore;

import io.github.dqlite4j.chaos.history.Outcome;
import io.github.dqlite4j.chaos.workload.ExceptionTable;

/**
 * An application that does one {@link Job}. It prints {@code ready} at the gate of the
 * job and goes on after a line of input. Then it prints {@code ended} and the name of the
 * outcome. It exits when its input ends.
 */
final class JobMain {

	static final String READY = "ready";

	static final String ENDED = "ended ";

	private JobMain() {
	}

	/**
	 * Run the application.
	 * @param args the URL of the database, the job, the generation to write and the
	 * password
	 * @throws IOException if the input can't be read
	 */
	public static void main(String[] args) throws IOException {
		run(args, System.out);
	}

	private static void run(String[] args, PrintStream out) throws IOException {
		Semaphore gate = new Semaphore(0);
		Thread worker = new Thread(() -> out.println(ENDED + work(args, out, gate)));
		worker.setDaemon(true);
		worker.start();
		BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
		while (in.readLine() != null) {
			gate.release();
		}
	}

	private static String work(String[] args, PrintStream out, Semaphore gate) {
		Job.Connector connector = () -> DriverManager.getConnection(args[0], "", args[3]);
		try (Connection connection = connector.connect()) {
			Job.valueOf(args[1]).run(connection, connector, Long.parseLong(args[2]), () -> {
				out.println(READY);
				gate.acquireUninterruptibly();
			});
			return Outcome.OK.name();
		}
		catch (SQLException ex) {
			ex.printStackTrace(out);
			Outcome outcome = ExceptionTable.outcome(ex, false);
			return ((outcome != null) ? outcome.name() : "unexpectedly") + " with " + ex.getSQLState();
		}
		catch (RuntimeException ex) {
			ex.printStackTrace(out);
			return "unexpectedly";
		}
	}

}
