package io.github.dqlite4j.tool.node;

import java.io.Console;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;

import io.github.dqlite4j.node.ClusterRecovery;
import io.github.dqlite4j.node.ClusterRecovery.Salvage;
import io.github.dqlite4j.node.internal.repair.StoppedNode;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.NodeRole;
import io.github.dqlite4j.tool.cli.CommandFailure;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.cli.Interaction;
import io.github.dqlite4j.tool.cli.Output;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code recover}: creates a new cluster after the loss of the quorum.
 */
@Command(name = "recover", description = {
		"Create a new cluster from the remaining data when more than half of the voters are permanently lost"
				+ " or damaged, or when the addresses of all nodes change. Of a damaged log, the part that can be read is kept."
				+ " If pages are damaged, all other rows are saved, and the tables that have lost rows are named.",
		"Stop all nodes first and copy all remaining data directories to one machine. The node with the most recent"
				+ " data becomes the only member of the cluster. The other nodes then join it with empty directories. Run the"
				+ " command only once." })
public final class RecoverCommand implements Callable<Integer> {

	@Mixin
	private final Output output = new Output();

	@Parameters(paramLabel = "DIRECTORY", arity = "1..*",
			description = "Data directories, or directories that contain them.")
	private List<Path> directories = new ArrayList<>();

	@Option(names = "--yes", description = "Do not ask for confirmation.")
	private boolean yes;

	@Option(names = "--dry-run", description = "Show what would be done, but change nothing.")
	private boolean dryRun;

	@Option(names = "--library", paramLabel = "FILE",
			description = "Path of libdqlite. Default: the bundled library, or else that of the system.")
	private @Nullable Path library;

	@Override
	public Integer call() throws IOException {
		Set<Path> found = new LinkedHashSet<>();
		for (Path root : this.directories) {
			found.addAll(StoppedNode.find(root));
		}
		try (ClusterRecovery recovery = ClusterRecovery.of(List.copyOf(found))) {
			announce(recovery);
			Salvage salvage = salvage(recovery);
			if (!this.dryRun) {
				confirm();
				recovery.run(this.library);
				whatNow(recovery);
			}
			if (this.output.isJson()) {
				this.output.row(describe(recovery, salvage));
			}
			return ExitStatus.OK;
		}
	}

	private void announce(ClusterRecovery recovery) {
		for (StoppedNode node : recovery.nodes()) {
			this.output.say(node.directory() + ": node " + Long.toUnsignedString(node.id()) + " at " + node.address()
					+ ", last entry " + node.last());
			node.problems().forEach((problem) -> this.output.say("  " + problem));
		}
		StoppedNode survivor = recovery.survivor();
		this.output.say("");
		this.output.say("The most recent data is in " + survivor.directory()
				+ ". This node becomes the only member of the cluster.");
		List<NodeInfo> missing = recovery.missingVoters();
		if (survivor.hasDamagedPages() && !recovery.mayLoseData()) {
			this.output.say("Its log has all acknowledged transactions.");
		}
		else if (recovery.hasQuorum()) {
			this.output
				.say("The data directories of more than half of the voters are here, so no acknowledged data is lost."
						+ (canStart(recovery)
								? " If these nodes can be started at their addresses, start them instead of running a recovery."
								: ""));
		}
		else if (!recovery.mayLoseData()) {
			this.output.say("Both voters have stored each transaction, so no acknowledged data is lost.");
		}
		else {
			announceLoss(recovery, missing);
		}
		if (!others(recovery).isEmpty()) {
			this.output.say("Never start the other nodes again with their current data.");
		}
	}

	private Salvage salvage(ClusterRecovery recovery) throws IOException {
		StoppedNode survivor = recovery.survivor();
		if (!survivor.hasDamagedPages()) {
			return recovery.salvage(this.library);
		}
		this.output.say("");
		this.output.say("Saving the rows around the damaged pages, to find out what is lost...");
		Salvage salvage = recovery.salvage(this.library);
		if (salvage.losses().isEmpty()) {
			this.output.say("The damaged pages cost no row.");
		}
		salvage.losses().forEach((loss) -> this.output.say("DATA LOSS: " + loss));
		salvage.remarks().forEach(this.output::say);
		if (!salvage.losses().isEmpty()) {
			this.output.say("The archive, a backup or another member may still have what is lost.");
		}
		this.output.say("The damaged files are kept in " + survivor.directory().resolve("set-aside") + ".");
		return salvage;
	}

	/**
	 * A node with damaged files waits for a leader, and does not help to elect one.
	 */
	private static boolean canStart(ClusterRecovery recovery) {
		List<Long> sound = recovery.nodes()
			.stream()
			.filter((node) -> node.problems().isEmpty())
			.map(StoppedNode::id)
			.toList();
		List<NodeInfo> voters = recovery.survivor()
			.members()
			.stream()
			.filter((member) -> member.role() == NodeRole.VOTER)
			.toList();
		return 2 * voters.stream().filter((voter) -> sound.contains(voter.id())).count() > voters.size();
	}

	private void announceLoss(ClusterRecovery recovery, List<NodeInfo> missing) {
		StoppedNode survivor = recovery.survivor();
		long last = survivor.last().index();
		if (recovery.lastWritten() > last) {
			this.output.say("DATA LOSS: the log can be read up to entry " + last + ", but went at least to entry "
					+ recovery.lastWritten() + ". The transactions of these " + (recovery.lastWritten() - last)
					+ " entries, and all later ones, are lost.");
		}
		else if (!survivor.hasAllEntries()) {
			this.output.say("DATA LOSS: the log can be read up to entry " + last
					+ ". All later transactions are lost. It is unknown how many there were.");
		}
		if (!survivor.hasAllEntries()) {
			this.output.say("The databases return to their state after entry " + last
					+ ". The damaged files are kept in " + survivor.directory().resolve("set-aside") + ".");
		}
		List<NodeInfo> others = missing.stream().filter((voter) -> voter.id() != survivor.id()).toList();
		if (!others.isEmpty()) {
			this.output.say("DATA LOSS: the data directories of the voters " + addresses(others)
					+ " are missing or damaged. Transactions that they acknowledged after " + survivor.last()
					+ " without this node are lost. It is unknown whether there were any."
					+ " If you can save one of their directories, copy it here first.");
		}
		this.output.say("If the cluster has an archive, first run 'dqlite archive URL'."
				+ " If its current history has a last entry after " + last
				+ ", start the cluster from the archive instead.");
	}

	private void confirm() {
		if (this.yes) {
			return;
		}
		Console console = System.console();
		if (console == null || !Interaction.isTerminal()) {
			throw new CommandFailure("Nothing was changed: confirmation requires a terminal. Use --yes to continue.");
		}
		PrintWriter writer = console.writer();
		writer.print("Type 'recover' to continue: ");
		writer.flush();
		if (!"recover".equals(console.readLine())) {
			throw new CommandFailure("Nothing was changed.");
		}
	}

	private void whatNow(ClusterRecovery recovery) {
		StoppedNode survivor = recovery.survivor();
		this.output.say("");
		this.output.say("The recovery is complete. Next steps:");
		this.output.say("1. Start the node in " + survivor.directory() + ", at its address " + survivor.address()
				+ " or at a new one" + (others(recovery).isEmpty() ? "" : ", with all nodes in --join")
				+ ", and check the data.");
		if (others(recovery).isEmpty()) {
			this.output.say("2. Check the disk. If a backup is more recent than this data, restore it."
					+ " 'dqlite restore --missing-rows' puts lost rows back from an older one.");
			return;
		}
		this.output
			.say("2. On each of the other nodes (" + addresses(others(recovery)) + "), move the data directory away and"
					+ " start the node with an empty one and --join " + survivor.address() + " (or the new address).");
		this.output.say("3. Delete the old directories when you have checked the application.");
	}

	private static List<NodeInfo> others(ClusterRecovery recovery) {
		return recovery.survivor()
			.members()
			.stream()
			.filter((member) -> member.id() != recovery.survivor().id())
			.toList();
	}

	private static String addresses(List<NodeInfo> members) {
		return members.stream().map(NodeInfo::address).collect(Collectors.joining(", "));
	}

	private Map<String, Object> describe(ClusterRecovery recovery, Salvage salvage) {
		Map<String, Object> row = new LinkedHashMap<>();
		StoppedNode survivor = recovery.survivor();
		row.put("recovered", !this.dryRun);
		row.put("directory", survivor.directory().toString());
		row.put("address", survivor.address());
		row.put("last_term", survivor.last().term());
		row.put("last_index", survivor.last().index());
		row.put("lost_entries", recovery.mayLoseData() ? recovery.lastWritten() - survivor.last().index() : 0);
		row.put("tables_with_lost_rows",
				salvage.tables()
					.entrySet()
					.stream()
					.flatMap((database) -> database.getValue()
						.stream()
						.map((table) -> new TreeMap<>(Map.of("database", database.getKey(), "table", table))))
					.toList());
		row.put("losses", salvage.losses());
		row.put("remarks", salvage.remarks());
		row.put("problems", recovery.nodes().stream().flatMap((node) -> node.problems().stream()).toList());
		row.put("quorum_of_directories", recovery.hasQuorum());
		row.put("missing_voters", recovery.missingVoters().stream().map(NodeInfo::address).toList());
		row.put("others", others(recovery).stream().map(NodeInfo::address).toList());
		return row;
	}

}
