@NullMarked
package io.github.dqlite4j.versions;

import org.jspecify.annotations.NullMarked;
