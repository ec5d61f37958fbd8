/**
 * Auto-configuration of ShedLock for dqlite.
 */
@NullMarked
package io.github.dqlite4j.spring.boot.autoconfigure.shedlock;

import org.jspecify.annotations.NullMarked;
