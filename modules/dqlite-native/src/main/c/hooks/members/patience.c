#include "patience.h"

#include <time.h>

#include "lease.h"
#include "src/raft.h"
#include "src/server.h"

/* A bit in the features of an answer. member_memory.c lists the others. */
enum { IS_SHORT = 1 << 3 };

enum {
	/* A limit of Linux stops a process for the rest of each 100 ms. Ordinary load delays a waking thread far less. */
	LATE_MILLISECONDS = 25,
	LATE_OF_EIGHT = 6,
	SHORT_MILLISECONDS = 15 * 1000,
	EXTRA_MILLISECONDS = 5 * 1000,
	/* Others repeat it as long as they are short, but may be silent in between. */
	BELIEVED_MILLISECONDS = 2 * EXTRA_MILLISECONDS,
	COUNTED_MILLISECONDS = 10 * 1000,
	LEAST_COUNTED_TICKS = 8,
	WARNING_MILLISECONDS = 10 * 60 * 1000,
};

static uint64_t worked_milliseconds(void)
{
	struct timespec time;
	clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
	return (uint64_t)time.tv_sec * 1000 + (uint64_t)time.tv_nsec / 1000000;
}

void patience_on_tick(struct raft *r)
{
	struct patience *patience = &r->patience;
	const raft_time now = r->io->time(r->io);
	const raft_time due = patience->ticked_at + r->heartbeat_timeout;
	const uint64_t delay = patience->ticked_at != 0 && now > due ? now - due : 0;
	const uint64_t worked = worked_milliseconds();
	const bool is_late = delay >= LATE_MILLISECONDS + (worked - patience->worked);
	patience->ticked_at = now;
	patience->worked = worked;
	patience->late_ticks = (uint8_t)(patience->late_ticks << 1 | is_late);
	patience->ticks++;
	patience->late += is_late;
	if (__builtin_popcount(patience->late_ticks) >= LATE_OF_EIGHT) {
		patience->short_until = now + SHORT_MILLISECONDS;
	}
	if (is_late) {
		r->election_timer_start = r->election_timer_start + delay < now ? r->election_timer_start + delay : now;
	}
}

uint64_t patience_mark(const struct raft *r)
{
	return r->io->time(r->io) < r->patience.short_until ? PATIENCE_MARK : 0;
}

unsigned patience_extra(const struct raft *r)
{
	const bool has_leader = r->state == RAFT_LEADER || (r->state == RAFT_FOLLOWER && r->follower_state.current_leader.id != 0);
	const bool is_needed = patience_mark(r) != 0 || r->io->time(r->io) < r->patience.others_short_until;
	return has_leader && is_needed ? EXTRA_MILLISECONDS : 0;
}

static void believe(struct raft *r)
{
	r->patience.others_short_until = r->io->time(r->io) + BELIEVED_MILLISECONDS;
}

void patience_on_append(struct raft *r, const struct raft_append_entries *message, struct raft_append_entries_result *answer)
{
	if (lease_is_stamped(message) && (message->prev_log_index & PATIENCE_MARK) != 0) {
		believe(r);
	}
	answer->features |= patience_mark(r) != 0 ? IS_SHORT : 0;
}

void patience_on_answer(struct raft *r, unsigned i, const struct raft_append_entries_result *answer)
{
	if ((answer->features & IS_SHORT) != 0 && r->configuration.servers[i].role == RAFT_VOTER) {
		believe(r);
	}
}

void patience_watch(struct dqlite_node *node)
{
	struct patience *patience = &node->raft.patience;
	const uint64_t now = uv_now(&node->loop);
	if (now - patience->counted_since < COUNTED_MILLISECONDS) {
		return;
	}
	const bool was_short = patience->ticks >= LEAST_COUNTED_TICKS && patience->late * 8 >= patience->ticks * LATE_OF_EIGHT;
	if (was_short && (patience->warned_at == 0 || now - patience->warned_at >= WARNING_MILLISECONDS)) {
		patience->warned_at = now;
		notices_add(&node->config.notices, NOTICE_WARNING,
			    "The dqlite node at %s is short of CPU time: %u of its last %u heartbeats were late. Statements are slow, and a"
			    " silent leader is replaced %d s later. Raise the CPU limit of this process, or lower its load",
			    node->config.address, patience->late, patience->ticks, EXTRA_MILLISECONDS / 1000);
	}
	patience->counted_since = now;
	patience->ticks = 0;
	patience->late = 0;
}
