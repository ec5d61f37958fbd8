/**
 * What employees and teams have in common.
 */
@NullMarked
package io.github.dqlite4j.sample.entity;

import org.jspecify.annotations.NullMarked;
