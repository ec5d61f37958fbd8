#include "lease_wait.h"

#include "hooks/clients/hang_up.h"
#include "src/conn.h"
#include "src/protocol.h"
#include "src/server.h"
#include "src/utils.h"

enum {
	LOOK_MILLISECONDS = 50,
	/* With long timeouts, heartbeats are too rare to keep a lease. Statements then renew it. */
	RENEWAL_NANOSECONDS = 100 * 1000 * 1000,
};

static bool needs_lease(const struct conn *c)
{
	const int type = c->request.type;
	const bool is_statement = type == DQLITE_REQUEST_PREPARE || type == DQLITE_REQUEST_EXEC || type == DQLITE_REQUEST_QUERY ||
				  type == DQLITE_REQUEST_EXEC_SQL || type == DQLITE_REQUEST_QUERY_SQL;
	/* All other statements are refused. */
	return is_statement && c->gateway.leader != NULL && c->gateway.client.end.code == 0 &&
	       raft_state(c->gateway.raft) == RAFT_LEADER;
}

/* To the watch of the node, a client whose request waits here would look idle. */
static void watch_client(struct conn *c)
{
	c->gateway.client.active_at = client_now(&c->gateway);
	if (lease_now() - c->lease_wait.since >= LOOK_MILLISECONDS * UINT64_C(1000000) && needs_lease(c) &&
	    has_hung_up(c->transport.stream)) {
		client_end(&c->gateway, FAILURE_CANCELLED, "the statement was cancelled, and its transaction is rolled back");
	}
}

static void look(uv_timer_t *timer)
{
	struct dqlite_node *node = CONTAINER_OF(timer, struct dqlite_node, lease_timer);
	uv_timer_stop(timer);
	uint64_t newest = 0;
	queue *item;
	QUEUE_FOREACH(item, &node->conns)
	{
		struct conn *c = QUEUE_DATA(item, struct conn, queue);
		if (c->closed || c->lease_wait.since == 0) {
			continue;
		}
		watch_client(c);
		if (needs_lease(c) && !lease_covers(&node->raft, c->lease_wait.since)) {
			newest = c->lease_wait.since > newest ? c->lease_wait.since : newest;
		} else {
			c->lease_wait.since = 0;
			c->lease_wait.run(c);
		}
	}
	if (newest != 0 && !uv_is_active((uv_handle_t *)timer)) {
		uv_timer_start(timer, look, LOOK_MILLISECONDS, 0);
	}
	if (newest != 0 && raft_state(&node->raft) == RAFT_LEADER) {
		const uint64_t due = lease_now() - RENEWAL_NANOSECONDS;
		lease_ask(&node->raft, newest > due ? newest : due);
	}
}

static void answered(struct raft *r)
{
	lease_wait_wake(r->data);
}

void lease_wait_start(struct dqlite_node *node)
{
	uv_timer_init(&node->loop, &node->lease_timer);
	node->raft.lease.answered = answered;
}

void lease_wait_close(struct dqlite_node *node)
{
	uv_close((uv_handle_t *)&node->lease_timer, NULL);
}

void lease_wait_wake(struct dqlite_node *node)
{
	if (uv_is_active((uv_handle_t *)&node->lease_timer)) {
		uv_timer_start(&node->lease_timer, look, 0, 0);
	}
}

void lease_wait_admit(struct conn *c, void (*run)(struct conn *c))
{
	if (!needs_lease(c)) {
		run(c);
		return;
	}
	struct dqlite_node *node = c->gateway.raft->data;
	const uint64_t now = lease_now();
	if (lease_covers(&node->raft, now)) {
		lease_ask(&node->raft, now - RENEWAL_NANOSECONDS);
		run(c);
	} else {
		/* One round of pulses serves all requests of this turn of the loop. */
		c->lease_wait = (struct lease_wait){ .since = now, .run = run };
		uv_timer_start(&node->lease_timer, look, 0, 0);
	}
}
