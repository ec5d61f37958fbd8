#include "large_messages.h"

#include "peer_link.h"
#include "pulse.h"
#include "src/raft/configuration.h"
#include "src/raft/progress.h"

/* A follower has some election timeouts, and the time of a slow disk, to confirm what has left the leader. */
enum { LARGE_MESSAGE = 1 << 20, TIMEOUTS = 5, SLOW_DISK_BYTES_PER_MILLISECOND = 50 * 1000 };

static bool probe_must_wait(struct raft *r, unsigned i, raft_index first_index, unsigned count, uint64_t size)
{
	struct large_probe *probe = &r->leader_state.progress[i].large_probe;
	const raft_time now = r->io->time(r->io);
	if (!peer_link_is_idle(peer_link_to_member(r, i))) {
		probe->sent_at = now;
		return true;
	}
	if (probe->first_index == first_index &&
	    now - probe->sent_at < TIMEOUTS * r->election_timeout + size / SLOW_DISK_BYTES_PER_MILLISECOND) {
		return true;
	}
	*probe = (struct large_probe){ .first_index = first_index, .next_index = first_index + count, .sent_at = now };
	return false;
}

bool large_message_must_wait(struct raft *r, unsigned i, const struct raft_append_entries *message)
{
	uint64_t size = 0;
	for (unsigned entry = 0; entry < message->n_entries; entry++) {
		size += message->entries[entry].buf.len;
	}
	if (size < LARGE_MESSAGE) {
		/* A repetition with each heartbeat would fill a slow link faster than it empties. */
		const uv_stream_t *link = peer_link_to_member(r, i);
		return size > 0 && progressState(r, i) == PROGRESS__PROBE && link != NULL && !peer_link_is_idle(link);
	}
	if (progressState(r, i) == PROGRESS__PROBE) {
		if (probe_must_wait(r, i, message->prev_log_index + 1, message->n_entries, size)) {
			return true;
		}
		/* The parts of a message only count as heartbeats for a follower that knows its leader. */
		pulse_send(r, &r->configuration.servers[i]);
	}
	return false;
}

void large_message_skip_probe(struct raft *r, unsigned i)
{
	const struct large_probe *probe = &r->leader_state.progress[i].large_probe;
	if (probe->first_index != 0 && probe->next_index > progressNextIndex(r, i)) {
		progressOptimisticNextIndex(r, i, probe->next_index);
	}
}

void large_message_extend_snapshot(struct raft *r, unsigned i)
{
	const uv_stream_t *link = peer_link_to_member(r, i);
	if (link != NULL && !peer_link_is_idle(link)) {
		progressUpdateSnapshotLastSend(r, i);
	}
}

void large_message_retry_snapshot(struct raft *r, raft_id follower)
{
	const unsigned i = configurationIndexOf(&r->configuration, follower);
	if (r->state == RAFT_LEADER && i < r->configuration.n) {
		r->leader_state.progress[i].snapshot_last_send = r->io->time(r->io) + r->election_timeout - r->install_snapshot_timeout;
	}
}
