/**
 * The encodings of the text that commands read and write.
 */
@NullMarked
package io.github.dqlite4j.tool.cli.internal;

import org.jspecify.annotations.NullMarked;
