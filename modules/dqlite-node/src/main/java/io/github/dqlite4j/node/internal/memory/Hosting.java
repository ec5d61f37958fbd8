package io.github.dqlite4j.node.internal.memory;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.OperatingSystemMXBean;
import com.sun.management.VMOption;
import com.sun.management.VMOption.Origin;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import static io.github.dqlite4j.node.internal.memory.MemoryBudget.MEGABYTE;

/**
 * How a node is run, and therefore how much of the container's memory Java leaves it.
 * Beside its heap, a JVM needs memory for classes, compiled code and threads. Those
 * amounts are fixed here, because a node starts before most classes are loaded.
 */
public enum Hosting {

	/**
	 * In a JVM that runs nothing else.
	 */
	STAND_ALONE(128),

	/**
	 * In the JVM of an application with Spring, Hibernate and a web server.
	 */
	EMBEDDED(252),

	/**
	 * In a second JVM that such an application starts.
	 */
	SUPERVISED(252 + 160);

	private static final Logger logger = LoggerFactory.getLogger(Hosting.class);

	/**
	 * The garbage collector's tables take about this part of the heap's size.
	 */
	private static final int COLLECTOR_PART = 32;

	/**
	 * Many JVMs may take nearly all memory, but never do. Their nodes get this part.
	 */
	private static final int LEAST_PART = 4;

	private static final long UNKNOWN = Long.MAX_VALUE;

	private final long besideHeap;

	Hosting(long megabytes) {
		this.besideHeap = megabytes * MEGABYTE;
	}

	/**
	 * Return the budget of a node without the setting {@code memory}.
	 * @return the budget
	 */
	public MemoryBudget budget() {
		long container = containerMemory();
		if (container == UNKNOWN) {
			logger.warn("The dqlite node has no memory budget, because this Java runtime lacks the module"
					+ " jdk.management. Add that module, or give the node the setting memory.");
			return new MemoryBudget(0);
		}
		return budget(container, Runtime.getRuntime().maxMemory());
	}

	MemoryBudget budget(long container, long heap) {
		long java = heap + heap / COLLECTOR_PART + this.besideHeap;
		long least = Math.max(container / LEAST_PART, MemoryBudget.SMALLEST);
		if (container - java < least) {
			logger.warn("Java may take {} MB of the {} MB of this machine or container, with a heap of {} MB, and the"
					+ " dqlite node may take {} MB. If both do, the process is killed. Lower -Xmx, add memory, or give"
					+ " the node a smaller budget with the setting memory.", java / MEGABYTE, container / MEGABYTE,
					heap / MEGABYTE, least / MEGABYTE);
		}
		return new MemoryBudget(Math.max(container - java, least) / MEGABYTE * MEGABYTE);
	}

	/**
	 * Return the lowest limit of the process's cgroup and its parents, or else the memory
	 * of the machine.
	 * @return bytes, and no more than {@code -XX:MaxRAM}; {@link Long#MAX_VALUE} if the
	 * runtime lacks the module that knows it
	 */
	public static long containerMemory() {
		return containerMemory(Path.of("/"));
	}

	static long containerMemory(Path root) {
		try {
			long ofTheJvm = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
			return Math.min(Math.min(ofTheJvm, maxRam()), cgroupLimit(root));
		}
		catch (NoClassDefFoundError ex) {
			return UNKNOWN;
		}
	}

	private static long cgroupLimit(Path root) {
		Cgroups cgroups = Cgroups.of(root, "memory");
		// only version 1 also tells the limit of parents that are hidden from a container
		long version1 = Math.min(cgroups.lowest("memory.limit_in_bytes", ""),
				cgroups.lowest("memory.stat", "hierarchical_memory_limit"));
		return Math.min(version1, cgroups.lowest("memory.max", ""));
	}

	private static long maxRam() {
		try {
			HotSpotDiagnosticMXBean hotSpot = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
			VMOption option = (hotSpot != null) ? hotSpot.getVMOption("MaxRAM") : null;
			if (option != null && option.getOrigin() != Origin.DEFAULT && option.getOrigin() != Origin.ERGONOMIC) {
				return Long.parseLong(option.getValue());
			}
		}
		catch (IllegalArgumentException ex) {
			logger.debug("This JVM has no option MaxRAM", ex);
		}
		return Long.MAX_VALUE;
	}

}
