/**
 * The log of a running node, for its archive. {@link LocalLog} is the entry, and reads
 * committed entries. {@link Spool} keeps those that the engine has deleted.
 */
@NullMarked
package io.github.dqlite4j.node.internal.spool;

import org.jspecify.annotations.NullMarked;
