package io.github.dqlite4j.chaos.check;

import java.util.List;

import io.github.dqlite4j.chaos.history.Operation;

/**
 * A cycle of transactions in which each must come before the next one.
 *
 * @param transactions the indexes of the transactions in the history
 * @param dependencies the reasons for the order
 */
record Cycle(List<Integer> transactions, List<Dependency> dependencies) {

	/**
	 * Return the name of the anomaly in Adya's theory of isolation.
	 */
	String phenomenon() {
		long antiDependencies = this.dependencies.stream().filter(Dependency.READ_WRITE::equals).count();
		String name;
		if (antiDependencies > 0) {
			name = (antiDependencies == 1) ? "G-single" : "G2";
		}
		else {
			name = this.dependencies.contains(Dependency.WRITE_READ) ? "G1c" : "G0";
		}
		return this.dependencies.contains(Dependency.REAL_TIME) ? name + "-realtime" : name;
	}

	/**
	 * Describe the cycle.
	 * @param history the history with the transactions
	 */
	String describe(List<Operation<Transaction>> history) {
		StringBuilder text = new StringBuilder(phenomenon()).append(':');
		for (int i = 0; i < this.transactions.size(); i++) {
			text.append(System.lineSeparator())
				.append("  ")
				.append(history.get(this.transactions.get(i)))
				.append(' ')
				.append(this.dependencies.get(i));
		}
		return text.append(" the first").toString();
	}

}
