package io.github.dqlite4j.testing;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import io.github.dqlite4j.development.DevelopmentNode;
import org.jspecify.annotations.Nullable;

/**
 * Runs a development node in its own process. It accepts the arguments of other nodes and
 * ignores those without a meaning.
 */
public final class DevelopmentNodeMain {

	private DevelopmentNodeMain() {
	}

	public static void main(String[] args) throws IOException, InterruptedException {
		List<String> arguments = List.of(args);
		DevelopmentNode node = DevelopmentNode.start(Path.of(String.valueOf(value(arguments, "--data-dir"))),
				value(arguments, "--address"), null);
		Runtime.getRuntime().addShutdownHook(new Thread(node::close));
		System.out.println("ready " + node.address());
		Thread.currentThread().join();
	}

	private static @Nullable String value(List<String> arguments, String option) {
		int index = arguments.indexOf(option);
		return (index < 0) ? null : arguments.get(index + 1);
	}

}
