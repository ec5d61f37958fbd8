package io.github.dqlite4j.benchmarks.wide.unseen;

import java.util.List;

import io.github.dqlite4j.benchmarks.wide.Group;
import io.github.dqlite4j.benchmarks.wide.Kind;

/**
 * The work that runs only with an option.
 */
public final class Unseen {

	private Unseen() {
	}

	/**
	 * Return the kinds of a group.
	 */
	public static List<Kind> kinds(Group group) {
		return List.of();
	}

}
