#include "conflicting_log.h"

#include "src/raft/heap.h"
#include "src/raft/uv.h"

/* In the order of the engine's own removal of entries, whose remains the check at the start knows. */
static int remove_from(struct uv *uv, struct uvSegmentInfo *segments, size_t count, raft_index index, char *error)
{
	int rv = log_progress_ends_at(uv, index - 1);
	if (rv == 0 && segments[0].first_index < index) {
		rv = uvSegmentTruncate(uv, &segments[0], index);
	}
	for (size_t i = count; rv == 0 && i-- > 0;) {
		rv = segments[i].is_open ? 0 : UvFsRemoveFile(uv->dir, segments[i].filename, error);
	}
	return rv == 0 ? UvFsSyncDir(uv->dir, error) : rv;
}

int conflicting_log_remove(struct uv *uv, uint64_t snapshot_index, char *error)
{
	struct uvSnapshotInfo *snapshots;
	struct uvSegmentInfo *segments;
	size_t snapshot_count;
	size_t count;
	int rv = UvList(uv->dir, &snapshots, &snapshot_count, &segments, &count, error);
	if (rv != 0) {
		return rv;
	}
	for (size_t i = 0; i < count; i++) {
		if (!segments[i].is_open && segments[i].end_index >= snapshot_index) {
			rv = remove_from(uv, &segments[i], count - i, snapshot_index, error);
			break;
		}
	}
	RaftHeapFree(snapshots);
	RaftHeapFree(segments);
	return rv;
}
