/**
 * What {@code check} and {@code convert} both know of stored data: a {@code Finding} with
 * its examples, and the {@code Respelling} of old values.
 */
@NullMarked
package io.github.dqlite4j.tool.internal.findings;

import org.jspecify.annotations.NullMarked;
