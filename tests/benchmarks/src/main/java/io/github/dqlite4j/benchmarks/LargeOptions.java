package io.github.dqlite4j.benchmarks;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The command line of {@link LargeDatabaseCheck}.
 *
 * @param megabytes the size of the table
 * @param operations what is measured
 * @param nodes the number of nodes, and of PostgreSQL servers
 * @param archive whether both databases have an archive
 * @param tool the jar or the class path of the tool
 * @param postgresql the script that starts PostgreSQL; empty to leave it out
 * @param nodeSettings further settings of the nodes
 */
record LargeOptions(int megabytes, List<LargeOperation> operations, int nodes, boolean archive, String tool,
		String postgresql, Map<String, String> nodeSettings) {

	static final String USAGE = """
			Options:
			  --megabytes N      the size of the table (1024)
			  --operations LIST  some of restart,backup,check,export,index,update,alter,vacuum,merge,restore,import (all)
			  --nodes N          1 or 3 (3)
			  --archive BOOLEAN  whether both databases have an archive (true)
			  --node KEY=VALUE   a setting of the nodes, which have memory=128MB; can be repeated
			  --tool PATH        the jar of the tool, or its class path
			  --postgresql FILE  the script that starts PostgreSQL, which is otherwise left out
			""";

	static LargeOptions of(Arguments arguments) {
		List<String> all = Stream.of(LargeOperation.values()).map(LargeOperation::label).toList();
		List<String> chosen = arguments.choices("--operations", String.join(",", all), all);
		String tool = arguments.last("--tool", "");
		if (tool.isEmpty()) {
			throw new IllegalArgumentException("The option --tool is missing.");
		}
		return new LargeOptions(arguments.count("--megabytes", 1024),
				Stream.of(LargeOperation.values()).filter((operation) -> chosen.contains(operation.label())).toList(),
				Integer.parseInt(arguments.choices("--nodes", "3", List.of("1", "3")).get(0)),
				Boolean.parseBoolean(arguments.choices("--archive", "true", List.of("true", "false")).get(0)), tool,
				arguments.last("--postgresql", ""), arguments.settings("--node"));
	}

	/**
	 * Estimate the bytes of disk space that the run needs at its peak.
	 */
	long diskSpace() {
		int holders = this.nodes + (this.archive ? 1 : 0);
		double copies = this.operations.stream().mapToDouble((operation) -> operation.copies(holders)).max().orElse(0);
		// the backup waits for its restore
		int backups = this.operations.contains(LargeOperation.RESTORE) ? 1 : 0;
		return (long) ((copies + backups) * this.megabytes) << 20;
	}

}
