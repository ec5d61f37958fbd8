package io.github.dqlite4j.benchmarks.wide.seen;

import java.util.List;

import io.github.dqlite4j.benchmarks.wide.Group;
import io.github.dqlite4j.benchmarks.wide.Kind;

/**
 * The work that runs by default.
 */
public final class Seen {

	private Seen() {
	}

	/**
	 * Return the kinds of a group.
	 */
	public static List<Kind> kinds(Group group) {
		return switch (group) {
			case LOOKUPS -> Lookups.KINDS;
			case PAGES -> Pages.KINDS;
			case SEARCHES -> Searches.KINDS;
			case DASHBOARDS -> Dashboards.KINDS;
			case REPORTS -> Reports.KINDS;
			case RESULTS -> LargeResults.KINDS;
			case NEW -> FirstUses.KINDS;
			case R2DBC -> ReactiveWork.KINDS;
			case WRITES -> Writes.KINDS;
			case TRANSACTIONS -> Transactions.KINDS;
		};
	}

}
