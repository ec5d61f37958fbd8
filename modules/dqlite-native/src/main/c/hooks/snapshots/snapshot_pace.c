#include "snapshot_pace.h"

#include "base/freed_pages.h"
#include "src/raft.h"
#include "src/raft/log.h"
#include "src/raft/uv.h"
#include "src/server.h"

/* of raft/replication.c */
bool shouldTakeSnapshot(struct raft *r);
int takeSnapshot(struct raft *r);

enum { NEGLIGIBLE_BYTES = 16 << 20, PART_OF_WORKSPACE = 8 };

enum {
	/* about what an entry takes in memory, however short it is */
	SMALLEST_ENTRY = 512,
	DEFAULT_THRESHOLD = 512,
	END_OF_SEGMENT = UV__MAX_SEGMENT_SIZE / 16,
};

/* Before the log has grown by this much, a snapshot costs more than it saves. */
static uint64_t least_growth(const struct raft *r)
{
	return r->snapshot.pace.size / 8;
}

/* 0 stands for no limit. */
static uint64_t stricter(uint64_t a, uint64_t b)
{
	return a != 0 && (b == 0 || a < b) ? a : b != 0 ? b : UINT64_MAX;
}

uint64_t snapshot_pace_limit(const struct raft *r)
{
	const struct config *config = &((const struct dqlite_node *)r->data)->config;
	return stricter(config->limits.log_size, config->disk_room.for_log);
}

/*
 * A snapshot closes the open segment, and each segment is written twice, first with zeros. So with a log-size of 8 MiB, a snapshot
 * that came just after the first segment is full would cost 24 MiB of writes to the log instead of 16.
 */
static uint64_t most_growth(const struct raft *r)
{
	const uint64_t limit = snapshot_pace_limit(r);
	return limit % UV__MAX_SEGMENT_SIZE == 0 ? limit - END_OF_SEGMENT : limit;
}

/* The default number of entries fills a segment with whole pages, but only a tenth of it with changes. A lower setting is obeyed. */
static bool has_enough_entries(const struct raft *r)
{
	const bool wastes_segment = r->snapshot.pace.surplus != 0 && snapshot_pace_growth(r) < UV__MAX_SEGMENT_SIZE - END_OF_SEGMENT;
	return r->last_applied - logSnapshotIndex(r->log) >= r->snapshot.threshold && (!wastes_segment || r->snapshot.threshold < DEFAULT_THRESHOLD);
}

static uint64_t growth_by(uint64_t entries, int64_t surplus)
{
	return entries + (surplus > 0 ? (uint64_t)surplus : 0);
}

uint64_t snapshot_pace_growth(const struct raft *r)
{
	return growth_by(r->snapshot.pace.applied, r->snapshot.pace.surplus);
}

void snapshot_pace_add_changes(struct snapshot_pace *pace, uint64_t entry, uint64_t pages)
{
	pace->surplus += (int64_t)(pages > 0 ? pages : SMALLEST_ENTRY) - (int64_t)entry;
}

uint64_t snapshot_pace_last_index(const struct raft *r)
{
	return r->snapshot.pending.term != 0 ? r->snapshot.pending.index : logSnapshotIndex(r->log);
}

bool snapshot_pace_is_due(const struct raft *r)
{
	if (r->last_applied <= logSnapshotIndex(r->log)) {
		return false;
	}
	if (snapshot_retry_is_needed(r)) {
		return snapshot_retry_is_due(r);
	}
	const uint64_t growth = snapshot_pace_growth(r);
	return r->snapshot.pace.is_wanted || growth >= most_growth(r) || (has_enough_entries(r) && growth >= least_growth(r));
}

bool snapshot_pace_is_much_more(uint64_t bytes, uint64_t than)
{
	return bytes > than + than / 4 + NEGLIGIBLE_BYTES;
}

bool snapshot_pace_is_overdue(const struct raft *r)
{
	const uint64_t on_disk = ((const struct dqlite_node *)r->data)->config.disk_room.for_log;
	const uint64_t share = stricter(member_memory_smallest(r) / PART_OF_WORKSPACE, on_disk + on_disk / 4);
	return snapshot_pace_growth(r) > share && snapshot_pace_growth(r) > snapshot_pace_limit(r);
}

bool snapshot_pace_holds_backlog(struct raft *r)
{
	return r->commit_index > r->last_applied + 1 && snapshot_pace_is_overdue(r) && (r->snapshot.pending.term != 0 || shouldTakeSnapshot(r));
}

void dqlite_node_request_snapshot(dqlite_node *node)
{
	node->config.wants_snapshot = true;
}

void snapshot_pace_watch(struct raft *r, uint64_t data)
{
	struct config *config = &((struct dqlite_node *)r->data)->config;
	struct snapshot_pace *pace = &r->snapshot.pace;
	pace->is_wanted |= snapshot_pace_is_much_more(pace->size, config->has_whole_snapshot ? 0 : data) && r->snapshot.late.data == NULL;
	config->has_whole_snapshot = false;
	if (r->snapshot.pending.term == 0 && atomic_exchange(&config->wants_snapshot, false)) {
		pace->is_wanted |= r->last_applied > logSnapshotIndex(r->log);
	}
	if (shouldTakeSnapshot(r)) {
		takeSnapshot(r);
	}
}

void snapshot_pace_begin(struct snapshot_pace *pace)
{
	pace->pending = pace->applied;
	pace->pending_surplus = pace->surplus;
}

void snapshot_pace_restart(struct snapshot_pace *pace, const struct raft_snapshot *snapshot)
{
	freed_pages_add(growth_by(pace->pending, pace->pending_surplus));
	*pace = (struct snapshot_pace){ .applied = pace->applied - pace->pending, .surplus = pace->surplus - pace->pending_surplus };
	for (unsigned i = 0; i < snapshot->n_bufs; i++) {
		pace->size += snapshot->bufs[i].len;
	}
}
