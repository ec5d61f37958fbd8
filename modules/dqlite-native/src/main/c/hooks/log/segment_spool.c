#include "segment_spool.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

/* There is no spool, or it can't have a hard link to this file. */
static bool is_refusal(int error)
{
	return error == ENOENT || error == ENOTDIR || error == EACCES || error == EPERM || error == EOPNOTSUPP || error == ENOSYS ||
	       error == EXDEV;
}

int segment_spool_link(const struct uv *uv, const struct uvSegmentInfo *segments, size_t count, raft_index last_index, char *error)
{
	for (size_t i = 0; i < count && !segments[i].is_open && segments[i].end_index <= last_index; i++) {
		char source[PATH_MAX];
		char target[PATH_MAX];
		snprintf(source, sizeof source, "%s/%s", uv->dir, segments[i].filename);
		snprintf(target, sizeof target, "%s/archive-spool/incoming/%s", uv->dir, segments[i].filename);
		if (link(source, target) == 0 || errno == EEXIST) {
			continue;
		}
		if (is_refusal(errno)) {
			return 0;
		}
		ErrMsgPrintf(error, "link into archive-spool: %s", strerror(errno));
		return RAFT_IOERR;
	}
	return 0;
}
