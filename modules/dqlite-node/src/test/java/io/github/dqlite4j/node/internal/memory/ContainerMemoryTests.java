package io.github.dqlite4j.node.internal.memory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static io.github.dqlite4j.node.internal.memory.MemoryBudget.MEGABYTE;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests which limit of the cgroups counts as the memory of the container. In each case,
 * the right one is 64 MB.
 */
class ContainerMemoryTests {

	private static final String RIGHT = "67108864";

	private static final String NONE_IN_VERSION_1 = "9223372036854771712";

	@TempDir
	private Path root;

	@ParameterizedTest(name = "{0}")
	@CsvSource({ "own limit, /pod/app, pod/app, pod, 134217728", "limit of a parent, /pod/app, pod, pod/app, max",
			"lower limit of a parent, /pod/app, pod, pod/app, 134217728", "namespace, /, ., other, 1",
			"service in a namespace, /system.slice/app.service, ., system.slice/app.service, max",
			"namesake at the top, /box/system.slice, box, system.slice, 1" })
	void version2(String name, String cgroup, String limited, String other, String itsLimit) throws IOException {
		write("proc/self/cgroup", "0::" + cgroup);
		write("sys/fs/cgroup/" + other + "/memory.max", itsLimit);
		write("sys/fs/cgroup/" + limited + "/memory.max", RIGHT);
		assertThat(Hosting.containerMemory(this.root)).isEqualTo(64 * MEGABYTE);
	}

	@ParameterizedTest(name = "{0}")
	@CsvSource(delimiter = ';', value = { "limit of a parent; memory; /pod/app; pod; pod/app",
			"shared hierarchy; cpu,memory; /pod/app; pod; pod/app", "service in a namespace; memory; /app; .; app",
			"container without a namespace; memory; /docker/a; .; other",
			"service in such a container; memory; /docker/a/system.slice/app; system.slice; system.slice/app" })
	void version1(String name, String controllers, String cgroup, String limited, String other) throws IOException {
		write("proc/self/cgroup", "8:pids:/\n4:" + controllers + ":" + cgroup + "\n0::/");
		write("sys/fs/cgroup/" + controllers + "/" + other + "/memory.limit_in_bytes", NONE_IN_VERSION_1);
		write("sys/fs/cgroup/" + controllers + "/" + limited + "/memory.limit_in_bytes", RIGHT);
		assertThat(Hosting.containerMemory(this.root)).isEqualTo(64 * MEGABYTE);
	}

	@Test
	void version1TellsTheLimitOfAParentOutsideTheNamespace() throws IOException {
		write("proc/self/cgroup", "4:memory:/");
		write("sys/fs/cgroup/memory/memory.limit_in_bytes", NONE_IN_VERSION_1);
		write("sys/fs/cgroup/memory/memory.stat", "cache 4096\nhierarchical_memory_limit " + RIGHT);
		assertThat(Hosting.containerMemory(this.root)).isEqualTo(64 * MEGABYTE);
	}

	@ParameterizedTest
	@CsvSource({ "0::/, max", "0::/, ''", "0::/, 18446744073709551615", "0::/../outside, " + RIGHT, "garbage, 1" })
	void withoutALimitTheJvmDecides(String cgroup, String limit) throws IOException {
		long ofTheJvm = Hosting.containerMemory(this.root);
		write("proc/self/cgroup", cgroup);
		write("sys/fs/cgroup/memory.max", limit);
		assertThat(Hosting.containerMemory(this.root)).isEqualTo(ofTheJvm).isBetween(65 * MEGABYTE, 1L << 50);
	}

	private void write(String name, String text) throws IOException {
		Path file = this.root.resolve(name).normalize();
		Files.createDirectories(file.getParent());
		Files.writeString(file, text + "\n");
	}

}
