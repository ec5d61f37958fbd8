/**
 * Auto-configuration of scheduled backups and the archive.
 */
@NullMarked
package io.github.dqlite4j.spring.boot.autoconfigure.backup;

import org.jspecify.annotations.NullMarked;
