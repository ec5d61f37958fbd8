package io.github.dqlite4j.client.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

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

	private static final Pattern FRAMEWORKS = Pattern.compile("(java|javax|jakarta|jdk|sun|com.sun|kotlin|reactor"
			+ "|org.(springframework|hibernate|aspectj|flywaydb)|liquibase|com.zaxxer|io.micrometer"
			+ "|io.github.dqlite4j.(client|flyway|hibernate|jdbc|liquibase|protocol|r2dbc|spring|versions))[.]");

	/**
	 * Find the method that Spring has called in its outermost transaction, or else the
	 * innermost one.
	 * @param stack the frames, innermost first
	 * @return {@code null} if no code of the application runs, as on a thread of R2DBC
	 */
	public static @Nullable CallingMethod of(StackTraceElement[] stack) {
		List<StackTraceElement> own = new ArrayList<>();
		int method = 0;
		for (StackTraceElement frame : stack) {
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

	private static boolean isOfApplication(StackTraceElement frame) {
		String type = frame.getClassName();
		return !type.contains("$$") && !FRAMEWORKS.matcher(type).lookingAt();
	}

}
