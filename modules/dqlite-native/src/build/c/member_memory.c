#include "member_memory.h"

#include "../raft.h"
#include "../raft/progress.h"

/* Bits 7 to 31 of the features. The lower ones are left to dqlite, and leases have the upper half. */
enum { SETTLED = 1 << 7, SHIFT = 8, UNLIMITED = 0xffffff };

enum { LARGE_PART = 8 };

static uint64_t smaller_known(uint64_t a, uint64_t b)
{
	return a != 0 && (b == 0 || a < b) ? a : b;
}

void member_memory_start(struct raft *r, uint64_t workspace)
{
	r->member_memory = (struct member_memory){ .own = smaller_known(workspace >> 20, UNLIMITED) };
}

void member_memory_update(struct raft *r)
{
	if (r->state != RAFT_LEADER) {
		return;
	}
	uint64_t smallest = r->member_memory.own;
	for (unsigned i = 0; i < r->configuration.n; i++) {
		const struct raft_server *server = &r->configuration.servers[i];
		const uint64_t reported = r->leader_state.progress[i].memory.workspace;
		if (server->id != r->id && server->role != RAFT_SPARE) {
			smallest = smaller_known(smallest, reported != 0 ? reported : r->member_memory.smallest);
		}
	}
	r->member_memory.smallest = smallest;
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

void member_memory_on_append(struct raft *r, const struct raft_append_entries *message, struct raft_append_entries_result *answer)
{
	if (lease_is_stamped(message)) {
		r->member_memory.smallest = message->prev_log_term;
	}
	answer->features |= r->member_memory.own << SHIFT;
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
	}
	if ((answer->features & SETTLED) != 0) {
		progress->memory.settled_at = progress->match_index;
	}
}

bool member_memory_admits(const struct raft *r, unsigned i, uint64_t previous, uint64_t bytes)
{
	const struct follower_memory *memory = &r->leader_state.progress[i].memory;
	return memory->workspace == 0 || bytes <= (memory->workspace << 20) / LARGE_PART || memory->settled_at >= previous;
}
