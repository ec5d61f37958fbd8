package io.github.dqlite4j.benchmarks;

/**
 * The workloads of HTTP requests to the instances of an application.
 */
enum StackWorkload implements Load.Shape {

	HTTP_MIXED("HTTP, nine reads to one save", 9),

	HTTP_SAVE("HTTP, save", 0);

	private final String title;

	private final int readsPerSave;

	StackWorkload(String title, int readsPerSave) {
		this.title = title;
		this.readsPerSave = readsPerSave;
	}

	@Override
	public String title() {
		return this.title;
	}

	@Override
	public int clients() {
		return 16;
	}

	int readsPerSave() {
		return this.readsPerSave;
	}

}
