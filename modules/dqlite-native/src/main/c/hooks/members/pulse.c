#include "pulse.h"

#include "patience.h"
#include "peer_link.h"
#include "src/raft.h"
#include "src/raft/flags.h"
#include "src/raft/uv.h"

enum { BYTES_BETWEEN_LOOKS = 256 * 1024 };

static _Thread_local struct raft *raft_of_thread;

void pulse_start(struct raft *r)
{
	raft_of_thread = r;
}

void pulse_stop(void)
{
	raft_of_thread = NULL;
}

static void sent(struct raft_io_send *request, int status)
{
	(void)status;
	raft_free(request);
}

static int submit(struct raft *r, const struct raft_message *message)
{
	struct raft_io_send *request = raft_malloc(sizeof *request);
	if (request == NULL) {
		return RAFT_NOMEM;
	}
	int rv = r->io->send(r->io, request, message, sent);
	if (rv != 0) {
		raft_free(request);
	}
	return rv;
}

int pulse_send(struct raft *r, const struct raft_server *follower)
{
	const struct raft_message message = {
		.type = RAFT_IO_APPEND_ENTRIES,
		.server_id = follower->id,
		.server_address = follower->address,
		.append_entries = { .term = r->current_term,
				    .prev_log_term = member_memory_announce(r),
				    .leader_commit = member_memory_announce_quota(r),
				    .prev_log_index = lease_stamp() | patience_mark(r) },
	};
	return submit(r, &message);
}

static void send_to_followers(struct raft *r)
{
	for (unsigned i = 0; i < r->configuration.n; i++) {
		const struct raft_server *server = &r->configuration.servers[i];
		if (server->id == r->id || server->role == RAFT_SPARE) {
			continue;
		}
		uv_stream_t *link = peer_link(r->io, server->id, server->address);
		if (peer_link_is_idle(link)) {
			pulse_send(r, server);
		} else if (link != NULL) {
			peer_link_send_next_byte(link);
		}
	}
}

static void send_to_leader(struct raft *r)
{
	struct raft_message message = {
		.type = RAFT_IO_APPEND_ENTRIES_RESULT,
		.server_id = r->follower_state.current_leader.id,
		.server_address = r->follower_state.current_leader.address,
		.append_entries_result = { .version = RAFT_APPEND_ENTRIES_RESULT_VERSION,
					   .term = r->current_term,
					   .features = RAFT_DEFAULT_FEATURE_FLAGS },
	};
	if (message.server_address != NULL &&
	    peer_link_is_idle(peer_link(r->io, message.server_id, message.server_address))) {
		lease_extend(r, &message.append_entries_result);
		submit(r, &message);
	}
	r->pulse.sent_at = r->io->time(r->io);
}

void pulse_after(size_t bytes)
{
	struct raft *r = raft_of_thread;
	if (r == NULL || (r->pulse.work += bytes) < BYTES_BETWEEN_LOOKS) {
		return;
	}
	r->pulse.work = 0;
	/* The time of the loop stands still while it works. */
	struct uv *uv = r->io->impl;
	const uint64_t since = uv_now(uv->loop);
	if (uv_hrtime() / 1000000 < since + r->heartbeat_timeout) {
		return;
	}
	uv_update_time(uv->loop);
	r->election_timer_start += uv_now(uv->loop) - since;
	if (r->state == RAFT_LEADER && r->pulse.led_term == r->current_term) {
		send_to_followers(r);
	} else if (r->state == RAFT_FOLLOWER) {
		send_to_leader(r);
	}
}

void pulse_on_part(struct raft *r, uint64_t sender)
{
	if (r->state != RAFT_FOLLOWER || r->follower_state.current_leader.id != sender) {
		return;
	}
	/* The loop reads many parts before it looks at the clock again. */
	uv_update_time(((struct uv *)r->io->impl)->loop);
	r->election_timer_start = r->io->time(r->io);
	if (r->election_timer_start - r->pulse.sent_at >= r->heartbeat_timeout) {
		send_to_leader(r);
	}
}
