package io.github.dqlite4j.node.internal.repair;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.node.internal.directory.MembersFile;
import io.github.dqlite4j.node.internal.directory.NodeIdentity;
import io.github.dqlite4j.node.internal.directory.NodeIdentity.State;
import io.github.dqlite4j.node.internal.raft.RaftState;
import io.github.dqlite4j.protocol.NodeInfo;
import org.jspecify.annotations.Nullable;

/**
 * Finds out from the other files which node a directory belongs to.
 */
final class LostIdentity {

	private LostIdentity() {
	}

	/**
	 * Find the node among the members of its cluster: by the id that the engine has
	 * recorded, or else by its address, or as the only member.
	 * @param directory the directory
	 * @param state its Raft files
	 * @param address the configured address, or {@code null}
	 * @param problem what is wrong with the identity file
	 * @return the identity
	 * @throws NodeStartException if the files do not tell
	 */
	static NodeIdentity rebuild(Path directory, RaftState state, @Nullable String address, String problem)
			throws NodeStartException {
		List<NodeInfo> members = Stream.of(state.configuration().members(), new MembersFile(directory).read())
			.flatMap(List::stream)
			.toList();
		boolean alone = members.stream().map(NodeInfo::id).distinct().count() == 1;
		long recorded = state.recorded().node();
		Optional<NodeInfo> self = members.stream()
			.filter((member) -> (recorded != 0) ? member.id() == recorded : alone || member.address().equals(address))
			.findFirst();
		boolean foreign = Files.exists(directory.resolve("info.yaml"));
		if (self.isEmpty() || foreign) {
			throw new NodeStartException(Reason.DATA_DIRECTORY_NOT_USABLE,
					"It is unknown which dqlite node the data directory " + directory + " belongs to. " + problem
							+ (foreign ? " It has the files of another dqlite library." : ""),
					((foreign || members.isEmpty()) ? "Choose an empty directory."
							: "Configure the address that the node had, which is one of "
									+ members.stream().map(NodeInfo::address).distinct().toList()
									+ ", or choose an empty directory.")
							+ " Nothing was changed.");
		}
		return new NodeIdentity(self.get().id(), self.get().address(), alone && !self.get().address().equals(address),
				State.MEMBER);
	}

}
