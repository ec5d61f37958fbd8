#include "write_lock.h"

#include <inttypes.h>
#include <stdio.h>
#include <uv.h>

#include "src/gateway.h"

uint64_t milliseconds_since(uint64_t ns)
{
	return (uv_hrtime() - ns) / (1000 * 1000);
}

void write_lock_give(struct db *db, struct leader *holder)
{
	if (db->active_leader == holder) {
		return;
	}
	const uint64_t now = uv_hrtime();
	if (db->active_leader != NULL) {
		db->config->lock_meters.holds++;
		db->config->lock_meters.hold_ns += now - db->lock.held_since_ns;
	}
	db->active_leader = holder;
	db->lock = (struct write_lock){ .held_since_ns = now, .last_wanted_ns = queue_empty(&db->pending_queue) ? 0 : now };
}

void write_lock_wait_begins(struct leader *waiter)
{
	struct gateway *g = waiter->data;
	g->client.waiting_since_ns = uv_hrtime();
	waiter->db->lock.last_wanted_ns = g->client.waiting_since_ns;
}

void write_lock_wait_ends(struct leader *waiter, int status)
{
	struct gateway *g = waiter->data;
	if (g->client.waiting_since_ns == 0) {
		return;
	}
	const uint64_t now = uv_hrtime();
	struct lock_meters *meters = &g->config->lock_meters;
	meters->waits++;
	meters->wait_ns += now - g->client.waiting_since_ns;
	meters->timeouts += status == RAFT_BUSY;
	g->client.waiting_since_ns = 0;
	if (status != RAFT_OK) {
		waiter->db->lock.last_wanted_ns = now;
	}
}

void write_lock_describe(const struct db *db, char *text, size_t size)
{
	char client[CLIENT_NAME_SIZE * 2];
	const struct leader *aside = reservation_holder(db);
	if (aside != NULL) {
		client_describe(aside->data, client, sizeof client);
		snprintf(text, size, "%s by %s for %" PRIu64 " ms, which has stepped aside for its inner transactions (REQUIRES_NEW)",
			 sqlite3_errstr(SQLITE_BUSY), client, (uv_hrtime() - aside->reservation.since_ns) / 1000000);
		return;
	}
	if (db->active_leader == NULL) {
		snprintf(text, size, "%s", sqlite3_errstr(SQLITE_BUSY));
		return;
	}
	const struct gateway *holder = db->active_leader->data;
	char statement[CLIENT_STATEMENT_SIZE];
	client_describe(holder, client, sizeof client);
	client_statement(holder, statement);
	snprintf(text, size, "%s by %s for %" PRIu64 " ms, which %s: %s", sqlite3_errstr(SQLITE_BUSY), client,
		 (uv_hrtime() - db->lock.held_since_ns) / 1000000, holder->req != NULL ? "runs" : "is idle after", statement);
}
