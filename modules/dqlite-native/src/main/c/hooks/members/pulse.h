#ifndef DQLITE4J_PULSE_H
#define DQLITE4J_PULSE_H

/*
 * Signs of life, which keep a leader and its followers from giving each other up while they work on much data.
 *
 * A pulse is a message of Raft that changes nothing but the timers of its receiver, also in builds without this file. A
 * leader's pulse appends nothing after an entry that can't exist, so the follower rejects it. A follower's pulse confirms
 * the empty log. Sending one calls no callback and does not read the log, so it is safe in the middle of any work.
 */

#include <stddef.h>
#include <stdint.h>

struct raft;
struct raft_server;

/* The entry after which a leader's pulse appends nothing. */
#define PULSE_INDEX UINT64_MAX

struct pulse {
	uint64_t led_term; /* A leader that steps down has the next term before it changes its state. */
	uint64_t sent_at;
	size_t work; /* bytes since the last look at the clock */
};

/* Makes the calling thread the one that sends the pulses of this instance. */
void pulse_start(struct raft *r);

/* Ends the pulses of the calling thread. */
void pulse_stop(void);

/*
 * Reports work on so many bytes. Any thread may call this. On the thread of Raft, pulses are sent whenever the work has taken
 * the time of a heartbeat, and this time does not count as silence of the others.
 */
void pulse_after(size_t bytes);

/* Reports that a part of a message has arrived. A part from the leader counts as a heartbeat, and is answered. */
void pulse_on_part(struct raft *r, uint64_t sender);

/* Sends a leader's pulse in the order of its other messages, and connects if necessary. */
int pulse_send(struct raft *r, const struct raft_server *follower);

#endif
