package io.github.dqlite4j.jdbc.internal.translation.backend;

/**
 * A spelling of times in which texts sort as their values do.
 */
public enum TimeForm {

	/** {@code 2026-03-01}. */
	DATE("date"),

	/** {@code 10:00:00.000000000}. */
	TIME("time"),

	/**
	 * {@code 2026-03-01 10:00:00.000000000}, as the clocks show it. An offset is dropped.
	 */
	LOCAL("wall"),

	/** Like {@link #LOCAL}, after an offset is applied. */
	UTC("utc");

	private final String conversion;

	TimeForm(String conversion) {
		this.conversion = conversion;
	}

	/**
	 * Return what {@code dqlite_convert} calls it.
	 */
	public String conversion() {
		return this.conversion;
	}

}
