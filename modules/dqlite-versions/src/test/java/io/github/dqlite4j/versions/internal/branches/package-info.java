@NullMarked
package io.github.dqlite4j.versions.internal.branches;

import org.jspecify.annotations.NullMarked;
