/**
 * What the stores of an archive share with its writer: the checksum in a name. No API.
 */
@NullMarked
package io.github.dqlite4j.node.archive.internal;

import org.jspecify.annotations.NullMarked;
