/**
 * Sessions with the leader of a cluster, its write queue and its administration.
 * Independent of {@code java.sql}.
 */
@NullMarked
package io.github.dqlite4j.client;

import org.jspecify.annotations.NullMarked;
