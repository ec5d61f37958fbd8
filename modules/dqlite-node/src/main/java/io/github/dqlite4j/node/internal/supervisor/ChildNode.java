package io.github.dqlite4j.node.internal.supervisor;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import io.github.dqlite4j.client.internal.BackgroundTask;
import io.github.dqlite4j.client.tls.RenewableSslContext;
import io.github.dqlite4j.client.tls.TlsException;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.archive.ArchiveStatus;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.internal.libraries.LibraryDirectory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The work of a supervised node's process. It receives messages on its standard input and
 * ends when the input ends, at the latest when the application has ended for any reason.
 * <p>
 * SIGTERM and SIGINT do not stop the process immediately. A terminal or service manager
 * sends them to all processes of an application at the same time, but the node must run
 * until the last request is answered.
 */
public final class ChildNode {

	private static final Logger logger = LoggerFactory.getLogger(ChildNode.class);

	private static final int START_FAILED = 1;

	private static final int REPORT_MILLIS = 250;

	/**
	 * System property with the directory of the copied libraries. This process removes it
	 * if the application can't.
	 */
	static final String COPIES_PROPERTY = "dqlite.supervisor.copies";

	private final CountDownLatch stopRequested = new CountDownLatch(1);

	private final CountDownLatch stopped = new CountDownLatch(1);

	private final BufferedReader in;

	private final PrintStream out;

	private volatile @Nullable DqliteNode node;

	private ChildNode(InputStream in, PrintStream out) {
		this.in = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
		this.out = out;
	}

	/**
	 * Run a node until the application stops it or ends, and then end the process.
	 * @throws IOException if standard input can't be read
	 * @throws InterruptedException if the main thread is interrupted
	 */
	public static void runAndExit() throws IOException, InterruptedException {
		System.exit(new ChildNode(System.in, System.out).run());
	}

	private int run() throws IOException, InterruptedException {
		Message start = read();
		if (start == null) {
			removeCopies();
			return 0;
		}
		Runtime.getRuntime().addShutdownHook(new Thread(this::awaitStopped, "dqlite-node-exit"));
		ChildSettings settings = ChildSettings.of(start, this::send);
		new BackgroundTask("dqlite-node-input").thread(() -> readMessages(settings)).start();
		try (DqliteNode node = settings.builder().start()) {
			this.node = node;
			reportArchive(node);
			send(Message.of(Message.Kind.READY, Long.toUnsignedString(node.id()), node.address(),
					node.dataDirectory().toString(), node.engineVersion()));
			Runnable report = new BackgroundTask("dqlite-node-report").scheduled(() -> report(node));
			while (!this.stopRequested.await(REPORT_MILLIS, TimeUnit.MILLISECONDS)) {
				report.run();
			}
			return 0;
		}
		catch (NodeStartException ex) {
			StringWriter trace = new StringWriter();
			ex.printStackTrace(new PrintWriter(trace));
			send(Message.of(Message.Kind.FAILED, ex.reason().name(), ex.problem(), ex.remedy(), trace.toString()));
			return START_FAILED;
		}
		finally {
			this.stopped.countDown();
		}
	}

	private void report(DqliteNode node) {
		reportArchive(node);
		send(Message.of(Message.Kind.PROBLEM, Objects.requireNonNullElse(node.problem(), ""),
				Objects.requireNonNullElse(node.diskWarning(), "")));
		send(new Message(Message.Kind.DEAD_THREADS, BackgroundTask.deaths()));
	}

	private void reportArchive(DqliteNode node) {
		ArchiveStatus status = node.archiveStatus();
		if (status != null) {
			send(Message.of(Message.Kind.ARCHIVE, status.lag().toString(), Long.toString(status.spoolBytes()),
					Long.toString(status.gaps()), Objects.toString(status.problem(), "")));
		}
	}

	private void awaitStopped() {
		try {
			this.stopped.await();
		}
		catch (InterruptedException ex) {
			// unexpected: let the process end
			Thread.currentThread().interrupt();
		}
	}

	/**
	 * Handle the messages of the application until it stops the node or ends. If the node
	 * has not started by then, the process ends immediately, because there is nothing to
	 * hand over.
	 */
	private void readMessages(ChildSettings settings) {
		RenewableSslContext tls = settings.tls();
		try {
			Message message = read();
			while (message != null && (message.kind() != Message.Kind.STOP || this.node != null)) {
				DqliteNode running = this.node;
				if (message.kind() == Message.Kind.DATABASE && running != null) {
					running.holdBackWritersOf(message.field(0));
				}
				else if (message.kind() == Message.Kind.CERTIFICATES && tls != null) {
					renew(tls, message.field(0));
				}
				else if (message.kind() == Message.Kind.STORE_ANSWER
						&& settings.archive().store() instanceof ParentStore store) {
					store.take(message);
				}
				else if (message.kind() == Message.Kind.STOP) {
					// a stopping node still needs the answers of the store
					this.stopRequested.countDown();
				}
				message = read();
			}
			if (message == null) {
				removeCopies();
			}
		}
		catch (IOException ex) {
			logger.warn("The connection to the application is lost: stopping its dqlite node", ex);
		}
		settings.archive().close();
		if (this.node == null) {
			Runtime.getRuntime().halt(0);
		}
		this.stopRequested.countDown();
	}

	private static void renew(RenewableSslContext tls, String text) {
		try {
			tls.renew(KeyMaterialText.decode(text));
		}
		catch (TlsException ex) {
			logger.warn("The node keeps its previous certificates: {}", ex.getMessage());
		}
	}

	private static void removeCopies() {
		String copies = System.getProperty(COPIES_PROPERTY);
		if (copies != null) {
			new LibraryDirectory(Path.of(copies)).close();
		}
	}

	private @Nullable Message read() throws IOException {
		String line = this.in.readLine();
		return (line != null) ? Message.parse(line) : null;
	}

	private void send(Message message) {
		this.out.println(message.line());
		this.out.flush();
	}

}
