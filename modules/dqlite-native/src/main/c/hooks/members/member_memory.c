#include "member_memory.h"

#include "hooks/node/workspace.h"
#include "src/raft.h"
#include "src/raft/log.h"
#include "src/raft/progress.h"

/* Bits of the features. The lowest are left to dqlite, patience.c has bit 3, and catch_up.h bit 6. */
/* In the answer to a pulse, leases have the upper half. */
enum { BUSY = 1 << 4, ON_DISK = 1 << 5, SETTLED = 1 << 7, SHIFT = 8, DISK_SHIFT = 32, UNLIMITED = 0xffffff };

enum { LARGE_PART = 8, LONGEST_BACKLOG = 4 << 20, MOST_IN_BACKLOG = 2048 };

/* The tables of pages take 1/512 of the data, and may take a quarter of the workspace. A backup must stay below 32 GiB. */
enum { DATA_PER_WORKSPACE = 128, MOST_MEGABYTES = 28 << 10 };

static uint64_t smaller_known(uint64_t a, uint64_t b)
{
	return a != 0 && (b == 0 || a < b) ? a : b;
}

/* In bytes, for a workspace in megabytes. Data that fits into the memory is always allowed. */
static uint64_t quota_of(uint64_t workspace, bool is_on_disk)
{
	if (workspace == 0 || workspace == UNLIMITED) {
		return workspace == 0 ? 0 : UINT64_MAX;
	}
	const uint64_t in_memory = workspace_for_pages(workspace << 20);
	const uint64_t on_disk = smaller_known(workspace * DATA_PER_WORKSPACE, MOST_MEGABYTES) << 20;
	return is_on_disk && on_disk > in_memory ? on_disk : in_memory;
}

void member_memory_start(struct raft *r, uint64_t workspace, bool is_on_disk)
{
	r->member_memory = (struct member_memory){ .own = smaller_known(workspace >> 20, UNLIMITED), .is_on_disk = is_on_disk };
}

void member_memory_set_disk(struct raft *r, uint64_t bytes)
{
	const bool has_quota = r->member_memory.own != UNLIMITED;
	r->member_memory.own_disk = has_quota ? smaller_known((bytes >> 20) + (bytes >> 20 == 0), UINT32_MAX) : 0;
}

void member_memory_update(struct raft *r)
{
	r->member_memory.smallest_disk = 0;
	if (r->state != RAFT_LEADER) {
		return;
	}
	struct member_memory *known = &r->member_memory;
	uint64_t smallest = known->own;
	uint64_t quota = quota_of(known->own, known->is_on_disk);
	for (unsigned i = 0; i < r->configuration.n; i++) {
		const struct raft_server *server = &r->configuration.servers[i];
		const struct follower_memory *follower = &r->leader_state.progress[i].memory;
		if (server->id != r->id && server->role != RAFT_SPARE) {
			const bool has_reported = follower->workspace != 0;
			smallest = smaller_known(smallest, has_reported ? follower->workspace : known->smallest);
			quota = smaller_known(quota, has_reported ? quota_of(follower->workspace, follower->is_on_disk) : known->smallest_quota);
			known->smallest_disk = smaller_known(known->smallest_disk, catch_up_is_in_touch(r, i) ? follower->disk : 0);
		}
	}
	known->smallest = smallest;
	known->smallest_quota = quota;
}

uint64_t member_memory_announce(const struct raft *r)
{
	return smaller_known(r->member_memory.own, r->member_memory.smallest);
}

uint64_t member_memory_smallest(const struct raft *r)
{
	const uint64_t megabytes = member_memory_announce(r);
	return megabytes == UNLIMITED ? 0 : megabytes << 20;
}

uint64_t member_memory_announce_quota(const struct raft *r)
{
	return smaller_known(quota_of(r->member_memory.own, r->member_memory.is_on_disk), r->member_memory.smallest_quota);
}

uint64_t member_memory_quota(const struct raft *r)
{
	const uint64_t bytes = member_memory_announce_quota(r);
	return bytes == UINT64_MAX ? 0 : bytes;
}

uint64_t member_memory_disk_quota(const struct raft *r)
{
	return smaller_known(r->member_memory.own_disk, r->member_memory.smallest_disk) << 20;
}

bool member_memory_holds_data(const struct raft *r)
{
	return member_memory_announce_quota(r) <= quota_of(member_memory_announce(r), false);
}

static bool answers_pulse(const struct raft_append_entries_result *answer)
{
	return answer->rejected > INT64_MAX;
}

/* Committed entries stay in memory while they wait for their old pages (base_fetch.h). */
static bool has_long_backlog(const struct raft *r)
{
	uint64_t bytes = 0;
	for (raft_index index = r->last_applied + 1; index <= r->commit_index && bytes <= LONGEST_BACKLOG; index++) {
		const struct raft_entry *entry = logGet(r->log, index);
		if (entry == NULL) {
			break;
		}
		bytes += entry->buf.len + LONGEST_BACKLOG / MOST_IN_BACKLOG;
	}
	return bytes > LONGEST_BACKLOG;
}

void member_memory_report(const struct raft *r, struct raft_append_entries_result *answer)
{
	answer->features |= r->member_memory.own << SHIFT;
	answer->features |= r->member_memory.is_on_disk ? ON_DISK : 0;
	answer->features |= (r->snapshot.pending.term != 0 && snapshot_pace_is_overdue(r)) || has_long_backlog(r) ? BUSY : 0;
	answer->features |= answers_pulse(answer) ? 0 : r->member_memory.own_disk << DISK_SHIFT;
}

void member_memory_on_append(struct raft *r, const struct raft_append_entries *message, struct raft_append_entries_result *answer)
{
	if (lease_is_stamped(message)) {
		r->member_memory.smallest = message->prev_log_term;
		r->member_memory.smallest_quota = message->leader_commit != 0 ? message->leader_commit : quota_of(message->prev_log_term, false);
	}
	member_memory_report(r, answer);
	if (r->member_memory.own != 0 && r->last_applied >= r->last_stored && r->snapshot.pending.term == 0) {
		answer->features |= SETTLED;
	}
}

void member_memory_on_answer(struct raft *r, unsigned i, const struct raft_append_entries_result *answer)
{
	const uint64_t reported = answer->features >> SHIFT & UNLIMITED;
	struct raft_progress *progress = &r->leader_state.progress[i];
	if (reported != 0) {
		progress->memory.workspace = reported;
		progress->memory.is_on_disk = (answer->features & ON_DISK) != 0;
		progress->memory.is_busy = (answer->features & BUSY) != 0;
		progress->memory.disk = answers_pulse(answer) ? progress->memory.disk : answer->features >> DISK_SHIFT;
	}
	if ((answer->features & SETTLED) != 0) {
		progress->memory.settled_at = progress->match_index;
	}
}

bool member_memory_admits(const struct raft *r, unsigned i, uint64_t previous, uint64_t bytes)
{
	const struct follower_memory *memory = &r->leader_state.progress[i].memory;
	return !memory->is_busy &&
	       (memory->workspace == 0 || bytes <= (memory->workspace << 20) / LARGE_PART || memory->settled_at >= previous);
}
