package io.github.dqlite4j.spring.boot.autoconfigure.test;

import java.nio.file.Path;
import java.util.stream.Stream;

import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.FileSystemUtils;

/**
 * Keeps a test that calls {@code SpringApplication.run} by itself out of the default data
 * directory. All such applications of a JVM share a temporary one, so that a test can
 * restart its application and find the rows.
 */
final class TestDatabaseInitializer implements ApplicationContextInitializer<ConfigurableApplicationContext> {

	@Override
	public void initialize(ConfigurableApplicationContext context) {
		if (isCalledByTest()) {
			// this runs after the TestDatabase of a context that Spring's tests manage
			context.addBeanFactoryPostProcessor((beans) -> {
				TestDatabase database = new TestDatabase(context.getEnvironment());
				if (beans instanceof BeanDefinitionRegistry registry && database.lacksDirectory(registry)) {
					database.use(Shared.DIRECTORY, registry);
				}
			});
		}
	}

	/**
	 * Only the calling thread tells. JUnit may also be on the class path of a real
	 * application, whose data must never go to a temporary directory.
	 */
	private static boolean isCalledByTest() {
		return StackWalker.getInstance()
			.walk((frames) -> frames.map(StackWalker.StackFrame::getClassName)
				.anyMatch((name) -> Stream.of("org.junit.", "org.testng.").anyMatch(name::startsWith)));
	}

	private static final class Shared {

		static final Path DIRECTORY = TestDatabase.newDirectory();

		static {
			// these run after the contexts are closed
			SpringApplication.getShutdownHandlers().add(() -> FileSystemUtils.deleteRecursively(DIRECTORY.toFile()));
		}

	}

}
