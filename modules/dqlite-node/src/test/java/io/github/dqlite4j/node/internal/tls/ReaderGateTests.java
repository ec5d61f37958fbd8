package io.github.dqlite4j.node.internal.tls;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;

import io.github.dqlite4j.client.internal.ReaderId;
import io.github.dqlite4j.client.tls.TlsException;
import io.github.dqlite4j.protocol.FrameReader;
import io.github.dqlite4j.protocol.FrameWriter;
import io.github.dqlite4j.protocol.Response;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests that {@link ReaderGate} admits nobody in doubt.
 */
@Timeout(60)
class ReaderGateTests {

	@Test
	void refusesATokenIfTheEngineDoesNotKnowReaders() throws Exception {
		ReaderId reader = ReaderId.random("ann");
		NativeSocket.Pair engine = NativeSocket.pair();
		try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
				Socket client = new Socket(server.getInetAddress(), server.getLocalPort());
				Socket accepted = server.accept()) {
			FrameWriter answer = new FrameWriter(1024);
			answer.appendFailure(new Response.Failure(1005, "unrecognized request type"));
			answer.flushTo(new NativeSocket(engine.other()).output());
			client.getOutputStream().write(new byte[Long.BYTES]);
			client.shutdownOutput();
			TlsChannel channel = new TlsChannel(accepted, accepted, accepted.getInputStream(), reader);
			assertThatThrownBy(() -> new ReaderGate(() -> List.of(reader)).admit(reader, channel, engine.own()))
				.isInstanceOf(TlsException.class);
			assertThat(Response.decode(new FrameReader(1024).read(client.getInputStream()))).asString()
				.contains("can't keep a reader from writing");
		}
		finally {
			engine.discard();
		}
	}

}
