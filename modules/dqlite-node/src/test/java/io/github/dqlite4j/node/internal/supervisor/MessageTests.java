package io.github.dqlite4j.node.internal.supervisor;

import java.nio.file.Path;

import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.node.NodeOptions;
import io.github.dqlite4j.node.NodeOptionsTests;
import io.github.dqlite4j.node.internal.store.NodeStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Message}.
 */
class MessageTests {

	@ParameterizedTest
	@ValueSource(
			strings = { "", " ", "two lines\nand a \r\n third", "@dqlite4j STOP", "100 % + 1", "Jägerstraße \u2713" })
	void encodesAnyText(String text) {
		Message message = Message.of(Message.Kind.LOG, "INFO", text, "");
		assertThat(message.line()).doesNotContain("\n", "\r");
		assertThat(Message.parse(message.line())).isEqualTo(message);
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "@dqlite4j", "libdqlite: Assertion `1 == 0' failed." })
	void ignoresOtherLines(String line) {
		assertThat(Message.parse(line)).isNull();
	}

	@Test
	void encodesSettings() throws Exception {
		NodeOptions options = NodeOptions.of(Path.of("/a b/c"));
		for (NodeKey key : NodeKey.values()) {
			options = options.with(key, NodeOptionsTests.otherThanDefault(key));
		}
		NodeStore none = new NodeStore(null, false);
		ChildSettings all = new ChildSettings(options.with(NodeKey.FAILURE_DOMAIN, "zone a"), null, none,
				ClusterSecret.generate());
		ChildSettings few = new ChildSettings(NodeOptions.of(Path.of("/a")), null, none, null);
		assertThat(ChildSettings.of(all.message(), Message::line)).isEqualTo(all);
		assertThat(ChildSettings.of(few.message(), Message::line)).isEqualTo(few);
	}

}
