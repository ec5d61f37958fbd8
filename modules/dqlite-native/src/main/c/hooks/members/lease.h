#ifndef DQLITE4J_LEASE_H
#define DQLITE4J_LEASE_H

/*
 * Lets a leader know until when no other can have been elected.
 *
 * The leader sends pulses that carry the time of their sending in place of an index. Every build returns this stamp with its
 * rejection and its term, which proves that the follower was in the leader's term at that time or later. A follower with this
 * file also promises how long after the arrival of the pulse it will neither vote nor be a candidate. Each election needs one
 * voter of any majority, so nobody else leads before the time that a majority has covered. Late answers only cover the past.
 *
 * An election that a leader has asked for overrides promises. Its candidate can't win once a later entry is committed, so
 * promises only count while the leader has committed an entry after its own election and after its last such request.
 *
 * Times are nanoseconds of a clock that goes on while the process or the machine is suspended. The time of the loop won't do,
 * because it stands still during a pause.
 */

#include <stdbool.h>
#include <stdint.h>

struct raft;
struct raft_append_entries;
struct raft_append_entries_result;

struct lease {
	/* of a leader */
	uint64_t led_since;
	uint64_t asked_at;
	uint64_t first_safe_index;
	void (*answered)(struct raft *r); /* Called in a callback of Raft. */
	/* of a follower */
	uint64_t promised_until;
	struct {
		uint64_t value;
		uint64_t term;
		uint64_t arrived_at;
	} stamp;
};

/* What a follower has told its leader, in the leader's time */
struct lease_grant {
	uint64_t confirmed_at;
	uint64_t promised_until;
};

uint64_t lease_now(void);

/* Keeps the promise that the node may have given before it was restarted. */
void lease_on_start(struct raft *r);

void lease_on_elected(struct raft *r);

/* Reports that the leader asks a follower to start an election. */
void lease_on_transfer(struct raft *r);

/* Returns the index for a leader's pulse that is sent after this call. */
uint64_t lease_stamp(void);

/* Whether a message is a pulse with such an index. */
bool lease_is_stamped(const struct raft_append_entries *message);

/* Sends a pulse to each voter that is connected. */
void lease_renew(struct raft *r);

/* Sends pulses unless some were sent after this time. A voter that has not taken earlier messages gets none. */
void lease_ask(struct raft *r, uint64_t time);

/* Notes an answer of the follower at place `i` of the configuration. Returns false if it is not about a pulse. */
bool lease_on_answer(struct raft *r, unsigned i, const struct raft_append_entries_result *answer);

/* Whether it is certain that no other leader was elected up to this time. Only for a leader. */
bool lease_covers(struct raft *r, uint64_t time);

/* Adds a promise to the answer if this message of the current leader is a pulse with a stamp. */
void lease_on_append(struct raft *r, const struct raft_append_entries *message, struct raft_append_entries_result *answer);

/* Adds a promise to a follower's own pulse, so that the lease lasts while the leader's pulses wait behind much data. */
void lease_extend(struct raft *r, struct raft_append_entries_result *pulse);

/* Whether this node must neither vote nor become a candidate, unless a leader has asked for the election. */
bool lease_is_promised(const struct raft *r);

#endif
