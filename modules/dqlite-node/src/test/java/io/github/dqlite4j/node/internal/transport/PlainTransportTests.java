package io.github.dqlite4j.node.internal.transport;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the warning about an open port. Nothing listens here: without TLS, the engine
 * opens the port and not the transport.
 */
class PlainTransportTests {

	@ParameterizedTest
	@ValueSource(strings = { "0.0.0.0", "::", "10.0.0.1", "192.0.2.1", "169.254.0.1", "2001:db8::1", "fe80::1" })
	void warnsBeyondLoopback(String host) throws Exception {
		TcpAddress bind = new TcpAddress(InetAddress.getByName(host), 9001);
		assertThat(warnings(bind)).singleElement().asString().contains(bind.toString(), "without TLS", "--ssl-cert");
	}

	@ParameterizedTest
	@ValueSource(strings = { "127.0.0.1", "127.8.9.10", "::1", "::ffff:127.0.0.1" })
	void isSilentOnLoopback(String host) throws Exception {
		assertThat(warnings(new TcpAddress(InetAddress.getByName(host), 9001))).isEmpty();
	}

	private static List<String> warnings(TcpAddress bind) throws Exception {
		List<String> warnings = new ArrayList<>();
		Thread test = Thread.currentThread();
		AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {

			@Override
			protected void append(ILoggingEvent event) {
				if (Thread.currentThread() == test && event.getLevel() == Level.WARN) {
					warnings.add(event.getFormattedMessage());
				}
			}

		};
		appender.start();
		Logger logger = (Logger) LoggerFactory.getLogger("io.github.dqlite4j.node.transport.PlainTransport");
		logger.addAppender(appender);
		try (Transport transport = new PlainTransport()) {
			transport.open(bind);
		}
		finally {
			logger.detachAppender(appender);
		}
		return warnings;
	}

}
