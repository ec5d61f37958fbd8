#ifndef DQLITE4J_PATIENCE_H
#define DQLITE4J_PATIENCE_H

/*
 * Keeps members that are short of CPU time from giving each other up. With a tenth of a core, a collection of garbage that takes
 * 50 ms keeps a node silent for longer than an election timeout.
 *
 * A node is short if most of its ticks come late, although its own thread was not at work. It says so in its pulses, or in its
 * answers. While it or a voter that it hears from is short, it allows a longer silence. A leader whose connections are closed is
 * still replaced at once (early_election.h). Only timers change, so this can't make Raft unsafe.
 */

#include <stdbool.h>
#include <stdint.h>

struct dqlite_node;
struct raft;
struct raft_append_entries;
struct raft_append_entries_result;

/* In the index of a pulse, beside its stamp. Other builds return it like the rest of that. */
#define PATIENCE_MARK (UINT64_C(1) << 62)

/* Times are those of the loop. */
struct patience {
	uint64_t ticked_at;
	uint64_t worked; /* milliseconds of CPU time that the thread had used by then */
	uint8_t late_ticks; /* a bit for each of the last ones */
	uint64_t short_until;
	uint64_t others_short_until;
	/* for the warning */
	uint64_t counted_since;
	unsigned ticks;
	unsigned late;
	uint64_t warned_at;
};

/* Call this before the rules of a tick. The time by which it is late does not count as silence of the others. */
void patience_on_tick(struct raft *r);

/* The milliseconds that a follower waits longer for its leader, or a leader for its followers. */
unsigned patience_extra(const struct raft *r);

/* Returns PATIENCE_MARK if this node is short, and else 0. */
uint64_t patience_mark(const struct raft *r);

/* Reads a message of the current leader, and completes its answer. */
void patience_on_append(struct raft *r, const struct raft_append_entries *message, struct raft_append_entries_result *answer);

/* Reads an answer of the follower at place `i` of the configuration. */
void patience_on_answer(struct raft *r, unsigned i, const struct raft_append_entries_result *answer);

/* Warns if the node has been short for a while. */
void patience_watch(struct dqlite_node *node);

#endif
