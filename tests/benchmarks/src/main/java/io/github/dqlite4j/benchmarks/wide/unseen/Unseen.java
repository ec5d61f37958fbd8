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
