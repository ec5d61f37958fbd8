/**
 * Decides how a statement runs: by a hook, in steps, or translated, with its generated
 * keys. The entry is {@code Runner}. Not for applications.
 */
@NullMarked
package io.github.dqlite4j.jdbc.internal.dispatch;

import org.jspecify.annotations.NullMarked;
