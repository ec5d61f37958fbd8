package io.github.dqlite4j.libraries;

import org.junit.jupiter.api.Tag;

import org.springframework.test.context.TestPropertySource;

/**
 * Spring AI with {@code strict}, in which {@code INTEGER} can't hold its timestamps.
 */
@TestPropertySource(properties = "spring.datasource.dqlite.strict=true")
@Tag("slow")
class StrictChatMemoryTests extends ChatMemoryTests {

}
