/**
 * Stands for a library that the starter does not know.
 */
@NullMarked
package org.example.library;

import org.jspecify.annotations.NullMarked;
