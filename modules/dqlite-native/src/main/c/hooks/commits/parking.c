#include "parking.h"

#include <uv.h>

#include "hooks/clients/responses.h"
#include "hooks/node/node_limits.h"
#include "lock_queue.h"
#include "rows/detached.h"
#include "rows/rules.h"
#include "src/gateway.h"
#include "src/protocol.h"
#include "src/request.h"
#include "src/utils.h"

#define MILLISECONDS(n) ((uint64_t)(n) * 1000 * 1000)

/* Others wait for so long if the holder was not expected to pause. */
#define PATIENCE MILLISECONDS(1)

/* Less is not worth parking. A client in the same process needs less for its next statement, and one across a network mostly more. */
#define SHORTEST_PAUSE (PATIENCE / 5)

/* One that never pauses keeps the lock for so long. */
#define TURN MILLISECONDS(10)

enum { USUAL_NS_PER_BYTE = 10, MEASURED_BYTES = 64 * 1024, TURN_PER_PUT_BACK = 2 };

static struct gateway *gateway_of(const struct leader *leader)
{
	return leader->data;
}

static bool has_only_snapshot(const struct leader *leader)
{
	return !leader->parking.is_open && sqlite3_txn_state(leader->conn, "main") == SQLITE_TXN_READ;
}

int handle_row_locks(struct gateway *g, struct handle *req)
{
	struct request_row_locks request = { 0 };
	int rv = request_row_locks__decode(&req->cursor, &request);
	if (rv != 0) {
		return rv;
	}
	/* Without a database, the next statement says why. */
	struct parking *parking = g->leader != NULL ? &g->leader->parking : NULL;
	if (parking != NULL && parking->rows.db == NULL) {
		rv = row_writer_open(&parking->rows, g->leader->conn, &g->leader->db->rows, &g->leader->tracer);
		parking->put_back_ns_per_byte = USUAL_NS_PER_BYTE;
	}
	if (rv != SQLITE_OK) {
		failure(req, rv, sqlite3_errstr(rv));
		return 0;
	}
	if (parking != NULL) {
		parking->needs_snapshot |= (parking->mode & TABLES) == 0 && has_only_snapshot(g->leader);
		parking->mode = request.mode;
		parking->row_wait = request.wait;
		parking->outer = request.outer;
		btree_rows_avoid_shortcuts(parking->rows.db, (request.mode & (ROW_LOCKS | TABLES)) != 0 && (request.mode & DETACHES) == 0);
	}
	respond_empty(req);
	return 0;
}

void parking_close(struct leader *leader)
{
	if (leader->parking.rows.db != NULL) {
		raft_timer_stop(leader->raft, &leader->parking.timer);
		row_writer_close(&leader->parking.rows);
	}
}

static struct leader *leader_of(struct row_writer *parked)
{
	return parked != NULL ? CONTAINER_OF(parked, struct leader, parking.rows) : NULL;
}

struct leader *parking_first(const struct db *db)
{
	return leader_of(db->rows.parked);
}

struct leader *parking_next(const struct leader *parked)
{
	return leader_of(parked->parking.rows.next);
}

bool parking_is_logged(const struct leader *leader)
{
	return leader->parking.rows.is_parked || (leader->parking.is_open && leader->parking.rows.level == WATCH_CHANGES);
}

bool parking_guards_tables(const struct leader *leader)
{
	const struct parking *parking = &leader->parking;
	return (parking->mode & TABLES) != 0 && !parking->needs_snapshot && !parking->is_exclusive;
}

bool parking_needs_lock(const struct exec *exec)
{
	const struct parking *parking = &exec->leader->parking;
	if (parking->rows.is_detached) {
		return parking->rows.wait.kind != WAITS_FOR_NOTHING;
	}
	return !sqlite3_stmt_readonly(exec->stmt) || (parking->is_open && parking->query != QUERY_IS_PRIVATE);
}

/* Whoever is parked has a family, by which the queue finds what it waits for. */
static void found_family(struct parking *parking)
{
	static _Atomic uint64_t families;
	parking->rows.family = parking->rows.family != 0 ? parking->rows.family : ++families;
}

static void open_transaction(struct leader *leader)
{
	if (!leader->parking.is_open) {
		overtaking_opened(leader);
	}
	leader->parking.is_open = true;
	found_family(&leader->parking);
}

bool parking_give_up_lock(struct leader *holder)
{
	struct parking *parking = &holder->parking;
	ASSERT_LOCK_RULE(7, holder->db->active_leader == holder && parking->stage != STATEMENT_RUNS);
	if ((parking->is_open || parking->rows.log.has_claims) && !parking->rows.is_parked) {
		if (!row_writer_park(&parking->rows)) {
			return false;
		}
		found_family(parking);
	}
	pending_show(gateway_of(holder)->client.file, false);
	write_lock_give(holder->db, NULL);
	return true;
}

bool parking_steps_aside(struct leader *holder)
{
	struct parking *parking = &holder->parking;
	if (parking->rows.level != WATCH_CHANGES || holder->close_cb != NULL || reservation_holder(holder->db) != NULL) {
		return false;
	}
	/* That would clear SQLite's error. So a query that has failed may keep the lock. */
	if (holder->exec->status == RAFT_OK) {
		schema_mark_statement_ended(&gateway_of(holder)->client.mark);
	}
	row_writer_end_statement(&parking->rows);
	open_transaction(holder);
	return parking_give_up_lock(holder);
}

struct key_set *parking_keys(struct leader *leader)
{
	return leader->parking.is_exclusive || parking_guards_tables(leader) ? NULL : row_writer_keys(&leader->parking.rows);
}

uint64_t parking_time_to_put_back(const struct leader *leader)
{
	return (uint64_t)(leader->parking.put_back_ns_per_byte * leader->parking.rows.log.length);
}

/* Putting back takes no longer than the pause before it, or than a part of the time with the lock. So its sum grows only with the work. */
static uint64_t time_to_park(const struct leader *holder)
{
	const struct parking *parking = &holder->parking;
	const uint64_t cost = parking_time_to_put_back(holder);
	/* A client that has paused here the last time will do so again. */
	if (cost < PATIENCE && (parking->pauses & parking->last_statement) != 0) {
		return 0;
	}
	const uint64_t after_pause = parking->idle_since_ns + (cost > PATIENCE ? cost : PATIENCE);
	const uint64_t after_turn = holder->db->lock.held_since_ns + (TURN_PER_PUT_BACK * cost > TURN ? TURN_PER_PUT_BACK * cost : TURN);
	return after_pause < after_turn ? after_pause : after_turn;
}

static void look_again(struct raft_timer *timer)
{
	struct leader *leader = CONTAINER_OF(timer, struct leader, parking.timer);
	raft_timer_stop(leader->raft, timer);
	if (IN(leader->db->active_leader, NULL, leader)) {
		parking_offer_lock(leader->db, true);
	}
}

bool parking_leave_lock(struct leader *holder)
{
	if (!parking_give_up_lock(holder)) {
		return false;
	}
	raft_timer_stop(holder->raft, &holder->parking.timer);
	raft_timer_start(holder->raft, &holder->parking.timer, 0, 0, look_again);
	return true;
}

void parking_free_lock(struct db *db)
{
	struct leader *holder = db->active_leader;
	if (holder == NULL || !parking_is_logged(holder) || holder->pending > 0 || holder->close_cb != NULL ||
	    raft_state(holder->raft) != RAFT_LEADER || reservation_holder(db) != NULL) {
		return;
	}
	const enum lock_demand demand = lock_queue_demand(holder);
	const uint64_t now = uv_hrtime();
	const uint64_t due = demand == WANTED_BY_FAMILY ? now : time_to_park(holder);
	if (demand == NOT_WANTED || (due <= now && parking_give_up_lock(holder)) || holder->parking.timer.handle != NULL) {
		return;
	}
	raft_timer_start(holder->raft, &holder->parking.timer, due > now ? (due - now - 1) / MILLISECONDS(1) + 1 : 1, 0, look_again);
}

void parking_offer_lock(struct db *db, bool at_once)
{
	parking_free_lock(db);
	if (db->active_leader == NULL) {
		pass_lock_on(db, at_once);
	}
}

static enum watch_level level_at_first_write(const struct leader *leader)
{
	const struct parking *parking = &leader->parking;
	if ((parking->mode & ROW_LOCKS) == 0 && !parking_guards_tables(leader)) {
		return WATCH_NOTHING;
	}
	return !parking->was_alone && (parking->mode & BRIEF) == 0 ? WATCH_CHANGES : WATCH_KEYS;
}

void parking_statement_arrived(struct leader *leader, uint64_t now_ns)
{
	struct parking *parking = &leader->parking;
	const uint64_t last = parking->last_statement;
	parking->arrived_ns = now_ns;
	/* A write to a temporary table gets the lock whatever others have committed. */
	sqlite3_stmt *stmt = leader->exec->stmt;
	parking->needs_snapshot |= parking_guards_tables(leader) && has_only_snapshot(leader) && !sqlite3_stmt_readonly(stmt) && !btree_rows_writes_main(stmt);
	const bool has_paused = now_ns - parking->idle_since_ns > SHORTEST_PAUSE + parking_time_to_put_back(leader);
	parking->pauses = has_paused ? parking->pauses | last : parking->pauses & ~last;
	parking->last_statement = !parking->is_open ? 1 : last << 1 != 0 ? last << 1 : last;
}

static void begin_with_lock(struct leader *leader)
{
	struct parking *parking = &leader->parking;
	parking->was_alone = sqlite3_get_autocommit(leader->conn);
	row_writer_unpark(&parking->rows);
	if (!parking->is_open) {
		/* A transaction that has begun with the whole lock keeps it. */
		const bool is_writing = sqlite3_txn_state(leader->conn, NULL) == SQLITE_TXN_WRITE;
		row_writer_begin(&parking->rows, is_writing ? WATCH_NOTHING : level_at_first_write(leader));
		parking->abandonments = gateway_of(leader)->config->lock_meters.abandonments;
		parking->opened_ns = uv_hrtime();
	}
	parking->is_exclusive = lock_queue_wants_all(leader);
	/* A query may have sent rows by then. */
	parking->rows.may_detach = !parking->is_exclusive && !sqlite3_stmt_readonly(leader->exec->stmt);
	parking->long_write = (struct long_write){ .is_broken_off = parking->long_write.is_broken_off && !parking->was_alone };
	parking->loss = row_writer_begin_statement(&parking->rows) != SQLITE_OK ? SQLITE_NOMEM : SQLITE_OK;
}

void parking_before_run(struct exec *exec)
{
	struct leader *leader = exec->leader;
	struct parking *parking = &leader->parking;
	struct gateway *g = gateway_of(leader);
	const bool has_lock = leader->db->active_leader == leader;
	const bool is_private = parking->query == QUERY_IS_PRIVATE;
	const bool is_beside = is_private || parking->rows.is_detached;
	ASSERT_LOCK_RULE(7, has_lock ? !is_private : !parking_needs_lock(exec) && parking->rows.is_parked == is_beside);
	CHECK_LOCK_RULE(8, !has_lock || !lock_queue_is_blocked(leader));
	/* A private query has guarded its tables in its first run. */
	if (parking_guards_tables(leader) && !is_private && !sqlite3_get_autocommit(leader->conn)) {
		row_writer_guard_tables(&parking->rows);
	}
	if (parking->rows.db == NULL || (!has_lock && !is_beside)) {
		return;
	}
	parking->lacks_pages = parking->rows.is_parked && parking->is_open;
	if (has_lock) {
		begin_with_lock(leader);
	} else if (!is_private && parking->loss == SQLITE_OK) {
		parking->loss = detaching_before_run(leader);
	}
	parking->stage = STATEMENT_RUNS;
	parking->has_sent_rows = false;
	/* Its log may have values from pending commits that never were. */
	if (parking->lacks_pages && parking->abandonments != g->config->lock_meters.abandonments) {
		parking->loss = SQLITE_ABORT;
	}
	parking->request.decoder = g->req->decoder;
	parking->request.cursor = g->req->cursor;
	parking->request.offset = g->req->buffer->offset;
	parking->request.schema_mark = g->client.mark.unchecked;
}

bool parking_puts_back(const struct gateway *g)
{
	const struct parking *parking = &g->leader->parking;
	return parking->loss != SQLITE_OK || (parking->lacks_pages && !btree_rows_is_rollback(g->leader->exec->stmt));
}

bool parking_puts_back_slowly(const struct gateway *g, bool were_slow)
{
	const struct row_writer *rows = &g->leader->parking.rows;
	return parking_puts_back(g) && (rows->is_detached ? detached_has_work(rows, g->leader->exec->stmt) : were_slow);
}

/* Repeating the transaction would meet the same limit. */
static int prepare_own_pages(struct leader *leader)
{
	const int rv = detached_prepare(&leader->parking.rows, leader->exec->stmt);
	if ((rv & 0xff) == SQLITE_FULL) {
		btree_pages_fail(leader->conn, rv);
	} else if (rv != ROWS_MUST_WAIT) {
		leader->parking.loss = rv;
	}
	leader->parking.lacks_pages = leader->parking.loss != SQLITE_OK;
	return rv;
}

int parking_put_back(struct gateway *g)
{
	struct parking *parking = &g->leader->parking;
	const uint64_t start = uv_hrtime();
	ASSERT_LOCK_RULE(7, parking->stage == STATEMENT_RUNS);
	if (parking->rows.is_detached) {
		return parking->loss == SQLITE_OK ? prepare_own_pages(g->leader) : parking->loss;
	}
	const bool is_private = parking->query == QUERY_IS_PRIVATE;
	if (parking->loss == SQLITE_OK) {
		parking->loss = is_private ? row_writer_put_back_for(&parking->rows, g->leader->exec->stmt) : row_writer_put_back(&parking->rows);
	}
	parking->lacks_pages = parking->loss != SQLITE_OK;
	if (parking->rows.log.length >= MEASURED_BYTES && !is_private) {
		parking->put_back_ns_per_byte = (double)(uv_hrtime() - start) / parking->rows.log.length;
	}
	return parking->loss;
}

/* The driver repeats a transaction that ends in this way. */
static void lose(struct exec *exec, int code)
{
	client_end(exec->data, FAILURE_LOST_WRITER, "the transaction was rolled back, because its changes could not be put back after others had written (%s). Repeat it",
		   sqlite3_errstr(code));
	exec->status = RAFT_CANCELED;
}

static void rewind_request(struct exec *exec)
{
	struct gateway *g = exec->data;
	const struct parking *parking = &exec->leader->parking;
	g->req->decoder = parking->request.decoder;
	g->req->cursor = parking->request.cursor;
	g->req->buffer->offset = parking->request.offset;
	g->req->parameters_bound = false;
	g->client.mark.unchecked = parking->request.schema_mark;
	statement_run_reset(&g->client.run);
	exec->status = RAFT_OK;
}

/* Returns false if memory is short. */
static bool undo_and_park(struct leader *leader)
{
	struct parking *parking = &leader->parking;
	row_writer_undo_statement(&parking->rows);
	if (parking->rows.is_detached) {
		return true;
	}
	/* Guards must outlast the snapshot in which their tables were read. */
	const bool keeps_tables = parking->rows.guarded.count > 0 || parking->rows.wait.kind == WAITS_FOR_TABLES;
	if (!parking->is_open && (sqlite3_txn_state(leader->conn, NULL) == SQLITE_TXN_WRITE || keeps_tables)) {
		open_transaction(leader);
	}
	return parking_give_up_lock(leader);
}

bool parking_repeats(struct exec *exec)
{
	struct leader *leader = exec->leader;
	struct parking *parking = &leader->parking;
	struct gateway *g = gateway_of(leader);
	if (parking->stage != STATEMENT_RUNS) {
		return false;
	}
	parking->stage = STATEMENT_HAS_RUN;
	const bool has_ended = sqlite3_get_autocommit(leader->conn);
	const bool moves = private_query_is_misplaced(leader);
	const bool lacks_pages = parking->lacks_pages || (parking->rows.is_detached && !parking->rows.is_parked);
	if (moves ? has_ended : parking->loss != SQLITE_OK || (lacks_pages && !has_ended)) {
		lose(exec, parking->loss != SQLITE_OK ? parking->loss : SQLITE_INTERRUPT);
		return false;
	}
	if (!moves && (parking->rows.wait.kind == WAITS_FOR_NOTHING || (has_ended && !parking->was_alone))) {
		/* If its journal has failed to undo a refused statement, SQLite still reports the refusal. */
		if (parking->rows.wait.kind != WAITS_FOR_NOTHING && g->client.run.file_error != 0) {
			sqlite3_reset(exec->stmt);
			btree_pages_fail(leader->conn, FAILURE_STATEMENT_MEMORY);
		}
		detaching_after_run(exec);
		return false;
	}
	/* Its pages may have half of the statement, and only a log can tell that from the rest. */
	const bool can_be_undone = (parking->was_alone || parking->rows.level == WATCH_CHANGES) && !parking->has_sent_rows;
	if (!can_be_undone || leader->close_cb != NULL || g->close_cb != NULL || g->req->cancellation_requested) {
		lose(exec, SQLITE_LOCKED);
		return false;
	}
	sqlite3_reset(exec->stmt);
	schema_mark_statement_ended(&g->client.mark);
	if (!moves && !undo_and_park(leader)) {
		lose(exec, SQLITE_NOMEM);
		return false;
	}
	if (moves) {
		private_query_move(leader);
	}
	rewind_request(exec);
	return true;
}

static void end_transaction(struct leader *leader)
{
	struct parking *parking = &leader->parking;
	overtaking_ended(leader);
	row_writer_end(&parking->rows);
	parking->last_statement = 0;
	parking->is_open = parking->is_exclusive = false;
	parking->needs_snapshot &= !sqlite3_get_autocommit(leader->conn);
	parking->last_wanted_ns = 0;
}

void parking_statement_ended(struct leader *leader)
{
	struct parking *parking = &leader->parking;
	struct row_writer *rows = &parking->rows;
	const bool rolls_back = parking->refusal != 0 && lock_queue_ends_transaction(parking->refusal);
	parking->refusal = 0;
	parking->is_rollback = false;
	parking->blocker = 0;
	if (rows->db == NULL) {
		return;
	}
	ASSERT_LOCK_RULE(7, parking->stage != STATEMENT_RUNS);
	row_writer_end_statement(rows);
	/* Some failures of a private query make SQLite roll back. */
	if (rolls_back || !parking->is_open || sqlite3_get_autocommit(leader->conn)) {
		row_writer_unpark(rows);
	}
	if (rolls_back && !sqlite3_get_autocommit(leader->conn)) {
		statement_run_watch(leader->conn);
		if (sqlite3_exec(leader->conn, "ROLLBACK", NULL, NULL, NULL) != SQLITE_OK) {
			client_end(gateway_of(leader), FAILURE_LOST_WRITER, "the transaction was rolled back. Repeat it");
		}
		pending_show(gateway_of(leader)->client.file, false);
	}
	if (!rows->is_parked && sqlite3_txn_state(leader->conn, NULL) != SQLITE_TXN_WRITE) {
		end_transaction(leader);
	} else if (parking->stage == STATEMENT_HAS_RUN && !parking->is_open && rows->level != WATCH_NOTHING) {
		/* BEGIN IMMEDIATE has run alone, and written nothing. */
		if (parking->was_alone && (parking->mode & BRIEF) == 0) {
			row_writer_begin(rows, WATCH_CHANGES);
		}
		open_transaction(leader);
	}
	rows->wait = (struct row_wait){ 0 };
	parking->stage = STATEMENT_ARRIVED;
	parking->query = QUERY_MAY_LEAVE;
	parking->long_write = (struct long_write){ 0 };
	parking->lacks_pages = false;
	parking->loss = SQLITE_OK;
	parking->idle_since_ns = uv_hrtime();
}
