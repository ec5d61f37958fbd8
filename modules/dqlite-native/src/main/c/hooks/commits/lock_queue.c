#include "lock_queue.h"

#include <uv.h>

#include "hooks/clients/hang_up.h"
#include "hooks/node/node_limits.h"
#include "rows/detached.h"
#include "rows/rules.h"
#include "src/conn.h"
#include "src/server.h"
#include "src/utils.h"

enum { NS_PER_MILLISECOND = 1000 * 1000, TURN_TIMER_MILLISECONDS = 1000, LOOK_MILLISECONDS = MOMENT_MILLISECONDS / 2, DEEPEST_FAMILY = 16, LONGEST_CHAIN = 16 };

/* Each waiter keeps a connection of its pool, which has spares for this many (BlockedWriters in the driver). Further ones give up in time. */
enum { MOST_PATIENT_WAITERS = 32 };

/* For how long a transaction that guards its tables keeps all new ones out, if it never pauses */
enum { GUARD_TURN_MILLISECONDS = 500 };

static struct exec *exec_at(const queue *link)
{
	return QUEUE_DATA(link, struct exec, queue);
}

static bool are_family(const struct leader *first, const struct leader *second)
{
	return row_writers_are_family(&first->parking.rows, &second->parking.rows);
}

bool lock_queue_wants_all(const struct leader *leader)
{
	const struct parking *parking = &leader->parking;
	if ((parking->is_open && parking->is_rollback) || parking_guards_tables(leader)) {
		return false;
	}
	return (parking->mode & (ROW_LOCKS | EXCLUSIVE)) != ROW_LOCKS || (parking->is_open && parking->is_exclusive);
}

/* It holds nothing, so nobody waits for it. */
static bool is_new(const struct leader *leader)
{
	return leader->parking.rows.family == 0 && leader->db->active_leader != leader;
}

static bool is_working(const struct parking *parking)
{
	const uint64_t last_ns = parking->arrived_ns > parking->idle_since_ns ? parking->arrived_ns : parking->idle_since_ns;
	return parking->rows.wait.kind == WAITS_FOR_NOTHING && parking->query != QUERY_IS_PRIVATE && milliseconds_since(last_ns) < MOMENT_MILLISECONDS;
}

/* Guards alone would be correct. This spares quick transactions the deadlocks that come with them. */
static bool are_kept_apart(const struct leader *holder, const struct leader *waiter)
{
	const uint64_t turn = parking_guards_tables(holder) ? GUARD_TURN_MILLISECONDS : parking_guards_tables(waiter) ? MOMENT_MILLISECONDS : 0;
	return turn > 0 && is_new(waiter) && milliseconds_since(holder->parking.opened_ns) < turn && is_working(&holder->parking);
}

/* The guards of a snapshot only come into force with its first write, which must not stop those who have written before. */
uint32_t lock_queue_contested_table(const struct leader *holder, const struct leader *waiter)
{
	const struct row_writer *held = &holder->parking.rows;
	const struct row_writer *wanted = &waiter->parking.rows;
	const uint32_t guarded = waiter->parking.is_rollback ? 0 : row_writer_guards_against(held, wanted);
	return guarded != 0 || waiter->parking.is_open ? guarded : row_writer_guards_against(wanted, held);
}

/* The holder is parked or idle. */
static bool blocks(const struct leader *holder, const struct leader *waiter)
{
	const struct row_writer *held = &holder->parking.rows;
	const bool excludes = (holder->parking.is_exclusive || (lock_queue_wants_all(waiter) && !held->is_blank)) && !are_family(holder, waiter);
	const bool has_schema = is_new(waiter) && detaching_defines(waiter) && detached_owns(held, ROOT_OF_SCHEMA);
	return holder != waiter && (excludes || held->owns_all || has_schema || row_writer_blocks(held, &waiter->parking.rows) || are_kept_apart(holder, waiter) ||
				    lock_queue_contested_table(holder, waiter) != 0);
}

static struct leader *parked_blocker(const struct leader *waiter)
{
	struct leader *parked = parking_first(waiter->db);
	while (parked != NULL && !blocks(parked, waiter)) {
		parked = parking_next(parked);
	}
	return parked;
}

bool lock_queue_is_blocked(const struct leader *leader)
{
	return parked_blocker(leader) != NULL;
}

/* Whether new transactions could keep a waiter from its turn for ever */
static bool waits_for_many(const struct leader *waiter)
{
	return lock_queue_wants_all(waiter) || IN(waiter->parking.rows.wait.kind, WAITS_FOR_ALL, WAITS_FOR_USERS, WAITS_FOR_TABLES) ||
	       (parking_guards_tables(waiter) && is_new(waiter));
}

/* Returns an earlier statement that does, if this one would begin a new transaction. */
static const struct exec *earlier_claim(const struct exec *exec)
{
	const struct leader *leader = exec->leader;
	if (leader->parking.rows.family != 0 || lock_queue_wants_all(leader)) {
		return NULL;
	}
	queue *link;
	QUEUE_FOREACH(link, &leader->db->pending_queue)
	{
		const struct exec *other = exec_at(link);
		if (other == exec) {
			break;
		}
		if (other->place.arrived_ns != 0 && other->place.arrived_ns < exec->place.arrived_ns && waits_for_many(other->leader)) {
			return other;
		}
	}
	return NULL;
}

/* The parked transactions, and then the holder of the lock if it is idle */
static struct leader *next_holder(const struct db *db, const struct leader *previous)
{
	struct leader *active = db->active_leader;
	if (previous != NULL && !previous->parking.rows.is_parked) {
		return NULL;
	}
	struct leader *parked = previous != NULL ? parking_next(previous) : parking_first(db);
	return parked != NULL ? parked : active != NULL && active->exec == NULL && !active->parking.rows.is_parked ? active : NULL;
}

static bool is_held_back(const struct exec *exec)
{
	const struct exec *claim = earlier_claim(exec);
	if (claim == NULL) {
		return false;
	}
	const struct db *db = exec->leader->db;
	enum obstacle highest = ALL_ARE_YOUNG;
	for (const struct leader *holder = next_holder(db, NULL); holder != NULL; holder = next_holder(db, holder)) {
		const enum obstacle obstacle = blocks(holder, claim->leader) ? overtaking_obstacle(holder) : ALL_ARE_YOUNG;
		highest = obstacle > highest ? obstacle : highest;
	}
	return !overtaking_is_allowed(exec->leader, highest);
}

bool lock_queue_admits(const struct exec *exec)
{
	const struct leader *leader = exec->leader;
	const bool is_writing = leader->db->active_leader == leader && sqlite3_txn_state(leader->conn, NULL) == SQLITE_TXN_WRITE;
	return exec->place.arrived_ns == 0 || (!lock_queue_is_blocked(leader) && (is_writing || !is_held_back(exec)));
}

void lock_queue_arrive(struct exec *exec)
{
	if (exec->place.arrived_ns == 0) {
		exec->place.arrived_ns = uv_hrtime();
		parking_statement_arrived(exec->leader, exec->place.arrived_ns);
	}
	exec->leader->parking.is_rollback = btree_rows_is_rollback(exec->stmt);
	detaching_arrive(exec->leader);
}

/* Returns NULL unless the session has a transaction. */
static struct leader *outer_of(const struct leader *inner)
{
	queue *link;
	QUEUE_FOREACH(link, &node_of(inner->data)->conns)
	{
		const struct gateway *g = &QUEUE_DATA(link, struct conn, queue)->gateway;
		if (g->client.session == inner->parking.outer && g->leader != NULL && g->leader->db == inner->db && g->client.in_transaction) {
			return g->leader;
		}
	}
	return NULL;
}

/* Returns false if the outer transaction of a new one has ended. One whose first write has failed leaves that role to its own outer one. */
static bool join_family(struct leader *leader)
{
	struct leader *member = leader;
	for (int depth = 0; depth < DEEPEST_FAMILY && member != NULL && !member->parking.is_open && member->parking.outer != 0; depth++) {
		member = outer_of(member);
	}
	if (member != NULL && member != leader && member->parking.is_open) {
		leader->parking.rows.family = member->parking.rows.family;
		member->parking.inner_began_ns = uv_hrtime();
	}
	return member != NULL;
}

/* A client cancels a statement by hanging up, which the node only looks for now and then. */
static bool has_given_up(const struct exec *exec)
{
	struct gateway *g = exec->leader->data;
	return g->close_cb != NULL || g->client.end.code != 0 || has_hung_up(CONTAINER_OF(g, struct conn, gateway)->transport.stream);
}

/*
 * The highest in a cycle gives way. PostgreSQL has no guards, so it would fail no other transaction for them. An owner of tables has
 * done the most work, and the driver repeats that of the others.
 */
static enum { OWNS_TABLES, KEEPS_ITS_PLACE, FAILS_FIRST, CAN_PASS } readiness_to_yield(const struct leader *waiter)
{
	const struct row_writer *rows = &waiter->parking.rows;
	if (rows->wait.kind == WAITS_FOR_TABLES || rows->is_detached) {
		return detaching_is_optional(waiter) ? CAN_PASS : OWNS_TABLES;
	}
	return rows->wait.kind == WAITS_FOR_USERS && (waiter->parking.mode & INSISTS) == 0 ? CAN_PASS : rows->guarded.count > 0 ? FAILS_FIRST : KEEPS_ITS_PLACE;
}

/* Whether a waiter needs the end of a family, also by way of others that would not give way first. */
static bool waits_for(const struct leader *waiter, const struct leader *family)
{
	struct db *db = waiter->db;
	for (const struct leader *holder = next_holder(db, NULL); holder != NULL; holder = next_holder(db, holder)) {
		if (!blocks(holder, waiter)) {
			continue;
		}
		if (are_family(holder, family)) {
			return true;
		}
		queue *link;
		QUEUE_FOREACH(link, &db->pending_queue)
		{
			struct exec *exec = exec_at(link);
			if (!exec->place.is_visited && exec->place.arrived_ns != 0 && are_family(exec->leader, holder) &&
			    readiness_to_yield(exec->leader) <= readiness_to_yield(family) && !has_given_up(exec)) {
				exec->place.is_visited = true;
				if (waits_for(exec->leader, family)) {
					return true;
				}
			}
		}
	}
	return false;
}

static bool is_in_cycle(const struct leader *leader)
{
	queue *link;
	QUEUE_FOREACH(link, &leader->db->pending_queue)
	{
		exec_at(link)->place.is_visited = false;
	}
	return waits_for(leader, leader);
}

/* Among the statements that wait, or those that the last search for a cycle has reached */
static bool has_waiting_owner(const struct db *db, bool only_visited)
{
	queue *link;
	QUEUE_FOREACH(link, &db->pending_queue)
	{
		const struct exec *exec = exec_at(link);
		if ((exec->place.is_visited || !only_visited) && readiness_to_yield(exec->leader) == OWNS_TABLES) {
			return true;
		}
	}
	return false;
}

/* Returns the failure with which a waiter gives way in a cycle, or 0. A wait for the users of a table ends without one, and an optional one also by itself. */
static int break_cycle(struct leader *leader)
{
	struct row_writer *rows = &leader->parking.rows;
	const uint64_t blocked_ns = leader->exec->place.blocked_ns;
	const bool gives_up = detaching_is_optional(leader) && blocked_ns != 0 && milliseconds_since(blocked_ns) > GUARD_TURN_MILLISECONDS;
	if (gives_up || (readiness_to_yield(leader) == CAN_PASS && is_in_cycle(leader))) {
		rows->wait = (struct row_wait){ 0 };
		rows->passes_users = true;
	}
	if (!lock_queue_is_blocked(leader) || !is_in_cycle(leader)) {
		return 0;
	}
	return readiness_to_yield(leader) != OWNS_TABLES && has_waiting_owner(leader->db, true) ? FAILURE_LOST_WRITER : FAILURE_DEADLOCK;
}

static const struct leader *blocker_in_family(const struct leader *leader)
{
	const struct leader *active = leader->db->active_leader;
	if (active != NULL && active != leader && are_family(active, leader) && active->exec == NULL && !parking_is_logged(active)) {
		return active;
	}
	for (const struct leader *parked = parking_first(leader->db); parked != NULL; parked = parking_next(parked)) {
		if (are_family(parked, leader) && blocks(parked, leader)) {
			return parked;
		}
	}
	return NULL;
}

static int refusal_of(struct exec *exec)
{
	struct leader *leader = exec->leader;
	if (!join_family(leader)) {
		return FAILURE_LOST_RESERVATION;
	}
	if (leader->db->active_leader == leader && !lock_queue_admits(exec) && !parking_give_up_lock(leader)) {
		return FAILURE_DEADLOCK;
	}
	if (leader->parking.rows.family == 0 || (leader->parking.is_open && leader->parking.row_wait == 0)) {
		return 0;
	}
	return blocker_in_family(leader) != NULL ? FAILURE_OWN_LOCK : break_cycle(leader);
}

bool lock_queue_refuses(struct exec *exec)
{
	exec->leader->parking.refusal = refusal_of(exec);
	exec->leader->parking.overtaking.has_overtaken |= earlier_claim(exec) != NULL;
	return exec->leader->parking.refusal != 0;
}

static uint64_t time_left(uint64_t milliseconds, uint64_t since_ns)
{
	const uint64_t passed = milliseconds_since(since_ns);
	return milliseconds > passed ? milliseconds - passed : 0;
}

/* Returns the transaction for whose end a statement waits, if that has row locks. One that runs a statement can't be asked for its keys. */
static struct leader *blocker_of(const struct leader *waiter)
{
	const struct db *db = waiter->db;
	struct leader *holder = next_holder(db, NULL);
	while (holder != NULL && !(parking_is_logged(holder) && blocks(holder, waiter))) {
		holder = next_holder(db, holder);
	}
	struct leader *active = db->active_leader;
	const bool is_running = active != NULL && active != waiter && active->exec != NULL && !are_family(active, waiter);
	return holder == NULL && is_running && waiter->parking.blocker != 0 && active->parking.rows.family == waiter->parking.blocker ? active : holder;
}

/* When the transaction has last done something for which a statement waits, also by way of others. Returns 0 if there is none. */
static uint64_t last_progress_ns(const struct leader *waiter)
{
	const struct leader *active = waiter->db->active_leader;
	const struct leader *holder = waiter;
	for (int depth = 0; depth < LONGEST_CHAIN && holder != NULL && (depth == 0 || (holder != active && client_is_waiting(holder->data))); depth++) {
		const struct leader *blocker = blocker_of(holder);
		holder = blocker != NULL ? blocker : active;
	}
	if (holder == NULL || holder == waiter) {
		return 0;
	}
	const struct gateway *g = holder->data;
	const uint64_t now = uv_hrtime();
	const uint64_t active_ns = g->client.active_at * NS_PER_MILLISECOND;
	return ((holder == active || !client_is_waiting(g)) && !client_is_idle(g)) || active_ns > now ? now : active_ns;
}

static bool is_patient(const struct exec *exec)
{
	const queue *all = &exec->leader->db->pending_queue;
	unsigned ahead = 0;
	for (const queue *link = all->next; link != all && link != &exec->queue; link = link->next) {
		ahead++;
	}
	return (exec->leader->parking.mode & PATIENT) != 0 && ahead < MOST_PATIENT_WAITERS;
}

/* What is left of a wait that has begun then */
static uint64_t patience_left(const struct exec *exec, uint64_t milliseconds, uint64_t since_ns)
{
	const uint64_t left = time_left(milliseconds, since_ns);
	const uint64_t progress_ns = left == 0 && is_patient(exec) ? last_progress_ns(exec->leader) : 0;
	return progress_ns != 0 ? time_left(milliseconds, progress_ns) : left;
}

uint64_t lock_queue_timeout(struct exec *exec)
{
	struct parking *parking = &exec->leader->parking;
	const struct leader *blocker = blocker_of(exec->leader);
	parking->blocker = blocker != NULL ? blocker->parking.rows.family : 0;
	if (!parking->is_open) {
		const uint64_t left = patience_left(exec, client_lock_wait(exec->leader), exec->place.arrived_ns);
		/* Nothing else tells when it may overtake. */
		return parking->rows.db != NULL && left > LOOK_MILLISECONDS ? LOOK_MILLISECONDS : left;
	}
	exec->place.blocked_ns = exec->place.blocked_ns == 0 && blocker != NULL ? uv_hrtime() : exec->place.blocked_ns;
	const uint64_t left = exec->place.blocked_ns != 0 ? patience_left(exec, parking->row_wait, exec->place.blocked_ns) : 0;
	if (blocker == NULL && left == 0) {
		return TURN_TIMER_MILLISECONDS;
	}
	/* Nor does anything tell that a later waiter has closed a cycle. */
	return left > LOOK_MILLISECONDS ? LOOK_MILLISECONDS : left;
}

/* A statement that has to run again keeps its place. */
void lock_queue_enter(struct exec *exec)
{
	queue *all = &exec->leader->db->pending_queue;
	queue *before = queue_tail(all);
	while (before != all && exec_at(before)->place.arrived_ns > exec->place.arrived_ns) {
		before = before->prev;
	}
	queue_insert_head(before, &exec->queue);
	CHECK_LOCK_RULE(8, exec->place.arrived_ns != 0 && exec->leader->db->active_leader != exec->leader);
}

queue *lock_queue_first(struct db *db)
{
	queue *link;
	QUEUE_FOREACH(link, &db->pending_queue)
	{
		const struct exec *exec = exec_at(link);
		if (db->active_leader != NULL || (reservation_admits(exec->leader) && lock_queue_admits(exec))) {
			return link;
		}
	}
	return NULL;
}

bool lock_queue_awaits_turn(const struct leader *leader)
{
	return leader->parking.is_open && blocker_of(leader) == NULL;
}

bool lock_queue_goes_on(struct exec *exec, raft_timer_cb timer_ended)
{
	struct leader *leader = exec->leader;
	struct parking *parking = &leader->parking;
	const bool may_yield = readiness_to_yield(leader) > KEEPS_ITS_PLACE || has_waiting_owner(leader->db, false);
	if (may_yield && parking->row_wait > 0 && (parking->refusal = break_cycle(leader)) != 0) {
		return false;
	}
	/* Without row locks, the first timer is the deadline. */
	const uint64_t left = parking->rows.db != NULL ? lock_queue_timeout(exec) : 0;
	if (left > 0 && raft_state(leader->raft) == RAFT_LEADER) {
		raft_timer_stop(leader->raft, &exec->timer);
		if (raft_timer_start(leader->raft, &exec->timer, left, 0, timer_ended) == RAFT_OK) {
			/* This may run the statement to its end. */
			if (lock_queue_admits(exec)) {
				parking_offer_lock(leader->db, true);
			}
			return true;
		}
	}
	/* The statements that its client has sent ahead would each wait as long again. */
	parking->refusal = parking->is_open && parking->row_wait > 0 ? FAILURE_ROW_TIMEOUT : 0;
	return false;
}

enum lock_demand lock_queue_demand(const struct leader *holder)
{
	enum lock_demand demand = NOT_WANTED;
	queue *link;
	QUEUE_FOREACH(link, &holder->db->pending_queue)
	{
		const struct exec *exec = exec_at(link);
		if (are_family(holder, exec->leader) && lock_queue_admits(exec)) {
			return WANTED_BY_FAMILY;
		}
		if (demand == NOT_WANTED && (exec->place.arrived_ns == 0 || !blocks(holder, exec->leader)) && lock_queue_admits(exec)) {
			demand = WANTED;
		}
	}
	return demand;
}

unsigned lock_queue_waiters(const struct leader *holder)
{
	const bool has_all = holder->db->active_leader == holder ? !parking_is_logged(holder) || holder->exec != NULL : reservation_is_held(holder);
	unsigned waiters = 0;
	queue *link;
	QUEUE_FOREACH(link, &holder->db->pending_queue)
	{
		const struct leader *waiter = exec_at(link)->leader;
		const bool is_idle = holder->parking.rows.is_parked || (parking_is_logged(holder) && holder->exec == NULL);
		waiters += waiter != holder && (has_all || (is_idle && blocks(holder, waiter)));
	}
	return waiters;
}

bool lock_queue_ends_transaction(int failure)
{
	return failure == FAILURE_ROW_TIMEOUT || failure == FAILURE_DEADLOCK || failure == FAILURE_OWN_LOCK || failure == FAILURE_LOST_WRITER;
}

/* A new transaction may wait behind a statement that waits for many. */
struct lock_cause lock_queue_find_cause(struct leader *waiter)
{
	if (waiter->parking.refusal == FAILURE_OWN_LOCK) {
		return (struct lock_cause){ waiter, blocker_in_family(waiter) };
	}
	const struct leader *blocked = waiter;
	struct leader *holder = blocker_of(waiter);
	queue *link;
	QUEUE_FOREACH(link, &waiter->db->pending_queue)
	{
		if (holder == NULL && waits_for_many(exec_at(link)->leader)) {
			holder = blocker_of(blocked = exec_at(link)->leader);
		}
	}
	if (holder != NULL) {
		holder->parking.last_wanted_ns = uv_hrtime();
	}
	return (struct lock_cause){ blocked, holder };
}
