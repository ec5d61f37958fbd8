package io.github.dqlite4j.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.github.dqlite4j.client.net.NodeAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for a node that chooses its port itself.
 */
class AutomaticPortTests {

	@TempDir
	private Path directory;

	/**
	 * The launcher logs the memory budget after the port is reserved, and before the
	 * engine binds it.
	 */
	@Test
	void nodeMovesIfItsPortIsTakenDuringTheStart() throws Exception {
		DqliteNode.Builder builder = DqliteNode.builder(this.directory).setting(NodeKey.MEMORY, "64MB");
		NodeAddress first;
		try (DqliteNode node = builder.start()) {
			first = NodeAddress.parse(node.address());
			Ledger.create(node.address());
			Ledger.pay(node.address(), 3);
		}
		Logger launcher = (Logger) LoggerFactory.getLogger(NodeLauncher.class);
		try (ServerSocket other = new ServerSocket()) {
			AppenderBase<ILoggingEvent> taker = new AppenderBase<>() {
				@Override
				protected void append(ILoggingEvent event) {
					listen(other, first);
				}
			};
			taker.start();
			launcher.addAppender(taker);
			launcher.setLevel(Level.INFO);
			try (DqliteNode node = builder.start()) {
				assertThat(NodeAddress.parse(node.address())).isNotEqualTo(first);
				assertThat(Ledger.payments(node.address())).isEqualTo(3);
			}
			finally {
				launcher.setLevel(null);
				launcher.detachAppender(taker);
			}
		}
	}

	private static void listen(ServerSocket socket, NodeAddress address) {
		try {
			if (!socket.isBound()) {
				socket.bind(new InetSocketAddress(address.host(), address.port()));
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
