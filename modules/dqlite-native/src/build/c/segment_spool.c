#include "segment_spool.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <unistd.h>

void segment_spool_link(const struct uv *uv, const struct uvSegmentInfo *segments, size_t count, raft_index last_index)
{
	for (size_t i = 0; i < count && !segments[i].is_open && segments[i].end_index <= last_index; i++) {
		char source[PATH_MAX];
		char target[PATH_MAX];
		snprintf(source, sizeof source, "%s/%s", uv->dir, segments[i].filename);
		snprintf(target, sizeof target, "%s/archive-spool/incoming/%s", uv->dir, segments[i].filename);
		if (link(source, target) != 0 && errno != EEXIST) {
			return;
		}
	}
}
