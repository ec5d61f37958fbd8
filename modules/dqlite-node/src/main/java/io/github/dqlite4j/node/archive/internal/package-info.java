/**
 * What the stores of an archive share with its writer: {@link NameChecksum}. Not API.
 */
@NullMarked
package io.github.dqlite4j.node.archive.internal;

import org.jspecify.annotations.NullMarked;
