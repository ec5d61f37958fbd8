/**
 * The help desk as an application of Spring Data JPA.
 */
@NullMarked
package io.github.dqlite4j.benchmarks.wide.jpa;

import org.jspecify.annotations.NullMarked;
