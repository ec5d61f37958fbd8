package io.github.dqlite4j.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Prints the wall and CPU time of each test class, with its nested classes. The CPU time
 * includes the processes that the tests start, so the difference is time spent waiting.
 * JUnit finds this class as a service.
 */
public final class ClassTimes implements TestExecutionListener {

	/** Linux reports in this unit, whatever the rate of its timer. */
	private static final Duration TICK = Duration.ofMillis(10);

	private final Map<TestIdentifier, Start> running = new ConcurrentHashMap<>();

	@Override
	public void executionStarted(TestIdentifier test) {
		String name = TestLogs.topLevelClass(test);
		if (name != null) {
			this.running.put(test, new Start(name, System.nanoTime(), cpu()));
		}
	}

	@Override
	public void executionFinished(TestIdentifier test, TestExecutionResult result) {
		Start start = this.running.remove(test);
		if (start != null) {
			TestLogs.console()
				.println(String.format(Locale.ROOT, "[TIME] %6.1f s wall %6.1f s CPU  %s",
						(System.nanoTime() - start.nanos()) / 1e9, cpu().minus(start.cpu()).toNanos() / 1e9,
						start.name()));
		}
	}

	private static Duration cpu() {
		ProcessHandle self = ProcessHandle.current();
		return Stream.concat(Stream.of(self), self.descendants())
			.map(ClassTimes::withEndedChildren)
			.reduce(Duration.ZERO, Duration::plus);
	}

	private static Duration withEndedChildren(ProcessHandle process) {
		try {
			String stat = Files.readString(Path.of("/proc/" + process.pid() + "/stat"));
			// utime, stime, cutime and cstime of proc(5), counted from the end of the
			// name
			return TICK.multipliedBy(Stream.of(stat.substring(stat.lastIndexOf(')') + 2).split(" "))
				.skip(11)
				.limit(4)
				.mapToLong(Long::parseLong)
				.sum());
		}
		catch (IOException ex) {
			// the process has just ended, or this is not Linux
			return process.info().totalCpuDuration().orElse(Duration.ZERO);
		}
	}

	private record Start(String name, long nanos, Duration cpu) {
	}

}
