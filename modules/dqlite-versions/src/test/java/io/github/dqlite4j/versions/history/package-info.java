@NullMarked
package io.github.dqlite4j.versions.history;

import org.jspecify.annotations.NullMarked;
