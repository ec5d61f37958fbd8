/**
 * Opens data that earlier releases of the sample have stored.
 */
@NullMarked
package io.github.dqlite4j.sample.upgrade;

import org.jspecify.annotations.NullMarked;
