/**
 * Test support for all modules: processes, proxies, free ports, certificates, temporary
 * directories, and waiting with a deadline. Does not depend on any other module, so
 * classes that need the driver or a node do not belong here.
 */
@NullMarked
package io.github.dqlite4j.testing;

import org.jspecify.annotations.NullMarked;
