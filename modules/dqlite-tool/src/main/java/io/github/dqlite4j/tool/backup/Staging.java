package io.github.dqlite4j.tool.backup;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.OptionKey;
import io.github.dqlite4j.client.backup.BackupListener;
import io.github.dqlite4j.client.backup.DatabaseBackup;
import io.github.dqlite4j.development.DevelopmentNode;
import io.github.dqlite4j.jdbc.DqliteDataSource;
import io.github.dqlite4j.jdbc.DqliteUrl;

/**
 * A database of the tool's own, in which the driver translates what comes from another
 * database. The cluster only gets its backup, so a refusal changes nothing there.
 */
final class Staging implements Closeable {

	private final DevelopmentNode node;

	private final ConnectionOptions options;

	/**
	 * Start the database.
	 * @param directory an empty directory
	 * @param target the database that it is for, whose limits, order and dialect apply
	 * @param hasForms whether all members of its cluster have our functions
	 */
	Staging(Path directory, ConnectionOptions target, boolean hasForms) throws IOException {
		Path data = directory.resolve("node");
		this.node = hasForms ? DevelopmentNode.start(data) : DevelopmentNode.startWithoutForms(data);
		ConnectionOptions.Builder builder = DqliteUrl
			.parse("jdbc:dqlite://" + this.node.address() + "/" + target.database())
			.toBuilder();
		for (OptionKey key : new OptionKey[] { OptionKey.MAX_MESSAGE_SIZE, OptionKey.READ_TIMEOUT }) {
			builder.set(key, String.valueOf(key.get(target)));
		}
		if (target.codePointOrder()) {
			builder.set(OptionKey.UNICODE_ORDER, "false");
		}
		this.options = builder.verbatim(target.verbatim()).build();
	}

	Connection connect() throws SQLException {
		return new DqliteDataSource(this.options).getConnection();
	}

	/**
	 * Write the backup, with the counters of its sequences.
	 */
	Path backUp(Path directory) throws IOException {
		return new DatabaseBackup(new Cluster(this.options), new BackupListener() {
		}).run(directory.resolve("copy.db")).file();
	}

	@Override
	public void close() throws IOException {
		this.node.close();
	}

}
