package io.github.dqlite4j.spring.internal.cluster;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.github.dqlite4j.client.internal.DataUsage;
import io.github.dqlite4j.client.internal.NodeReport;
import io.github.dqlite4j.node.internal.memory.NodeMemory;
import io.github.dqlite4j.spring.internal.node.LocalNode;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.BaseUnits;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Metrics of the embedded node: its disk space and the memory of the process, most of
 * which is outside the Java heap.
 */
public final class NodeMetrics implements MeterBinder {

	private static final Logger logger = LoggerFactory.getLogger(NodeMetrics.class);

	private static final Pattern RESIDENT = Pattern.compile("VmRSS:\\s+(\\d+) kB");

	private static final long KIBIBYTE = 1024;

	private final LocalNode node;

	private final ClusterMonitor monitor;

	/**
	 * Create the meters for the embedded node.
	 */
	public NodeMetrics(LocalNode node, ClusterMonitor monitor) {
		this.node = node;
		this.monitor = monitor;
	}

	@Override
	public void bindTo(MeterRegistry registry) {
		Gauge.builder("dqlite.node.leader", this, NodeMetrics::leads)
			.description("Whether the embedded node is the leader: 1 or 0")
			.strongReference(true)
			.register(registry);
		Gauge.builder("dqlite.node.data.size", this, NodeMetrics::dataSize)
			.description("Size of the files in the data directory, without the holes in the page file")
			.baseUnit(BaseUnits.BYTES)
			.strongReference(true)
			.register(registry);
		Gauge.builder("dqlite.node.snapshot.size", this, NodeMetrics::snapshotSize)
			.description("Size of the largest snapshot on disk; 0 if there is none")
			.baseUnit(BaseUnits.BYTES)
			.strongReference(true)
			.register(registry);
		Gauge.builder("dqlite.node.disk.total", this, NodeMetrics::diskTotal)
			.description("Size of the disk of the data directory")
			.baseUnit(BaseUnits.BYTES)
			.strongReference(true)
			.register(registry);
		Gauge.builder("dqlite.node.disk.free", this, NodeMetrics::diskFree)
			.description("Free space on the disk of the data directory")
			.baseUnit(BaseUnits.BYTES)
			.strongReference(true)
			.register(registry);
		Gauge.builder("dqlite.node.process.memory", this, NodeMetrics::processMemory)
			.description("Resident memory of the process and its children, with the engine and the JVM")
			.baseUnit(BaseUnits.BYTES)
			.strongReference(true)
			.register(registry);
	}

	private double leads() {
		ClusterView view = this.monitor.view();
		return (view != null && view.lostAt() == null && this.node.address().equals(view.leader())) ? 1 : 0;
	}

	private double dataSize() {
		File directory = this.node.dataDirectory().toFile();
		return directory.isDirectory() ? size(directory) - holes(new File(directory, "pages")) : Double.NaN;
	}

	/**
	 * The page file keeps its length when pages are freed. Java can't count the blocks of
	 * a file, but the engine reports them.
	 */
	private long holes(File pages) {
		NodeReport report = this.monitor.condition().reports().get(this.node.address().toString());
		DataUsage data = (report != null) ? report.data() : null;
		return (data != null && data.pages() != null) ? Math.max(0, pages.length() - data.pages().onDisk()) : 0;
	}

	/**
	 * Snapshots and segments may be deleted at any time, and then have the length 0.
	 */
	private static long size(File file) {
		File[] content = file.listFiles();
		if (content == null) {
			return file.length();
		}
		return Stream.of(content)
			.filter((entry) -> !entry.isDirectory() || !Files.isSymbolicLink(entry.toPath()))
			.mapToLong(NodeMetrics::size)
			.sum();
	}

	private double snapshotSize() {
		try {
			return NodeMemory.snapshotOnDisk(this.node.dataDirectory());
		}
		catch (IOException ex) {
			return unknown("snapshot in " + this.node.dataDirectory(), ex);
		}
	}

	private double diskFree() {
		try {
			return Files.getFileStore(this.node.dataDirectory()).getUsableSpace();
		}
		catch (IOException ex) {
			return unknown("disk of " + this.node.dataDirectory(), ex);
		}
	}

	private double diskTotal() {
		try {
			return Files.getFileStore(this.node.dataDirectory()).getTotalSpace();
		}
		catch (IOException ex) {
			return unknown("disk of " + this.node.dataDirectory(), ex);
		}
	}

	/**
	 * The node may run in a child process, which counts against the same limit.
	 */
	private double processMemory() {
		try {
			return resident("self") + ProcessHandle.current().children().mapToLong(NodeMetrics::residentIfAlive).sum();
		}
		catch (IOException ex) {
			return unknown("memory of the process", ex);
		}
	}

	private static long residentIfAlive(ProcessHandle child) {
		try {
			return resident(Long.toString(child.pid()));
		}
		catch (IOException ex) {
			// it has ended since it was listed
			return 0;
		}
	}

	private static long resident(String process) throws IOException {
		Path status = Path.of("/proc", process, "status");
		return Files.readAllLines(status)
			.stream()
			.map(RESIDENT::matcher)
			.filter(Matcher::matches)
			.mapToLong((line) -> Long.parseLong(line.group(1)) * KIBIBYTE)
			.findFirst()
			.orElseThrow(() -> new IOException(status + " contains no VmRSS"));
	}

	private static double unknown(String what, IOException cause) {
		logger.debug("The {} can't be measured", what, cause);
		return Double.NaN;
	}

}
