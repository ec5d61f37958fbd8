package io.github.dqlite4j.node.supervisor;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import io.github.dqlite4j.client.tls.RenewableSslContext;
import io.github.dqlite4j.client.tls.TlsException;
import io.github.dqlite4j.client.tls.TlsOptions;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.NodeSettings;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a node, as sent to its process.
 *
 * @param node the settings, with absolute paths
 * @param tls the TLS context of the node, or {@code null} for plain text
 */
record ChildSettings(NodeSettings node, @Nullable RenewableSslContext tls) {

	/**
	 * Read the settings from a message.
	 * @throws TlsException if the certificates can't be used
	 */
	static ChildSettings of(Message message) throws TlsException {
		List<String> fields = message.fields();
		NodeSettings node = new NodeSettings(Path.of(fields.get(0)), text(fields.get(1)), text(fields.get(2)),
				fields.get(3).isEmpty() ? List.of() : List.of(fields.get(3).split(",")), Duration.parse(fields.get(4)),
				Duration.parse(fields.get(5)), Integer.parseInt(fields.get(6)), Integer.parseInt(fields.get(7)),
				Integer.parseInt(fields.get(8)), Integer.parseInt(fields.get(9)), text(fields.get(10)),
				Long.parseLong(fields.get(11)), Duration.parse(fields.get(12)), Long.parseLong(fields.get(13)),
				fields.get(14).isEmpty() ? null : Path.of(fields.get(14)));
		return new ChildSettings(node,
				fields.get(15).isEmpty() ? null : new RenewableSslContext(KeyMaterialText.decode(fields.get(15))));
	}

	private static @Nullable String text(String field) {
		return field.isEmpty() ? null : field;
	}

	private static String field(@Nullable Object value) {
		return (value != null) ? value.toString() : "";
	}

	/**
	 * Write the settings to a message, with the current certificates.
	 * @throws TlsException if the certificates can't be encoded
	 */
	Message message() throws TlsException {
		NodeSettings node = this.node;
		return Message.of(Message.Kind.START, node.dataDirectory().toString(), field(node.address()),
				field(node.bind()), String.join(",", node.join()), node.joinTimeout().toString(),
				node.networkLatency().toString(), Integer.toString(node.snapshotThreshold()),
				Integer.toString(node.snapshotTrailing()), Integer.toString(node.voters()),
				Integer.toString(node.standbys()), field(node.failureDomain()), Long.toString(node.weight()),
				node.rolesInterval().toString(), Long.toString(node.diskReserve()), field(node.library()),
				(this.tls != null) ? KeyMaterialText.encode(this.tls.material()) : "");
	}

	/**
	 * Return the same settings with another address.
	 * @param address the address
	 */
	ChildSettings at(String address) {
		return new ChildSettings(this.node.at(address), this.tls);
	}

	/**
	 * Create a builder with these settings.
	 * @return the builder
	 */
	DqliteNode.Builder builder() {
		return DqliteNode.builder(this.node)
			.tls((this.tls != null) ? TlsOptions.of(this.tls) : null)
			// ChildMain stops the node
			.stopAtExit(false);
	}

}
