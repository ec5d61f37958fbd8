package io.github.dqlite4j.node.internal.supervisor;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.client.tls.RenewableSslContext;
import io.github.dqlite4j.client.tls.TlsException;
import io.github.dqlite4j.client.tls.TlsOptions;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.node.NodeOptions;
import io.github.dqlite4j.node.internal.store.NodeStore;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a node, as sent to its process.
 *
 * @param node the options, with an absolute data directory
 * @param tls the TLS context of the node, or {@code null} for plain text
 * @param archive the store of the archive
 * @param secret the secret of the cluster, if any
 */
record ChildSettings(NodeOptions node, @Nullable RenewableSslContext tls, NodeStore archive,
		@Nullable ClusterSecret secret) {

	/**
	 * Read the settings from a message.
	 * @throws TlsException if the certificates can't be used
	 */
	static ChildSettings of(Message message, Consumer<Message> parent) throws TlsException {
		Iterator<String> fields = message.fields().iterator();
		NodeOptions node = NodeOptions.of(Path.of(fields.next()));
		for (NodeKey key : NodeKey.values()) {
			String value = fields.next();
			if (!value.isEmpty()) {
				node = node.with(key, value);
			}
		}
		String tls = fields.next();
		String store = fields.next();
		String secret = fields.next();
		return new ChildSettings(node, tls.isEmpty() ? null : new RenewableSslContext(KeyMaterialText.decode(tls)),
				new NodeStore(store.isEmpty() ? null : new ParentStore(store, parent), !store.isEmpty()),
				secret.isEmpty() ? null : ClusterSecret.parse(secret));
	}

	/**
	 * Write the settings to a message, with the current certificates.
	 * @throws TlsException if the certificates can't be encoded
	 */
	Message message() throws TlsException {
		List<String> fields = new ArrayList<>();
		fields.add(this.node.dataDirectory().toString());
		for (NodeKey key : NodeKey.values()) {
			fields.add(this.node.isFixed(key) ? this.node.get(key) : "");
		}
		fields.add((this.tls != null) ? KeyMaterialText.encode(this.tls.material()) : "");
		fields.add(Objects.toString(this.archive.store(), ""));
		fields.add((this.secret != null) ? this.secret.text() : "");
		return new Message(Message.Kind.START, fields);
	}

	/**
	 * Return the same settings with another address.
	 * @param address the address
	 */
	ChildSettings at(String address) {
		return new ChildSettings(this.node.with(NodeKey.ADDRESS, address), this.tls, this.archive, this.secret);
	}

	/**
	 * Create a builder with these settings.
	 * @return the builder
	 */
	DqliteNode.Builder builder() {
		TlsOptions certificates = (this.tls != null) ? TlsOptions.of(this.tls) : null;
		return DqliteNode.builder(this.node)
			.archiveStore(this.archive.store())
			.tls((this.secret != null) ? this.secret.forNode(certificates) : certificates)
			// ChildNode stops the node
			.stopAtExit(false);
	}

}
