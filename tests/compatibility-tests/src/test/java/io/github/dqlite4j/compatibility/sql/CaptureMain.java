package io.github.dqlite4j.compatibility.sql;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.Statement;
import java.util.Set;

import net.bytebuddy.agent.ByteBuddyAgent;
import net.bytebuddy.agent.builder.AgentBuilder;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.implementation.bytecode.assign.Assigner;
import net.bytebuddy.matcher.ElementMatchers;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.discovery.ClassNameFilter;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/**
 * Runs tests of a release, and writes their statements into a file. It changes the
 * driver's classes as they are loaded, because tests cast connections and so would notice
 * a proxy.
 */
final class CaptureMain {

	private CaptureMain() {
	}

	/**
	 * Run the tests.
	 * @param args the directory of their classes, a pattern for those to leave out, and
	 * the file
	 */
	public static void main(String[] args) throws IOException {
		new AgentBuilder.Default().disableClassFormatChanges()
			.type(ElementMatchers.nameMatches("io\\.github\\.dqlite4j\\.jdbc\\.\\w+")
				.and(ElementMatchers.isSubTypeOf(Connection.class)
					.or(ElementMatchers.isSubTypeOf(Statement.class))
					.or(ElementMatchers.isSubTypeOf(DatabaseMetaData.class))))
			.transform((builder, type, loader, module,
					domain) -> builder.visit(Advice.to(AroundCall.class)
						.on(ElementMatchers.isMethod()
							.and(ElementMatchers.isPublic())
							.and(ElementMatchers.not(ElementMatchers.isStatic())))))
			.installOn(ByteBuddyAgent.install());
		SummaryGeneratingListener summary = new SummaryGeneratingListener();
		LauncherFactory.create()
			.execute(LauncherDiscoveryRequestBuilder.request()
				.selectors(DiscoverySelectors.selectClasspathRoots(Set.of(Path.of(args[0]))))
				.filters(ClassNameFilter.includeClassNamePatterns(".*Tests"),
						ClassNameFilter.excludeClassNamePatterns(args[1]), TagFilter.excludeTags("alone", "cost"))
				.configurationParameter("junit.jupiter.execution.parallel.enabled", "false")
				.configurationParameter("junit.jupiter.execution.timeout.default", "10m")
				.build(), summary, new TestNames());
		Script.write(Capture.scripts(), Path.of(args[2]));
		summary.getSummary().printFailuresTo(new PrintWriter(System.out, true, StandardCharsets.UTF_8), 1);
		System.out.printf("Captured %d tests, of which %d have failed%n", summary.getSummary().getTestsStartedCount(),
				summary.getSummary().getTotalFailureCount());
		System.exit(0);
	}

	private static final class TestNames implements TestExecutionListener {

		@Override
		public void executionStarted(TestIdentifier test) {
			if (test.getSource().orElse(null) instanceof ClassSource source) {
				Capture.begin(source.getClassName().replace("io.github.dqlite4j.", ""));
				System.out.printf("%tT Capturing %s%n", System.currentTimeMillis(), source.getClassName());
			}
		}

	}

	private static final class AroundCall {

		@Advice.OnMethodEnter
		static void enter() {
			Capture.enter();
		}

		@Advice.OnMethodExit(onThrowable = Throwable.class)
		static void exit(@Advice.This Object target, @Advice.Origin("#m") String method,
				@Advice.AllArguments @Nullable Object[] arguments,
				@Advice.Return(typing = Assigner.Typing.DYNAMIC) @Nullable Object result,
				@Advice.Thrown @Nullable Throwable failure) {
			Capture.exit(target, method, arguments, result, failure);
		}

	}

}
