#include "detaching.h"

#include "hooks/node/node_limits.h"
#include "hooks/vfs/generations.h"
#include "lock_queue.h"
#include "rows/detached.h"
#include "src/gateway.h"
#include "transaction_size.h"

#define MOMENT_NS ((uint64_t)MOMENT_MILLISECONDS * 1000 * 1000)

/* A quick write on a machine that has stalled makes fewer. */
enum { FEWEST_REPORTS = 100 };

bool detaching_defines(const struct leader *leader)
{
	return (leader->parking.mode & DETACHES) != 0 && parking_guards_tables(leader);
}

static bool lacks_what_it_asks_for(const struct leader *leader)
{
	const struct row_writer *rows = &leader->parking.rows;
	if (rows->is_detached) {
		return detaching_defines(leader) && !detached_owns(rows, ROOT_OF_SCHEMA);
	}
	return (leader->parking.mode & DETACHES) != 0 && parking_is_logged(leader) && btree_pages_are_possible(leader->conn);
}

void detaching_arrive(struct leader *leader)
{
	struct parking *parking = &leader->parking;
	if (!parking->is_open || parking->is_rollback || parking->query != QUERY_MAY_LEAVE) {
		return;
	}
	if (!lock_queue_wants_all(leader) && lacks_what_it_asks_for(leader)) {
		detached_want_tables(&parking->rows, detaching_defines(leader));
	} else if (lock_queue_wants_all(leader) && parking->rows.is_detached) {
		detached_uses_all(&parking->rows);
	}
}

/* A commit keeps the lock, so it need not own what it has waited for. A later statement of a text gets the lock without asking. */
void detaching_take_tables(struct leader *leader)
{
	struct parking *parking = &leader->parking;
	struct row_writer *rows = &parking->rows;
	const bool has_waited = rows->wait.kind == WAITS_FOR_TABLES || (rows->is_detached && rows->wait.kind == WAITS_FOR_ALL);
	const bool leaves = has_waited ? btree_pages_state(leader->conn) != PAGES_SEALED : rows->is_detached;
	if (leader->db->active_leader == leader && leaves && parking_leave_lock(leader) && has_waited) {
		detached_take(rows);
		parking->is_exclusive = rows->owns_all;
	}
}

int detaching_before_run(struct leader *leader)
{
	struct gateway *g = leader->data;
	struct row_writer *rows = &leader->parking.rows;
	g->client.backlog.is_known = false;
	rows->limits.changed = (struct page_limit){ transaction_size_in_pages(&g->config->vfs), FAILURE_TRANSACTION_SIZE };
	return leader->parking.is_rollback ? SQLITE_OK : detached_begin_statement(rows, generation_follow);
}

/* It would have to wait for the end of such a one, and else only for its rows. */
static bool shares_table_with_long_one(struct leader *holder)
{
	struct row_locks *locks = &holder->db->rows;
	bool shares = false;
	pthread_mutex_lock(&locks->mutex);
	for (const struct leader *parked = parking_first(holder->db); parked != NULL && !shares; parked = parking_next(parked)) {
		const struct row_writer *rows = &parked->parking.rows;
		const bool is_long = parked->parking.opened_ns + MOMENT_NS < holder->parking.arrived_ns || row_writers_are_family(rows, &holder->parking.rows);
		shares = is_long && detached_table_in_the_way(rows, &holder->parking.rows) != 0;
	}
	pthread_mutex_unlock(&locks->mutex);
	return shares;
}

static bool may_break_off(const struct parking *parking)
{
	if (parking->was_alone) {
		return (parking->mode & REPEATS_LONG) != 0;
	}
	return parking->rows.level == WATCH_CHANGES && parking->rows.may_detach && !parking->long_write.is_broken_off;
}

bool detaching_breaks_off(struct leader *holder, uint64_t nanoseconds)
{
	struct parking *parking = &holder->parking;
	struct long_write *write = &parking->long_write;
	if (parking->stage != STATEMENT_RUNS || holder->db->lock.last_wanted_ns == 0 || !may_break_off(parking)) {
		return false;
	}
	write->wanted_since_ns = write->reports++ == 0 ? nanoseconds : write->wanted_since_ns;
	if (write->reports < FEWEST_REPORTS || nanoseconds - write->wanted_since_ns < MOMENT_NS || !btree_pages_could_serve(holder->exec->stmt) ||
	    shares_table_with_long_one(holder)) {
		return false;
	}
	if (!parking->was_alone) {
		detached_want_tables(&parking->rows, false);
	}
	return write->is_broken_off = true;
}

bool detaching_is_optional(const struct leader *leader)
{
	const struct row_writer *rows = &leader->parking.rows;
	return leader->parking.long_write.is_broken_off && rows->wait.kind == WAITS_FOR_TABLES && !rows->is_detached && !rows->is_too_large;
}

void detaching_after_run(struct exec *exec)
{
	struct leader *leader = exec->leader;
	struct parking *parking = &leader->parking;
	if (parking->was_alone && parking->long_write.is_broken_off && exec->status != RAFT_OK) {
		id_writer_undo_statement(&leader->ids.writer);
		parking->refusal = FAILURE_LONG_WRITE;
		exec->status = RAFT_BUSY;
	}
	if (parking->rows.is_detached && leader->db->active_leader == leader && exec->status == RAFT_OK) {
		detached_has_committed(&parking->rows);
	}
}
