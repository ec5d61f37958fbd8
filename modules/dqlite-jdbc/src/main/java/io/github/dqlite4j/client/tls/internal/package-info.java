/**
 * Classes that are public only for other packages and modules of this project. Not for
 * applications.
 */
@NullMarked
package io.github.dqlite4j.client.tls.internal;

import org.jspecify.annotations.NullMarked;
