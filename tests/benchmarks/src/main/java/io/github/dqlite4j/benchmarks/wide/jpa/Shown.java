package io.github.dqlite4j.benchmarks.wide.jpa;

import java.util.List;

/**
 * An entity whose values can be compared.
 */
public interface Shown {

	/**
	 * Return its own values, without those of other entities.
	 */
	List<Object> shown();

}
