#include "snapshot_pace.h"

#include "../raft.h"
#include "../raft/log.h"
#include "../server.h"
#include "freed_pages.h"

/* Before the log has grown by this much, a snapshot costs more than it saves. */
static uint64_t least_growth(const struct raft *r)
{
	return r->snapshot.pace.size / 8;
}

uint64_t snapshot_pace_limit(const struct raft *r)
{
	const uint64_t setting = ((const struct dqlite_node *)r->data)->config.limits.log_size;
	if (setting == 0) {
		return UINT64_MAX;
	}
	return setting > least_growth(r) ? setting : least_growth(r);
}

bool snapshot_pace_is_due(const struct raft *r)
{
	if (r->last_applied <= logSnapshotIndex(r->log)) {
		return false;
	}
	if (snapshot_retry_is_needed(r)) {
		return snapshot_retry_is_due(r);
	}
	const bool has_enough_entries = r->last_applied - logSnapshotIndex(r->log) >= r->snapshot.threshold;
	return r->snapshot.pace.applied >= (has_enough_entries ? least_growth(r) : snapshot_pace_limit(r));
}

void snapshot_pace_restart(struct snapshot_pace *pace, const struct raft_snapshot *snapshot)
{
	freed_pages_add(pace->pending);
	*pace = (struct snapshot_pace){ .applied = pace->applied - pace->pending };
	for (unsigned i = 0; i < snapshot->n_bufs; i++) {
		pace->size += snapshot->bufs[i].len;
	}
}
