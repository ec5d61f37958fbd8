package io.github.dqlite4j.tool.cluster.internal;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.internal.ReaderId;
import io.github.dqlite4j.client.internal.ReaderTable;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.tls.ClientTls;
import io.github.dqlite4j.client.tls.TlsOptions;
import io.github.dqlite4j.tool.cli.ClusterOptions;
import io.github.dqlite4j.tool.cli.CommandFailure;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.cli.Output;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code reader}: adds, lists and withdraws readers.
 */
@Command(name = "reader", description = { "Print a reader's token: a password that can only query.",
		"Adds the reader to the cluster unless it exists. Without a name, lists the readers. Needs DQLITE_SECRET." })
public final class ReaderCommand implements Callable<Integer> {

	private static final long PAUSE_MILLIS = 100;

	@Mixin
	private final ClusterOptions options = new ClusterOptions();

	@Mixin
	private final Output output = new Output();

	@Parameters(arity = "0..1", paramLabel = "NAME", description = "Name of the reader, in lower case.")
	private @Nullable String name;

	@Option(names = "--withdraw", description = "Make its token invalid for good, and close its connections.")
	private boolean withdraw;

	@Override
	public Integer call() throws IOException, EngineException, InterruptedException {
		TlsOptions tls = this.options.cluster().options().tls();
		if (tls == null || !new ClientTls(tls).hasSecret()) {
			throw new CommandFailure(ExitStatus.USAGE,
					"readers are managed with the secret of the cluster: set DQLITE_SECRET to that secret alone", null);
		}
		ClusterAdministration cluster = this.options.administration();
		if (this.withdraw) {
			withdraw(cluster, named().name());
		}
		else if (this.name != null) {
			ReaderId reader = find(cluster.readersAfter(ReaderTable.add(named())), this.name);
			String token = new ClientTls(tls).tokenOf(reader);
			this.output.say(token);
			if (this.output.isJson()) {
				this.output.row(Map.of("name", reader.name(), "token", token));
			}
		}
		else {
			this.output
				.rows(cluster.readersAfter(List.of()).stream().map((reader) -> Map.of("name", reader.name())).toList());
		}
		return ExitStatus.OK;
	}

	private ReaderId named() {
		try {
			return ReaderId.random((this.name != null) ? this.name : "");
		}
		catch (IllegalArgumentException ex) {
			throw new CommandFailure(ExitStatus.USAGE, String.valueOf(ex.getMessage()), ex);
		}
	}

	private static ReaderId find(List<ReaderId> readers, String name) {
		return readers.stream()
			.filter((reader) -> reader.name().equals(name))
			.findFirst()
			.orElseThrow(() -> new CommandFailure(
					"The cluster has no reader " + name + ". 'dqlite reader' lists its readers."));
	}

	private void withdraw(ClusterAdministration cluster, String name)
			throws IOException, EngineException, InterruptedException {
		cluster.readersAfter(ReaderTable.remove(find(cluster.readersAfter(List.of()), name)));
		Deadline deadline = Deadline.after(this.options.timeout());
		while (cluster.connections().stream().anyMatch((each) -> each.client().startsWith("reader " + name + ": "))) {
			if (deadline.isOver()) {
				throw new CommandFailure("The reader " + name
						+ " is withdrawn, but its connections have not ended yet. See 'dqlite connections'.");
			}
			Thread.sleep(PAUSE_MILLIS);
		}
		this.output.say("Withdrew the reader " + name + ". It has no connections any more.");
		if (this.output.isJson()) {
			this.output.row(Map.of("name", name));
		}
	}

}
