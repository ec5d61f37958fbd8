#include "lease.h"

#include <time.h>

#include "patience.h"
#include "peer_link.h"
#include "pulse.h"
#include "src/raft.h"
#include "src/raft/configuration.h"
#include "src/raft/progress.h"

/* No log has an entry with this bit in its index. */
#define STAMP (UINT64_C(1) << 63)
#define MILLISECOND UINT64_C(1000000)

enum {
	/* A node waits this long after each start, because it may have had other settings. No later build may promise more. */
	LONGEST_PROMISE_MILLISECONDS = 250,
	/* The milliseconds of a promise are in the upper half of the features, which other builds leave empty. */
	PROMISE_SHIFT = 32,
	/* The leader relies on this part of a promise, in case the follower's clock is faster. */
	TRUSTED_PERCENT = 90,
};

uint64_t lease_now(void)
{
	struct timespec now;
	clock_gettime(CLOCK_BOOTTIME, &now);
	return (uint64_t)now.tv_sec * 1000 * MILLISECOND + (uint64_t)now.tv_nsec;
}

static unsigned promise_milliseconds(const struct raft *r)
{
	return r->election_timeout / 2 < LONGEST_PROMISE_MILLISECONDS ? r->election_timeout / 2 : LONGEST_PROMISE_MILLISECONDS;
}

void lease_on_start(struct raft *r)
{
	r->lease.promised_until = lease_now() + LONGEST_PROMISE_MILLISECONDS * MILLISECOND;
}

void lease_on_elected(struct raft *r)
{
	r->lease.led_since = lease_now();
	r->lease.first_safe_index = raft_last_index(r) + 1;
}

void lease_on_transfer(struct raft *r)
{
	r->lease.first_safe_index = raft_last_index(r) + 1;
}

uint64_t lease_stamp(void)
{
	return STAMP | lease_now();
}

bool lease_is_stamped(const struct raft_append_entries *message)
{
	return (message->prev_log_index & STAMP) != 0 && message->prev_log_index != PULSE_INDEX;
}

static void send_pulses(struct raft *r, bool only_if_idle)
{
	r->lease.asked_at = lease_now();
	for (unsigned i = 0; i < r->configuration.n; i++) {
		const struct raft_server *server = &r->configuration.servers[i];
		if (server->id == r->id || server->role != RAFT_VOTER) {
			continue;
		}
		const uv_stream_t *link = peer_link(r->io, server->id, server->address);
		if (only_if_idle ? peer_link_is_idle(link) : link != NULL) {
			pulse_send(r, server);
		}
	}
}

void lease_renew(struct raft *r)
{
	send_pulses(r, false);
}

void lease_ask(struct raft *r, uint64_t time)
{
	if (r->lease.asked_at <= time) {
		send_pulses(r, true);
	}
}

bool lease_on_answer(struct raft *r, unsigned i, const struct raft_append_entries_result *answer)
{
	if ((answer->rejected & STAMP) == 0) {
		return false;
	}
	const uint64_t sent_at = answer->rejected & ~(STAMP | PATIENCE_MARK);
	if (sent_at < r->lease.led_since || sent_at > lease_now()) {
		return true; /* from an earlier leadership of this node */
	}
	const uint64_t until = sent_at + (answer->features >> PROMISE_SHIFT) * MILLISECOND * TRUSTED_PERCENT / 100;
	struct lease_grant *grant = &r->leader_state.progress[i].grant;
	grant->confirmed_at = sent_at > grant->confirmed_at ? sent_at : grant->confirmed_at;
	grant->promised_until = until > grant->promised_until ? until : grant->promised_until;
	if (r->lease.answered != NULL) {
		r->lease.answered(r);
	}
	return true;
}

bool lease_covers(struct raft *r, uint64_t time)
{
	/* If the leader has given up its vote, the only voter that is left elects itself at its start. */
	const bool promises_count = r->commit_index >= r->lease.first_safe_index && raft_role(r) == RAFT_VOTER;
	unsigned voters = 0;
	unsigned loyal = 0;
	for (unsigned i = 0; i < r->configuration.n; i++) {
		const struct raft_server *server = &r->configuration.servers[i];
		const struct lease_grant *grant = &r->leader_state.progress[i].grant;
		if (server->role == RAFT_VOTER) {
			voters++;
			loyal += server->id == r->id || (promises_count ? grant->promised_until : grant->confirmed_at) > time;
		}
	}
	return loyal > voters / 2;
}

void lease_on_append(struct raft *r, const struct raft_append_entries *message, struct raft_append_entries_result *answer)
{
	if (lease_is_stamped(message)) {
		r->lease.stamp.value = message->prev_log_index;
		r->lease.stamp.term = message->term;
		r->lease.stamp.arrived_at = lease_now();
		lease_extend(r, answer);
	}
}

void lease_extend(struct raft *r, struct raft_append_entries_result *pulse)
{
	struct lease *lease = &r->lease;
	const uint64_t until = lease_now() + promise_milliseconds(r) * MILLISECOND;
	const uint64_t milliseconds = (until - lease->stamp.arrived_at) / MILLISECOND;
	if (lease->stamp.term == r->current_term && milliseconds <= UINT32_MAX) {
		lease->promised_until = until > lease->promised_until ? until : lease->promised_until;
		pulse->rejected = lease->stamp.value;
		pulse->features |= milliseconds << PROMISE_SHIFT;
	}
}

bool lease_is_promised(const struct raft *r)
{
	return lease_now() < r->lease.promised_until;
}
