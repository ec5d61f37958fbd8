#include "entry_time.h"

#include <time.h>

#include "src/lib/serialize.h"
#include "src/raft.h"

uint64_t entry_time_now(void)
{
	struct timespec now;
	if (clock_gettime(CLOCK_REALTIME, &now) != 0 || now.tv_sec < 0) {
		return 0;
	}
	return (uint64_t)now.tv_sec * 1000000 + (uint64_t)now.tv_nsec / 1000;
}

bool entry_time_append(struct raft_buffer *entry)
{
	const uint64_t now = entry_time_now();
	char *longer = raft_realloc(entry->base, entry->len + sizeof now);
	if (longer == NULL) {
		return false;
	}
	char *end = longer + entry->len;
	uint64__encode(&now, &end);
	entry->base = longer;
	entry->len += sizeof now;
	return true;
}
