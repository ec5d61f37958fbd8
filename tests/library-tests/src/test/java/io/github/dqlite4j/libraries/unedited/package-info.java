/**
 * The driver, JPA and Flyway on dqlite's own engine, without our edits and our node. The
 * job {@code unedited-engine} of CI builds that engine and runs these classes.
 */
@NullMarked
package io.github.dqlite4j.libraries.unedited;

import org.jspecify.annotations.NullMarked;
