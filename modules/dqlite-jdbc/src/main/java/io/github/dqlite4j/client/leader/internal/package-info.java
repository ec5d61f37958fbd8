/**
 * What a client knows of its cluster. Not API.
 */
@NullMarked
package io.github.dqlite4j.client.leader.internal;

import org.jspecify.annotations.NullMarked;
