package io.github.dqlite4j.transaction;

/**
 * Runs {@link Writers} in a separate process. They start after a line on standard input,
 * so that all processes start together.
 */
final class WritersMain {

	private WritersMain() {
	}

	/**
	 * Write, and print the durations.
	 * @param args the URL, the name, the number of threads and the number of rows for
	 * each
	 */
	public static void main(String[] args) throws Exception {
		Writers writers = new Writers(args[0], args[1], Integer.parseInt(args[2]));
		System.out.println("ready");
		if (System.in.read() < 0) {
			return;
		}
		System.out.println("done " + writers.run(Integer.parseInt(args[3])));
	}

}
