package io.github.dqlite4j.client.internal;

import java.util.stream.Stream;

import io.github.dqlite4j.client.internal.CallingMethod.Activity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link CallingMethod}.
 */
class CallingMethodTests {

	private static final String RUN = "org.springframework.boot.SpringApplication.run";

	@Test
	void namesTheMethodThatSpringHasCalledAndThePlaceOfThePause() {
		CallingMethod method = CallingMethod
			.of(stack("java.net.Socket.read", "org.springframework.web.client.RestClient.exchange",
					"shop.Payments.charge", "shop.Orders.place", "org.springframework.aop.support.AopUtils.invoke",
					"org.springframework.transaction.interceptor.TransactionInterceptor.invoke",
					"shop.Orders$$SpringCGLIB$$0.place", "shop.OrderController.post"));
		assertThat(method.name()).isEqualTo("shop.Orders.place");
		assertThat(method.place().getMethodName()).isEqualTo("charge");
	}

	@Test
	void namesTheMethodThatHasBegunTheOuterTransaction() {
		String interceptor = "org.springframework.transaction.interceptor.TransactionInterceptor.invoke";
		CallingMethod method = CallingMethod
			.of(stack("shop.Audit.log", interceptor, "shop.Orders.place", interceptor, "shop.OrderController.post"));
		assertThat(method.name()).isEqualTo("shop.Orders.place");
		assertThat(method.place().getMethodName()).isEqualTo("log");
	}

	@Test
	void namesTheInnermostMethodWithoutSpring() {
		assertThat(CallingMethod.of(stack("java.lang.Thread.sleep", "shop.Import.fetch", "shop.Import.main")).name())
			.isEqualTo("shop.Import.fetch");
	}

	@Test
	void skipsThePoolAndTheDriver() {
		assertThat(CallingMethod
			.of(stack("io.github.dqlite4j.protocol.FrameReader.fill", "io.github.dqlite4j.jdbc.DqliteStatement.execute",
					"com.zaxxer.hikari.pool.ProxyStatement.execute", "shop.Audit.write"))
			.name()).isEqualTo("shop.Audit.write");
	}

	@Test
	void namesNothingOnAThreadOfAFramework() {
		assertThat(CallingMethod.of(stack("jdk.internal.misc.Unsafe.park", "java.lang.Thread.run"))).isNull();
	}

	@Test
	void skipsTheMethodThatStartsTheApplication() {
		assertThat(CallingMethod.of(stack("org.flywaydb.core.Flyway.migrate", RUN, "shop.Shop.main"))).isNull();
		assertThat(CallingMethod.of(stack("shop.Import.run", RUN, "shop.Shop.main")).name())
			.isEqualTo("shop.Import.run");
	}

	@Test
	void skipsCommonLibraries() {
		assertThat(CallingMethod.of(stack("org.apache.hc.core5.http.Client.read", "shop.Payments.charge")).name())
			.isEqualTo("shop.Payments.charge");
	}

	@ParameterizedTest
	@CsvSource(delimiter = ':',
			textBlock = """
					WAITS: java.lang.Thread.sleep shop.Orders.place
					WAITS: java.lang.Thread.sleepNanos0 shop.Import.run RUN shop.Shop.main
					WAITS: java.lang.Object.wait org.apache.kafka.Producer.send shop.Orders.place
					WAITS: sun.nio.ch.Net.poll sun.nio.ch.NioSocketImpl.read org.springframework.web.Client.get shop.Orders.place
					WAITS: java.net.Inet6AddressImpl.lookupAllHostAddr org.springframework.web.Client.get shop.Orders.place
					WAITS: PARK java.util.concurrent.CompletableFuture.get reactor.core.Mono.block shop.Orders.place
					WAITS: PARK io.github.dqlite4j.r2dbc.Worker.work java.lang.Thread.run
					WAITS: PARK java.util.concurrent.ThreadPoolExecutor.getTask java.lang.Thread.run
					RUNS: shop.Invoices.render shop.Orders.place
					RUNS: java.math.BigInteger.pow shop.Orders.place
					RUNS: PARK LOCK shop.Orders.place
					OTHER: org.flywaydb.core.Parser.parse RUN shop.Shop.main
					OTHER: java.lang.Thread.sleep org.flywaydb.core.Retry.again RUN shop.Shop.main
					OTHER: java.util.HashMap.get org.hibernate.Session.flush shop.Orders.place
					OTHER: tools.jackson.databind.ObjectMapper.write shop.Orders.place
					OTHER: PARK LOCK ch.qos.logback.core.Appender.append shop.Orders.place
					OTHER: java.util.zip.Inflater.inflate java.lang.ClassLoader.loadClass shop.Orders.place
					OTHER: java.lang.Class.forName0 shop.Orders.place
					OTHER: java.lang.invoke.MethodHandleNatives.linkCallSite shop.Orders.place
					OTHER: org.unknown.Tables.fill org.unknown.Tables.<clinit> shop.Orders.place
					OTHER: sun.nio.ch.Net.poll io.github.dqlite4j.protocol.FrameReader.fill shop.Orders.place
					OTHER: PARK com.zaxxer.hikari.pool.HikariPool.getConnection shop.Orders.place
					OTHER: io.github.dqlite4j.internal.Texts.quote shop.Orders.place
					OTHER: org.springframework.session.Cleanup.run java.lang.Thread.run
					OTHER: java.util.concurrent.FutureTask.run java.lang.Thread.run
					""")
	void tellsWhatTheApplicationDoes(Activity expected, String frames) {
		String written = frames.replace("RUN", RUN)
			.replace("PARK", "jdk.internal.misc.Unsafe.park java.util.concurrent.locks.LockSupport.park")
			.replace("LOCK", "java.util.concurrent.locks.ReentrantLock.lock");
		assertThat(CallingMethod.activity(stack(written.split(" ")))).isEqualTo(expected);
	}

	@Test
	void transactionOfAThreadThatHasEndedWaits() {
		assertThat(CallingMethod.activity(stack())).isEqualTo(Activity.WAITS);
	}

	private static StackTraceElement[] stack(String... methods) {
		return Stream.of(methods).map((method) -> {
			int dot = method.lastIndexOf('.');
			return new StackTraceElement(method.substring(0, dot), method.substring(dot + 1), null, -1);
		}).toArray(StackTraceElement[]::new);
	}

}
