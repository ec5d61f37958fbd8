#include "log_size.h"

#include "hooks/snapshots/snapshot_pace.h"
#include "src/raft/log.h"
#include "src/raft/uv_fs.h"

/* The thread that writes a snapshot asks too. */
static uint64_t trailing_bytes(const struct raft *r)
{
	return snapshot_pace_limit(r) / 2;
}

unsigned log_size_trailing(const struct raft *r, raft_index last_index, unsigned trailing)
{
	uint64_t bytes = 0;
	for (unsigned kept = 0; kept < trailing && kept < last_index; kept++) {
		const struct raft_entry *entry = logGet(r->log, last_index - kept);
		if (entry == NULL) {
			break;
		}
		bytes += entry->buf.len;
		if (bytes > trailing_bytes(r)) {
			return kept;
		}
	}
	return trailing;
}

/* The last entry of the newest file that the snapshot contains and that is beyond the limit, or 0 */
static raft_index last_entry_beyond_limit(struct uv *uv, const struct uvSegmentInfo *files, size_t count,
					  raft_index last_index)
{
	uint64_t bytes = 0;
	for (size_t i = count; i-- > 0;) {
		off_t size;
		char ignored[RAFT_ERRMSG_BUF_SIZE];
		if (files[i].is_open || files[i].end_index > last_index ||
		    UvFsFileSize(uv->dir, files[i].filename, &size, ignored) != 0) {
			continue;
		}
		bytes += (uint64_t)size;
		if (bytes > trailing_bytes(uv->io->data)) {
			return files[i].end_index;
		}
	}
	return 0;
}

int log_size_delete_files(struct uv *uv, struct uvSegmentInfo *files, size_t count, raft_index last_index,
			  size_t trailing, char *error)
{
	const raft_index beyond = last_entry_beyond_limit(uv, files, count, last_index);
	if (beyond != 0 && last_index - beyond < trailing) {
		/* No trailing entries would mean all files, so this keeps one entry up to the next one. */
		return uvSegmentKeepTrailing(uv, files, count, beyond + 1, 1, error);
	}
	return uvSegmentKeepTrailing(uv, files, count, last_index, trailing, error);
}
