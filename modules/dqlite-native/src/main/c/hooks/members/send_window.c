#include "send_window.h"

#include "hooks/snapshots/snapshot_pace.h"
#include "peer_link.h"
#include "src/raft/log.h"
#include "src/raft/progress.h"
#include "src/raft/uv.h"

enum { PART_OF_LOG = 8 };

static uint64_t window_size(const struct raft *r)
{
	return snapshot_pace_limit(r) / PART_OF_LOG;
}

/*
 * A message may only end early at an entry of the leader's own term. A follower confirms and commits up to the end of its log,
 * not of the message. Say that it has the entries 1 to 9, of which 8 and 9 are left from a deposed leader: after a message with
 * 5 to 7 it would confirm 9. Nothing can be left after an entry of the present term.
 */
bool send_window_take(struct raft *r, unsigned i, raft_index previous, raft_term previous_term, unsigned *count)
{
	struct raft_progress *progress = &r->leader_state.progress[i];
	struct send_window *window = &progress->window;
	if (progress->state != PROGRESS__PIPELINE || progress->match_index >= previous) {
		*window = (struct send_window){ 0 };
	}
	const struct raft_entry *entry;
	for (*count = 0; (entry = logGet(r->log, previous + 1 + *count)) != NULL; ++*count) {
		const uint64_t bytes = window->bytes + entry->buf.len;
		const uint64_t largest = entry->buf.len > window->largest_entry ? entry->buf.len : window->largest_entry;
		const bool fits = bytes - largest <= window_size(r) && member_memory_admits(r, i, previous + *count, entry->buf.len);
		if (!fits && previous_term == r->current_term) {
			return *count > 0 || r->io->time(r->io) - progress->last_send >= r->heartbeat_timeout;
		}
		*window = (struct send_window){ .bytes = bytes, .largest_entry = largest };
		previous_term = entry->term;
	}
	return true;
}

unsigned send_window_trailing(struct raft *r, raft_index last_index, unsigned trailing)
{
	raft_index first_needed = last_index + 1;
	uint64_t room = snapshot_pace_limit(r);
	for (unsigned i = 0; r->state == RAFT_LEADER && i < r->configuration.n; i++) {
		const struct raft_server *server = &r->configuration.servers[i];
		const struct raft_progress *progress = &r->leader_state.progress[i];
		const uv_stream_t *link = peer_link_to_member(r, i);
		if (link == NULL || (server->role == RAFT_SPARE && server->id != r->leader_state.promotee_id)) {
			continue;
		}
		if (progress->state == PROGRESS__PIPELINE && progress->match_index < first_needed) {
			first_needed = progress->match_index;
		}
		if (!peer_link_is_idle(link) && room > snapshot_pace_limit(r) / 2) {
			room -= window_size(r);
		}
	}
	unsigned kept = 0;
	for (; kept < trailing || last_index - kept >= first_needed; kept++) {
		const struct raft_entry *entry = logGet(r->log, last_index - kept);
		if (entry == NULL || entry->buf.len > room) {
			break;
		}
		room -= entry->buf.len;
	}
	return kept;
}

bool send_window_admits_snapshot(struct raft *r, unsigned i)
{
	const struct uv *uv = r->io->impl;
	return queue_empty(&uv->snapshot_get_reqs) && peer_link_is_idle(peer_link_to_member(r, i));
}

bool send_window_has_link(struct raft *r, unsigned i)
{
	return peer_link_to_member(r, i) != NULL;
}
