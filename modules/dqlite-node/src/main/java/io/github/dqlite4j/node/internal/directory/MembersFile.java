package io.github.dqlite4j.node.internal.directory;

import java.io.IOException;
import java.nio.charset.MalformedInputException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.internal.disk.AtomicFile;
import io.github.dqlite4j.node.internal.disk.RepeatedWrites;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.NodeRole;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file in a data directory that holds the last known members of the cluster. After a
 * long absence, the node can find members that are not configured. The Raft log is not
 * enough, because a spare does not receive it. Losing the file loses no data.
 */
public final class MembersFile {

	public static final String NAME = "dqlite-members.txt";

	private static final Logger logger = LoggerFactory.getLogger(MembersFile.class);

	private static final int COLUMNS = 3;

	private static final Pattern CHECKSUM = Pattern.compile("Checksum (.*)\n");

	private final Path file;

	public MembersFile(Path directory) {
		this.file = directory.resolve(NAME);
	}

	/**
	 * Read the members.
	 * @return the members; empty if there is no file, or a malformed one, which is logged
	 */
	public List<NodeInfo> read() {
		if (!Files.exists(this.file)) {
			return List.of();
		}
		List<NodeInfo> members = new ArrayList<>();
		try {
			String text = Files.readString(this.file);
			// earlier releases write no checksum
			Matcher header = CHECKSUM.matcher(text);
			if (header.find() && !header.group(1).equals(checksum(text.substring(header.end())))) {
				throw new IllegalArgumentException("its checksum is wrong");
			}
			for (String line : text.lines().toList()) {
				if (!line.isBlank() && !line.startsWith("#")) {
					members.add(parse(line));
				}
			}
			return List.copyOf(members);
		}
		catch (MalformedInputException | IllegalArgumentException ex) {
			logger.warn("Ignoring the malformed file {} ({}). It is written again once the cluster is reached",
					this.file, ex.getMessage());
		}
		catch (IOException ex) {
			logger.warn("Ignoring the file {}, which cannot be read", this.file, ex);
		}
		return List.of();
	}

	private static NodeInfo parse(String line) {
		String[] columns = line.strip().split("\\s+");
		if (columns.length != COLUMNS) {
			throw new IllegalArgumentException("'" + line + "' is not an id, an address and a role");
		}
		return new NodeInfo(Long.parseUnsignedLong(columns[0]), NodeAddress.parse(columns[1]).toString(),
				NodeRole.valueOf(columns[2].toUpperCase(Locale.ROOT)));
	}

	/**
	 * Write the members.
	 * @param members the members
	 * @throws IOException if the file cannot be written; the old one is unchanged
	 */
	public void write(List<NodeInfo> members) throws IOException {
		StringBuilder text = new StringBuilder();
		for (NodeInfo member : members) {
			text.append(Long.toUnsignedString(member.id()))
				.append(' ')
				.append(member.address())
				.append(' ')
				.append(member.role().name().toLowerCase(Locale.ROOT))
				.append('\n');
		}
		AtomicFile.write(this.file,
				"# The last known members of the cluster. Checksum " + checksum(text.toString()) + "\n" + text);
	}

	/**
	 * Write the members of a running node now, or else as soon as the disk works.
	 * @param members the members
	 */
	public void writeOrRepeat(List<NodeInfo> members) {
		RepeatedWrites.write(this.file, () -> write(members));
	}

	/**
	 * A wrong bit could make an address that of a stranger.
	 */
	private static String checksum(String members) {
		CRC32 crc = new CRC32();
		crc.update(members.getBytes(StandardCharsets.UTF_8));
		return Long.toHexString(crc.getValue());
	}

	public void delete() throws IOException {
		Files.deleteIfExists(this.file);
	}

}
