/**
 * What the readers and the writers of snapshots and pages share. Not API.
 */
@NullMarked
package io.github.dqlite4j.node.raft.internal;

import org.jspecify.annotations.NullMarked;
