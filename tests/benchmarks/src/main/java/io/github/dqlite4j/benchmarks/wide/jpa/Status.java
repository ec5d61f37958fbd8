package io.github.dqlite4j.benchmarks.wide.jpa;

/**
 * The states of a ticket, from the most common to the rarest.
 */
public enum Status {

	CLOSED, OPEN, WAITING, ESCALATED

}
