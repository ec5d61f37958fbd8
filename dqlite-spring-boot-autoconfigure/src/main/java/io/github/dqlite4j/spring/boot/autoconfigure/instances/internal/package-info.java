/**
 * Auto-configuration of the check for parts that assume a single instance.
 */
@NullMarked
package io.github.dqlite4j.spring.boot.autoconfigure.instances.internal;

import org.jspecify.annotations.NullMarked;
