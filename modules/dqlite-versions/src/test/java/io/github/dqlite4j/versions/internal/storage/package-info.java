@NullMarked
package io.github.dqlite4j.versions.internal.storage;

import org.jspecify.annotations.NullMarked;
