/**
 * The address of a node. {@link AddressSelection} is the entry, and chooses it for a
 * start. {@link AddressChange} moves an only member to another one.
 */
@NullMarked
package io.github.dqlite4j.node.internal.address;

import org.jspecify.annotations.NullMarked;
