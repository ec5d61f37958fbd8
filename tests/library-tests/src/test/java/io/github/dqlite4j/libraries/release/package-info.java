/**
 * An application in the production configuration, during a release.
 */
@NullMarked
package io.github.dqlite4j.libraries.release;

import org.jspecify.annotations.NullMarked;
