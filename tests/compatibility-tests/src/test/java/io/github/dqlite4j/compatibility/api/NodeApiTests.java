package io.github.dqlite4j.compatibility.api;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;

import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.NodeBuilder;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.node.NodeOptions;
import io.github.dqlite4j.node.RunningNode;
import io.github.dqlite4j.node.archive.ArchiveStore;
import io.github.dqlite4j.node.archive.ArchiveStoreProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for nodes and their builders.
 */
class NodeApiTests {

	@TempDir
	Path directory;

	@Test
	void runningNodeDescribesItself() throws Exception {
		try (DqliteNode started = DqliteNode.builder(this.directory).start()) {
			RunningNode node = started;
			assertThat(node.id()).isNotZero();
			assertThat(node.dataDirectory().toRealPath()).isEqualTo(this.directory.toRealPath());
			assertThat(node.engineVersion()).contains("SQLite");
			assertThat(node.archiveStatus()).isNull();
			assertThat(started.toString()).contains(node.address(), node.dataDirectory().toString());
			assertThatIllegalArgumentException().isThrownBy(() -> node.holdBackWritersOf("a/b"))
				.withMessageContaining("'a/b' is not valid");
		}
	}

	@Test
	void standAloneNodeGetsABudgetUnlessOneIsSet() {
		NodeOptions defaults = NodeOptions.of(this.directory);
		assertThat(defaults.isFixed(NodeKey.MEMORY)).isFalse();
		assertThat(defaults.standAlone().isFixed(NodeKey.MEMORY)).isTrue();
		NodeOptions fixed = defaults.with(NodeKey.MEMORY, "300MB");
		NodeOptions alone = defaults.with(NodeKey.MEMORY, "300MB").standAlone();
		assertThat(List.of(fixed, defaults)).map(alone::equals).containsExactly(true, false);
		assertThat(alone.hashCode()).isEqualTo(fixed.hashCode());
	}

	@Test
	void subclassSeesWhatWasSet() throws Exception {
		NodeOptions options = NodeOptions.of(this.directory).with(NodeKey.VOTERS, "5");
		try (ArchiveStore store = ArchiveStore.open("file:" + this.directory, Map.of())) {
			assertThat(new OwnBuilder(this.directory).from(options)
				.failureDomain("east")
				.weight(4)
				.archiveStore(store)
				.state())
				.containsExactly(options.with(NodeKey.FAILURE_DOMAIN, "east").with(NodeKey.WEIGHT, "4"), store);
		}
	}

	@Test
	void providerOfS3IsFoundAndChecksItsSettings() {
		ArchiveStoreProvider provider = ServiceLoader.load(ArchiveStoreProvider.class).findFirst().orElseThrow();
		assertThat(provider.scheme()).isEqualTo("s3");
		Map<String, String> settings = Map.of("endpoint", "http://127.0.0.1", "access-key", "a", "secret-key", "b",
				"colour", "red");
		assertThatIllegalArgumentException().isThrownBy(() -> provider.open(URI.create("s3://bucket/app"), settings))
			.withMessageContaining("colour");
	}

	private static final class OwnBuilder extends NodeBuilder<OwnBuilder> {

		OwnBuilder(Path directory) {
			super(directory);
		}

		@Override
		protected OwnBuilder self() {
			return this;
		}

		OwnBuilder from(NodeOptions options) {
			return apply(options);
		}

		List<Object> state() {
			return List.of(options(), archiveStore());
		}

	}

}
