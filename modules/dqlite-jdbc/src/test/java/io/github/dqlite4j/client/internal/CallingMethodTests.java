package io.github.dqlite4j.client.internal;

import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link CallingMethod}.
 */
class CallingMethodTests {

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

	private static StackTraceElement[] stack(String... methods) {
		return Stream.of(methods).map((method) -> {
			int dot = method.lastIndexOf('.');
			return new StackTraceElement(method.substring(0, dot), method.substring(dot + 1), null, -1);
		}).toArray(StackTraceElement[]::new);
	}

}
