#include "container_room.h"

#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <unistd.h>

#include "base/freed_pages.h"
#include "src/server.h"

/* A container also counts the running code and the kernel's memory, and a large commit has buffers beside its pages. */
enum { MARGIN = 32 << 20 };

/* The resident memory of the process without its files, or 0 if that is not known */
static uint64_t anonymous_bytes(void)
{
	char text[128] = "";
	const int fd = open("/proc/self/statm", O_RDONLY | O_CLOEXEC);
	if (fd < 0) {
		return 0;
	}
	const ssize_t length = read(fd, text, sizeof text - 1);
	close(fd);
	uint64_t resident;
	uint64_t of_files;
	if (length <= 0 || sscanf(text, "%*s %" SCNu64 " %" SCNu64, &resident, &of_files) != 2 || resident < of_files) {
		return 0;
	}
	return (resident - of_files) * (uint64_t)sysconf(_SC_PAGESIZE);
}

uint64_t container_room_for_cache(struct dqlite_node *node, uint64_t cached)
{
	const struct node_limits *limits = &node->config.limits;
	const uint64_t taken = limits->container_memory != 0 && limits->workspace != 0 ? anonymous_bytes() : 0;
	if (taken == 0) {
		return UINT64_MAX;
	}
	const uint64_t needed = taken + workspace_spare(node) + MARGIN;
	uint64_t *earlier = &node->config.page_care.process_bytes;
	/* Much of such growth is free again, above all what Java's compiler has used, but the C library keeps it. */
	if (needed > limits->container_memory && taken > *earlier) {
		freed_pages_add(taken - *earlier);
	}
	*earlier = taken;
	return limits->container_memory + cached > needed ? limits->container_memory + cached - needed : 0;
}
