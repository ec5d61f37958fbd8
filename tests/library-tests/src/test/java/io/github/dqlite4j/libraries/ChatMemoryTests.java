package io.github.dqlite4j.libraries;

import org.junit.jupiter.api.Test;
import org.springframework.ai.chat.memory.ChatMemory;
import org.springframework.ai.chat.messages.AssistantMessage;
import org.springframework.ai.chat.messages.Message;
import org.springframework.ai.chat.messages.UserMessage;

import org.springframework.beans.factory.annotation.Autowired;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Spring AI: the memory of a chat.
 */
@LibraryTest({ "libraries=org.springframework.ai", "spring.ai.chat.memory.repository.jdbc.initialize-schema=always" })
@SuppressWarnings("removal") // its JDBC repository is what this tests
class ChatMemoryTests {

	@Autowired
	private ChatMemory memory;

	@Test
	void remembersTheLastMessagesOfEachConversation() {
		for (int i = 1; i <= 15; i++) {
			this.memory.add("long", new UserMessage("question " + i));
			this.memory.add("long", new AssistantMessage("answer " + i));
		}
		this.memory.add("short", new UserMessage("hello"));
		assertThat(this.memory.get("long")).hasSize(20)
			.extracting(Message::getText)
			.endsWith("question 15", "answer 15");
		this.memory.clear("long");
		assertThat(this.memory.get("long")).isEmpty();
		assertThat(this.memory.get("short")).hasSize(1);
	}

}
