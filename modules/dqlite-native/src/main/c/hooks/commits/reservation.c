#include "reservation.h"

#include <uv.h>

#include "hooks/clients/responses.h"
#include "src/gateway.h"
#include "src/protocol.h"
#include "src/request.h"

bool reservation_is_held(const struct leader *leader)
{
	return leader->reservation.since_ns != 0;
}

struct leader *reservation_holder(const struct db *db)
{
	return queue_empty(&db->reservations) ? NULL : QUEUE_DATA(queue_head(&db->reservations), struct leader, reservation.link);
}

void reservation_end(struct leader *leader)
{
	if (reservation_is_held(leader)) {
		leader->reservation.since_ns = 0;
		queue_remove(&leader->reservation.link);
	}
}

bool reservation_admits(const struct leader *leader)
{
	const struct leader *holder = reservation_holder(leader->db);
	return holder == NULL || holder->reservation.token == leader->reservation.token || leader->db->active_leader == leader;
}

bool reservation_is_lost(const struct leader *leader)
{
	return leader->reservation.token != 0 && leader->db->active_leader != leader &&
	       (reservation_holder(leader->db) == NULL || !reservation_admits(leader));
}

bool reservation_report(struct gateway *g, struct handle *req, int status)
{
	if (status != RAFT_BUSY || !reservation_is_lost(g->leader)) {
		return false;
	}
	failure(req, FAILURE_LOST_RESERVATION,
		"the transaction that has stepped aside for this write (REQUIRES_NEW) has lost the write lock, so nothing was"
		" executed. Repeat the outer transaction");
	return true;
}

static void reserve(struct leader *leader)
{
	const struct leader *holder = reservation_holder(leader->db);
	const uint64_t token = leader->reservation.token;
	const bool has_lock = leader->parking.is_open ? leader->parking.is_exclusive : leader->db->active_leader == leader;
	if (!reservation_is_held(leader) && has_lock && token != 0 &&
	    (holder == NULL || holder->reservation.token == token)) {
		leader->reservation.since_ns = uv_hrtime();
		queue_insert_tail(&leader->db->reservations, &leader->reservation.link);
	}
}

/* The answer says whether the connection has a reservation now. Without the write lock, it gets none. */
int handle_reserve(struct gateway *g, struct handle *req)
{
	struct request_reserve request = { 0 };
	int rv = request_reserve__decode(&req->cursor, &request);
	if (rv != 0) {
		return rv;
	}
	struct leader *leader = g->leader;
	if (g->client.end.code != 0) {
		failure(req, g->client.end.code, g->client.end.text);
		return 0;
	}
	if (leader == NULL || raft_state(g->raft) != RAFT_LEADER) {
		failure(req, SQLITE_IOERR_NOT_LEADER, "not leader");
		return 0;
	}
	if (request.reserves == 0 || request.token != leader->reservation.token) {
		reservation_end(leader);
	}
	leader->reservation.token = request.token;
	if (request.reserves != 0) {
		reserve(leader);
	}
	const bool is_held = reservation_is_held(leader);
	if (leader->db->active_leader == NULL) {
		pass_lock_on(leader->db, false);
	}
	respond_word(req, is_held);
	return 0;
}
