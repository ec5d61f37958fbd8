/**
 * An application with Spring Modulith with JPA.
 */
@NullMarked
package io.github.dqlite4j.libraries.events;

import org.jspecify.annotations.NullMarked;
