/**
 * The warning about what assumes a single instance.
 */
@NullMarked
package io.github.dqlite4j.libraries.perinstance;

import org.jspecify.annotations.NullMarked;
