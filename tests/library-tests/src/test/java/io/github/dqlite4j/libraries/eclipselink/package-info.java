/**
 * An application with EclipseLink.
 */
@NullMarked
package io.github.dqlite4j.libraries.eclipselink;

import org.jspecify.annotations.NullMarked;
