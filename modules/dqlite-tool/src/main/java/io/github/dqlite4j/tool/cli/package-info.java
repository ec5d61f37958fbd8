/**
 * Options, output and exit codes that all commands share.
 */
@NullMarked
package io.github.dqlite4j.tool.cli;

import org.jspecify.annotations.NullMarked;
