/**
 * The wire protocol of dqlite: frames, requests, responses and rows. Works on buffers,
 * not on sockets.
 */
@NullMarked
package io.github.dqlite4j.protocol;

import org.jspecify.annotations.NullMarked;
