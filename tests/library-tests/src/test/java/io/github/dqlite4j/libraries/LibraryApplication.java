package io.github.dqlite4j.libraries;

import org.springframework.boot.SpringBootConfiguration;

/**
 * An application for tests without beans of their own.
 */
@SpringBootConfiguration
class LibraryApplication {

}
