package io.github.dqlite4j.compatibility;

import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Runs tests that fail in different ways, for {@link TestLogsTests}.
 */
final class FailingTestsMain {

	private static final String ENABLED = "dqlite.test.failing";

	private FailingTestsMain() {
	}

	public static void main(String[] args) {
		System.setProperty(ENABLED, "true");
		LauncherFactory.create()
			.execute(LauncherDiscoveryRequestBuilder.request()
				.selectors(DiscoverySelectors.selectClasses(InMethod.class, InSetUp.class, InCrash.class))
				.build());
	}

	@EnabledIfSystemProperty(named = ENABLED, matches = "true")
	static class InMethod {

		@Test
		void passes() {
			System.out.println("from a passing test");
		}

		@Nested
		class Later {

			@Test
			void fails() {
				CompletableFuture.runAsync(() -> System.err.println("from another thread")).join();
				throw new IllegalStateException("wrong answer");
			}

		}

	}

	@EnabledIfSystemProperty(named = ENABLED, matches = "true")
	static class InSetUp {

		@BeforeAll
		static void fail() {
			IntStream.range(0, 1000).forEach((number) -> System.out.println("attempt " + number));
			throw new IllegalStateException("no node");
		}

		@Test
		void isNotReached() {
		}

	}

	@EnabledIfSystemProperty(named = ENABLED, matches = "true")
	static class InCrash {

		@Test
		void crashes() {
			System.out.println("before the crash");
			Runtime.getRuntime().halt(134);
		}

	}

}
