/**
 * The encodings of the text that commands read and write, and the warm-up of their
 * cipher.
 */
@NullMarked
package io.github.dqlite4j.tool.cli.internal;

import org.jspecify.annotations.NullMarked;
