package io.github.dqlite4j.node.internal.supervisor;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;

import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.RunningNode;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.Sql;
import org.jspecify.annotations.Nullable;

/**
 * An application that fills a small disk and frees it again. It prints the problems of
 * its node.
 */
public final class FullDiskMain {

	private static final int MEBIBYTE = 1024 * 1024;

	private static final long RESERVE = 32L * MEBIBYTE;

	private FullDiskMain() {
	}

	public static void main(String[] args) throws Exception {
		Path disk = Path.of(args[0]);
		if (args[1].equals("process")) {
			SupervisedNode node = SupervisedNode.builder(disk.resolve("data")).diskReserve(RESERVE).start();
			run(node, disk, () -> node.state().running() ? null : node.state().problem());
			System.out.println("restarts " + node.state().restarts());
		}
		else {
			DqliteNode node = DqliteNode.builder(disk.resolve("data")).diskReserve(RESERVE).start();
			run(node, disk, node::problem);
		}
	}

	private static void run(RunningNode node, Path disk, Supplier<@Nullable String> problem) throws Exception {
		try (node) {
			Sql.execute(url(node), "/* verbatim */ CREATE TABLE entry (id INTEGER PRIMARY KEY)");
			Sql.execute(url(node), "INSERT INTO entry VALUES (1)");
			Path filler = disk.resolve("filler");
			fill(filler);
			Awaiting.until("the node stops", () -> problem.get() != null);
			System.out.println("problem " + problem.get());
			Files.delete(filler);
			Awaiting.until("the node runs again", () -> problem.get() == null);
			Sql.execute(url(node), "INSERT INTO entry VALUES (2)");
			System.out.println("entries " + Sql.number(url(node), "SELECT count(*) FROM entry"));
		}
	}

	private static void fill(Path filler) throws IOException {
		try (OutputStream output = Files.newOutputStream(filler)) {
			while (true) {
				output.write(new byte[MEBIBYTE]);
			}
		}
		catch (IOException ex) {
			System.out.println("full " + ex.getMessage());
		}
	}

	private static String url(RunningNode node) {
		return "jdbc:dqlite://" + node.address() + "/disk";
	}

}
