/**
 * An application with Spring Data REST.
 */
@NullMarked
package io.github.dqlite4j.libraries.rest;

import org.jspecify.annotations.NullMarked;
