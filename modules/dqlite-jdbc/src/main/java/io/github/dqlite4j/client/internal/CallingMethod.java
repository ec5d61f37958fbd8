package io.github.dqlite4j.client.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * The method of an application that runs a transaction, as found in the stack of its
 * thread.
 *
 * @param name its class and name
 * @param place the innermost frame that is neither of Java nor of a known framework
 */
public record CallingMethod(String name, StackTraceElement place) {

	private static final String TRANSACTIONS = "org.springframework.transaction.";

	private static final String START = "org.springframework.boot.SpringApplication";

	private static final Pattern JAVA = Pattern.compile("(java|javax|jdk|sun|com.sun|kotlin)[.]");

	/**
	 * These only wait for the database. The thread of R2DBC waits for the application.
	 */
	private static final Pattern DRIVER = Pattern.compile("(com.zaxxer|io.github.dqlite4j"
			+ ".(client|development|flyway|hibernate|internal|jdbc|liquibase|node|protocol|spring|versions))[.]");

	private static final Pattern FRAMEWORKS = Pattern.compile("(jakarta|kotlinx|reactor|liquibase|ch.qos|net.bytebuddy"
			+ "|com.fasterxml|tools.jackson|io.(micrometer|netty|r2dbc|github.dqlite4j.r2dbc)|org.(springframework"
			+ "|hibernate|aspectj|flywaydb|antlr|apache|eclipse|jboss|jooq|mybatis|slf4j|HdrHistogram))[.]");

	private static final Pattern LOADING = Pattern
		.compile("java.lang.(ClassLoader.loadClass|Class.forName|invoke.MethodHandleNatives)|.*<clinit>");

	private static final Pattern WAITING = Pattern.compile("java.lang.(Thread.sleep|Object.wait)"
			+ "|java.util.concurrent.locks.LockSupport.park|(java.net|sun.nio.ch).\\w*(Socket|Selector|Inet)");

	/**
	 * The wait for a lock is as long as its holder is slow, so it counts as running.
	 */
	private static final Pattern LOCKING = Pattern.compile("java.util.concurrent.locks.[\\w$]*Lock[.]");

	/**
	 * Find the method that Spring has called in its outermost transaction, or else the
	 * innermost one.
	 * @param stack the frames, innermost first
	 * @return {@code null} if no code of the application runs, as on a thread of R2DBC
	 */
	public static @Nullable CallingMethod of(StackTraceElement[] stack) {
		List<StackTraceElement> own = new ArrayList<>();
		int method = 0;
		for (StackTraceElement frame : insideOfStart(stack)) {
			if (frame.getClassName().startsWith(TRANSACTIONS)) {
				method = Math.max(0, own.size() - 1);
			}
			else if (isOfApplication(frame)) {
				own.add(frame);
			}
		}
		if (own.isEmpty()) {
			return null;
		}
		StackTraceElement named = own.get(method);
		return new CallingMethod(named.getClassName() + "." + named.getMethodName(), own.get(0));
	}

	/**
	 * Tell what the application does in a thread.
	 * @param stack the frames, innermost first
	 */
	public static Activity activity(StackTraceElement[] stack) {
		List<StackTraceElement> frames = insideOfStart(stack);
		boolean onlyStarts = frames.size() < stack.length && of(stack) == null;
		List<StackTraceElement> ofJava = frames.stream().takeWhile((frame) -> is(JAVA, frame)).toList();
		StackTraceElement caller = (ofJava.size() < frames.size()) ? frames.get(ofJava.size()) : null;
		if (onlyStarts || has(LOADING, frames) || caller != null && is(DRIVER, caller)) {
			return Activity.OTHER;
		}
		if (frames.isEmpty() || has(WAITING, ofJava) && !has(LOCKING, ofJava)) {
			return Activity.WAITS;
		}
		return (caller != null && isOfApplication(caller)) ? Activity.RUNS : Activity.OTHER;
	}

	/**
	 * Leave out the methods that only start Spring Boot, such as {@code main}.
	 */
	private static List<StackTraceElement> insideOfStart(StackTraceElement[] stack) {
		return Stream.of(stack).takeWhile((frame) -> !frame.getClassName().equals(START)).toList();
	}

	private static boolean isOfApplication(StackTraceElement frame) {
		return !frame.getClassName().contains("$$") && !is(JAVA, frame) && !is(DRIVER, frame) && !is(FRAMEWORKS, frame);
	}

	private static boolean has(Pattern methods, List<StackTraceElement> frames) {
		return frames.stream().anyMatch((frame) -> is(methods, frame));
	}

	private static boolean is(Pattern methods, StackTraceElement frame) {
		return methods.matcher(frame.getClassName() + "." + frame.getMethodName()).lookingAt();
	}

	/**
	 * What the application does in a thread.
	 */
	public enum Activity {

		/**
		 * It sleeps, waits or uses a socket, or the thread is idle or has ended.
		 */
		WAITS,

		/**
		 * Its own code runs.
		 */
		RUNS,

		/**
		 * Nothing that it could change: a framework runs, a class is loaded, or the
		 * driver waits.
		 */
		OTHER

	}

}
