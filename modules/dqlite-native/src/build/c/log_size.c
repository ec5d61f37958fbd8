#include "log_size.h"

#include <limits.h>

#include "../raft/log.h"
#include "../raft/progress.h"
#include "../raft/uv_fs.h"
#include "peer_link.h"
#include "snapshot_pace.h"

/* It only changes when a snapshot has been written, so the thread that writes one may read it. */
static uint64_t trailing_bytes(const struct raft *r)
{
	return snapshot_pace_limit(r) / 2;
}

/* How many of `count` entries up to `last_index` fit into so many bytes */
static unsigned fitting(const struct raft *r, raft_index last_index, unsigned count, uint64_t limit)
{
	uint64_t bytes = 0;
	for (unsigned kept = 0; kept < count && kept < last_index; kept++) {
		const struct raft_entry *entry = logGet(r->log, last_index - kept);
		if (entry == NULL) {
			break;
		}
		bytes += entry->buf.len;
		if (bytes > limit) {
			return kept;
		}
	}
	return count;
}

unsigned log_size_trailing(const struct raft *r, raft_index last_index, unsigned trailing)
{
	return fitting(r, last_index, trailing, trailing_bytes(r));
}

/* Followers in the pipeline are left to send_window_trailing. A spare gets nothing new. */
static bool is_catching_up(struct raft *r, unsigned i)
{
	const struct raft_server *server = &r->configuration.servers[i];
	const int state = progressState(r, i);
	const bool gets_entries = server->role != RAFT_SPARE || server->id == r->leader_state.promotee_id;
	return (state == PROGRESS__SNAPSHOT || (state == PROGRESS__PROBE && gets_entries)) &&
	       peer_link(r->io, server->id, server->address) != NULL;
}

/* What a follower has confirmed is all that counts: it may still confirm an older snapshot than the last that was sent. */
unsigned log_size_with_needed(struct raft *r, raft_index last_index, unsigned trailing)
{
	raft_index first = last_index + 1;
	for (unsigned i = 0; r->state == RAFT_LEADER && i < r->configuration.n; i++) {
		if (is_catching_up(r, i) && progressMatchIndex(r, i) < first) {
			first = progressMatchIndex(r, i);
		}
	}
	const raft_index count = last_index + 1 - first;
	const unsigned needed = fitting(r, last_index, count < UINT_MAX ? (unsigned)count : UINT_MAX, snapshot_pace_limit(r));
	return needed > trailing ? needed : trailing;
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
