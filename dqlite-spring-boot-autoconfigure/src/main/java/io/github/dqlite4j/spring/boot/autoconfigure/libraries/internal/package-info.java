/**
 * Auto-configuration for libraries that have no package of their own here.
 */
@NullMarked
package io.github.dqlite4j.spring.boot.autoconfigure.libraries.internal;

import org.jspecify.annotations.NullMarked;
