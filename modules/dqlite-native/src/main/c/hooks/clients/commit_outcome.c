#include "commit_outcome.h"

#include "hooks/commits/receipts.h"
#include "responses.h"
#include "src/conn.h"
#include "src/protocol.h"
#include "src/request.h"
#include "src/server.h"
#include "src/utils.h"
#include "unread_results.h"

int handle_session(struct gateway *g, struct handle *req)
{
	static const char *const columns[] = { "term", "cluster" };
	struct request_session request = { 0 };
	int rv = request_session__decode(&req->cursor, &request);
	if (rv != 0) {
		return rv;
	}
	g->client.session = request.session;
	struct table table = table_begin(req, columns, sizeof columns / sizeof *columns);
	table_add(&table, (struct value[]){ TABLE_NUMBER(g->raft->current_term), TABLE_NUMBER(g->config->cluster.value) });
	table_respond(&table);
	return 0;
}

uint16_t commit_outcome_append_index(struct gateway *g, struct handle *req)
{
	/* A dump is read as a stream. */
	const bool is_wanted = g->client.session != 0 && req->type != DQLITE_REQUEST_DUMP;
	char *cursor = is_wanted ? buffer__advance(req->buffer, sizeof(uint64_t)) : NULL;
	if (cursor == NULL) {
		return 0;
	}
	const uint64_t index = raft_last_applied(g->raft);
	uint64__encode(&index, &cursor);
	return 1;
}

/* Returns whether the session has ended. Its database stays open while a statement runs or waits for its entry. */
static bool fence(struct gateway *g, uint64_t session)
{
	bool has_ended = true;
	queue *item;
	QUEUE_FOREACH(item, &node_of(g)->conns)
	{
		struct conn *c = QUEUE_DATA(item, struct conn, queue);
		if (session != 0 && c->gateway.client.session == session) {
			client_end(&c->gateway, FAILURE_CANCELLED, "the client has given up this session, and its transaction is rolled back");
			if (!c->closed && connection_has_unread_result(c)) {
				conn__stop(c);
			}
			has_ended = has_ended && c->gateway.leader == NULL;
		}
	}
	return has_ended;
}

int handle_fence(struct gateway *g, struct handle *req)
{
	struct request_fence request = { 0 };
	int rv = request_fence__decode(&req->cursor, &request);
	if (rv != 0) {
		return rv;
	}
	fence(g, request.session);
	respond_empty(req);
	return 0;
}

static void barrier_ended(struct raft_barrier *barrier, int status)
{
	(void)status;
	raft_free(barrier);
}

/* Whether a barrier after the end of the session is applied. One that can't be appended is tried with the next request. */
static bool has_passed_barrier(struct gateway *g, uint64_t session)
{
	struct raft *raft = g->raft;
	struct outcome_barrier *own = &g->client.barrier;
	if (own->session == session && own->term == raft->current_term && own->index <= raft_last_index(raft)) {
		return own->index <= raft_last_applied(raft);
	}
	struct raft_barrier *barrier = raft_calloc(1, sizeof *barrier);
	if (barrier != NULL && raft_barrier(raft, barrier, barrier_ended) == RAFT_OK) {
		*own = (struct outcome_barrier){ .session = session, .term = raft->current_term, .index = raft_last_index(raft) };
	} else {
		raft_free(barrier);
	}
	return false;
}

static const char *outcome_of(struct gateway *g, const struct request_outcome *request, struct receipt *receipt)
{
	if (request->cluster != g->config->cluster.value) {
		return "other history";
	}
	if (!fence(g, request->session) || !has_passed_barrier(g, request->session)) {
		return "pending";
	}
	/* The nodes were started from copies of their directories, or this one has just lost leadership. */
	if (g->raft->current_term < request->term || g->client.barrier.index <= request->after) {
		return "other history";
	}
	struct receipt found;
	const enum receipt_search search = receipts_find(&g->config->receipts, request->session, request->after, &found);
	if (search != RECEIPT_FOUND) {
		return search == RECEIPT_ABSENT ? "never" : "forgotten";
	}
	*receipt = found;
	return found.failure != RECEIPT_INCOMPLETE ? "applied" : "incomplete";
}

int handle_outcome(struct gateway *g, struct handle *req)
{
	static const char *const columns[] = { "outcome", "rowid", "changes", "failure" };
	struct request_outcome request = { 0 };
	int rv = request_outcome__decode(&req->cursor, &request);
	if (rv != 0) {
		return rv;
	}
	if (raft_state(g->raft) != RAFT_LEADER) {
		failure(req, SQLITE_IOERR_NOT_LEADER, "not leader");
		return 0;
	}
	struct receipt receipt = { 0 };
	const char *outcome = outcome_of(g, &request, &receipt);
	struct table table = table_begin(req, columns, sizeof columns / sizeof *columns);
	table_add(&table, (struct value[]){ TABLE_TEXT(outcome), TABLE_NUMBER(receipt.rowid), TABLE_NUMBER(receipt.changes),
					    TABLE_NUMBER(receipt.failure) });
	table_respond(&table);
	return 0;
}
