/**
 * An application with Hibernate Envers.
 */
@NullMarked
package io.github.dqlite4j.libraries.envers;

import org.jspecify.annotations.NullMarked;
