package io.github.dqlite4j.node.internal.directory;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

import io.github.dqlite4j.client.internal.ClusterIdentity;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.internal.disk.AtomicFile;
import io.github.dqlite4j.node.internal.disk.RepeatedWrites;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file in a data directory that says which cluster the node belongs to, before the
 * engine starts and without a leader. The cluster has the identity too, so a lost file is
 * written again.
 */
public final class ClusterFile {

	public static final String NAME = DataDirectory.CLUSTER_FILE;

	private static final Logger logger = LoggerFactory.getLogger(ClusterFile.class);

	private static final Pattern CONTENT = Pattern
		.compile("^cluster=(\\p{XDigit}{16})\nrecovered-from=(\\p{XDigit}{16})\nreplicated=(true|false)\n"
				+ "(?=checksum=(\\p{XDigit}+)$)", Pattern.MULTILINE);

	private final Path file;

	/**
	 * Name the file of a data directory, which need not exist.
	 */
	public ClusterFile(Path directory) {
		this.file = directory.resolve(NAME);
	}

	/**
	 * Read the identity.
	 * @return the identity, or {@code null} as from {@link #read()}
	 */
	public @Nullable ClusterIdentity identity() {
		Content content = read();
		return (content != null) ? content.identity() : null;
	}

	/**
	 * Read the file.
	 * @return the content, or {@code null} if there is no file, or a damaged one, which
	 * is logged
	 */
	public @Nullable Content read() {
		if (!Files.exists(this.file)) {
			return null;
		}
		try {
			Matcher text = CONTENT.matcher(Files.readString(this.file, StandardCharsets.ISO_8859_1));
			if (text.find() && text.group(4).equals(checksum(text.group()))) {
				return new Content(new ClusterIdentity(HexFormat.fromHexDigitsToLong(text.group(1)),
						HexFormat.fromHexDigitsToLong(text.group(2))), Boolean.parseBoolean(text.group(3)));
			}
			logger.warn("Ignoring the damaged file {}. It is written again once the cluster is reached", this.file);
		}
		catch (IOException ex) {
			logger.warn("Ignoring the file {}, which cannot be read", this.file, ex);
		}
		return null;
	}

	/**
	 * Return the value of the identity for a node that has no log, and write a new one if
	 * there is none.
	 * @throws IOException if the file cannot be written
	 */
	public long readOrFound() throws IOException {
		ClusterIdentity identity = identity();
		if (identity == null) {
			identity = ClusterIdentity.random(null);
			write(new Content(identity, true));
		}
		return identity.value();
	}

	/**
	 * Give the directory a new identity, which its node will replicate.
	 * @param recovered the cluster that is being recovered, or {@code null}
	 * @throws IOException if the file cannot be written; the old one is unchanged
	 */
	public void renew(@Nullable ClusterIdentity recovered) throws IOException {
		write(new Content(ClusterIdentity.random(recovered), false));
	}

	/**
	 * Write the file. It survives a power failure once this method returns.
	 * @throws IOException if it cannot be written; the old one is unchanged
	 */
	public void write(Content content) throws IOException {
		String text = "cluster=" + content.identity() + "\nrecovered-from="
				+ HexFormat.of().toHexDigits(content.identity().predecessor()) + "\nreplicated=" + content.replicated()
				+ "\n";
		AtomicFile.write(this.file, "# The cluster of the dqlite node in this directory. Do not change it.\n" + text
				+ "checksum=" + checksum(text) + "\n");
	}

	/**
	 * Write the file now, or {@linkplain RepeatedWrites later} if the disk fails.
	 */
	public void writeOrRepeat(Content content) {
		RepeatedWrites.write(this.file, () -> write(content));
	}

	private static String checksum(String text) {
		CRC32 crc = new CRC32();
		crc.update(text.getBytes(StandardCharsets.ISO_8859_1));
		return Long.toHexString(crc.getValue());
	}

	/**
	 * Prepare the directory for a new node.
	 * @param founds whether the node founds a cluster; otherwise it learns its cluster
	 * when it joins
	 * @throws NodeStartException if the directory cannot be written
	 */
	public void begin(boolean founds) throws NodeStartException {
		try {
			if (founds) {
				renew(null);
			}
			else {
				Files.deleteIfExists(this.file);
			}
		}
		catch (IOException ex) {
			throw DataDirectory.notWritable(this.file.resolveSibling(""), ex);
		}
	}

	/**
	 * What the file says.
	 *
	 * @param identity the identity of the cluster
	 * @param replicated {@code false} from a founding or recovery until the identity is
	 * in the log too
	 */
	public record Content(ClusterIdentity identity, boolean replicated) {

	}

}
