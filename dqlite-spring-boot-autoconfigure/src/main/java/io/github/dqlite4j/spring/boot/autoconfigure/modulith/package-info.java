/**
 * Auto-configuration of Spring Modulith for dqlite.
 */
@NullMarked
package io.github.dqlite4j.spring.boot.autoconfigure.modulith;

import org.jspecify.annotations.NullMarked;
