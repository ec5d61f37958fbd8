package io.github.dqlite4j.chaos.check;

/**
 * A violation.
 *
 * @param anomaly the kind of violation
 * @param description the details
 */
public record Violation(Anomaly anomaly, String description) {

	@Override
	public String toString() {
		return this.anomaly + ": " + this.description;
	}

}
