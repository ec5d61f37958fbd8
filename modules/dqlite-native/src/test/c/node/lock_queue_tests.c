/* The rules of hooks/commits/lock_queue.c: who gets the write lock next, which waits could never end, and how a wait fails. */

#include <inttypes.h>
#include <sqlite3.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "sessions.h"
#include "single_node.h"

#define SHARE_ROW(id) "SELECT dqlite_lock_row('SHARE', '', 't', " id ")"
/* It keeps the write lock, because it locks. */
#define ENDLESS_QUERY "SELECT dqlite_lock_key('KEY SHARE', '', count(*)) FROM (WITH RECURSIVE n (i) AS (VALUES (1) UNION ALL SELECT i + 1 FROM n) SELECT i FROM n)"
#define ADVISORY_LOCK "SELECT dqlite_lock_key('UPDATE', '', 7)"

/* In milliseconds. A statement that waits for its turn has a timer of one second, which the long wait must outlast. */
enum { SHORT_WAIT = 30, LONG_WAIT = 1100 };

/* Order */

NODE_TEST(writers_of_one_row_go_on_in_the_order_of_their_arrival)
{
	/* Neither the age of a connection nor that of its transaction counts. */
	struct session *d = transaction(APPEND(d, "4"));
	struct session *c = session(ROW_LOCKS);
	struct session *b = transaction(APPEND(b, "2"));
	struct session *e = session(ROW_LOCKS);
	struct session *a = transaction(APPEND(a, "1"));
	send_blocked(b, APPEND(b, "1"), a);
	send_blocked(c, APPEND(c, "1"), a);
	send_blocked(d, APPEND(d, "1"), a);
	send_blocked(e, APPEND(e, "1"), a);
	run(a, "COMMIT");
	succeeds(b);
	await_waiters(b, 3, c);
	run(b, "COMMIT");
	succeeds(c);
	succeeds(d);
	await_waiters(d, 1, e);
	run(d, "COMMIT");
	succeeds(e);
	expect_table("1abcde 2b 3 4d");
}

NODE_TEST(repeated_statement_keeps_its_place)
{
	struct session *a = transaction(APPEND(a, "1"));
	struct session *b = transaction(APPEND(b, "2"));
	struct session *first = session(ROW_LOCKS);
	struct session *second = session(ROW_LOCKS);
	send_blocked(first, APPEND(x, "1, 2"), a);
	send_blocked(second, APPEND(y, "2"), b);
	run(a, "COMMIT");
	await_waiters(b, 2, first);
	run(b, "COMMIT");
	succeeds(first);
	succeeds(second);
	expect_table("1ax 2bxy 3 4");
}

NODE_TEST(waiter_of_a_row_holds_up_no_writer_of_another)
{
	struct session *a = transaction(APPEND(a, "1"));
	struct session *b = session(ROW_LOCKS);
	send_blocked(b, APPEND(b, "1"), a);
	run(session(ROW_LOCKS), APPEND(c, "2"));
	run(transaction(APPEND(d, "3")), "COMMIT");
	await_waiters(a, 1, b);
	expect_table("1 2c 3d 4");
}

NODE_TEST(writer_waits_for_all_who_share_its_row)
{
	struct session *a = transaction(APPEND(a, "2"));
	struct session *b = transaction(APPEND(b, "3"));
	struct session *c = session(ROW_LOCKS);
	run(a, SHARE_ROW("1"));
	run(b, SHARE_ROW("1"));
	send_blocked(c, APPEND(c, "1"), a);
	run(a, "COMMIT");
	take_turn();
	await_waiters(b, 1, c);
	run(b, "COMMIT");
	succeeds(c);
}

NODE_TEST(waiter_that_hangs_up_leaves_the_queue_and_frees_its_rows)
{
	struct session *a = transaction(APPEND(a, "1"));
	struct session *b = transaction(APPEND(b, "2"));
	struct session *c = session(ROW_LOCKS);
	struct session *d = session(ROW_LOCKS);
	send_blocked(b, APPEND(b, "1"), a);
	send_blocked(c, APPEND(c, "1"), a);
	send_blocked(d, APPEND(d, "2"), b);
	hang_up(b);
	succeeds(d);
	await_waiters(a, 1, c);
	run(a, "COMMIT");
	succeeds(c);
	expect_table("1ac 2d 3 4");
}

/* The whole lock */

static void outlast_a_moment(void)
{
	usleep((MOMENT_MILLISECONDS + 10) * 1000);
}

/* Leaves a statement waiting for a long transaction that has overtaken it, and returns that. Those that begin with APPEND are now usually long. */
static struct session *wait_for_an_overtaker(struct session *whole, const char *sql)
{
	struct session *a = transaction(APPEND(a, "1"));
	outlast_a_moment();
	send_blocked(whole, sql, a);
	struct session *b = transaction(APPEND(b, "2"));
	outlast_a_moment();
	run(a, "COMMIT");
	await_waiters(b, 1, whole);
	return b;
}

static void stop_nobody_and_get_a_turn(uint64_t mode, const char *sql)
{
	struct session *whole = session(mode);
	struct session *usually_long = session(ROW_LOCKS);
	run(whole, "BEGIN");
	run(usually_long, "BEGIN");
	struct session *b = wait_for_an_overtaker(whole, sql);
	send_queued(usually_long, APPEND(l, "4"));

	/* Readers, short writers, open transactions and their inner ones go on. */
	expect_table("1a 2 3 4");
	run(session(ROW_LOCKS), APPEND(x, "4"));
	run(transaction("INSERT INTO t (id) VALUES (5)"), "COMMIT");
	run(inner_transaction(b), APPEND(i, "3") "; COMMIT");
	run(b, APPEND(b, "4"));
	outlast_a_moment();
	assert(!has_answer(whole) && !has_answer(usually_long));
	run(b, "COMMIT");

	succeeds(whole);
	run(whole, APPEND(w, "4") "; COMMIT");
	succeeds(usually_long);
	run(usually_long, "COMMIT");
	expect_table("1a 2b 3i 4xbwl 5");
}

NODE_TEST(waiter_without_row_locks_stops_nobody_and_gets_its_turn)
{
	stop_nobody_and_get_a_turn(WHOLE_LOCK, "DELETE FROM t WHERE id = 0");
}

NODE_TEST(waiter_that_asks_for_the_whole_lock_stops_nobody_and_gets_its_turn)
{
	stop_nobody_and_get_a_turn(FAMILY_LOCK, "DELETE FROM t WHERE id = 0");
}

NODE_TEST(write_that_cannot_be_logged_stops_nobody_and_gets_its_turn)
{
	stop_nobody_and_get_a_turn(ROW_LOCKS, "CREATE TABLE u (x)");
}

NODE_TEST(new_writer_gives_young_transactions_a_moment_to_end)
{
	struct session *whole = session(WHOLE_LOCK);
	struct session *later = session(ROW_LOCKS);
	const uint64_t start = now_milliseconds();
	struct session *a = transaction(APPEND(a, "1"));
	send_blocked(whole, APPEND(w, "2"), a);
	run(later, APPEND(x, "2"));
	assert(now_milliseconds() - start >= MOMENT_MILLISECONDS);
	run(a, "COMMIT");
	succeeds(whole);
	expect_table("1a 2xw 3 4");
}

/* Otherwise a full queue would keep the whole lock from everybody. */
NODE_TEST(writer_that_has_waited_for_its_turn_gives_them_that_moment_too)
{
	struct session *holder = session(WHOLE_LOCK);
	struct session *young = session(ROW_LOCKS);
	struct session *whole = session(WHOLE_LOCK);
	struct session *later = session(ROW_LOCKS);
	run(holder, "BEGIN;" APPEND(h, "1"));
	run(young, "BEGIN");
	send_queued(young, APPEND(y, "1"));
	send_queued(whole, APPEND(w, "1"));
	send_queued(later, APPEND(x, "2"));
	outlast_a_moment();
	const uint64_t start = now_milliseconds();
	run(holder, "COMMIT");
	succeeds(young);
	succeeds(later);
	assert(now_milliseconds() - start >= MOMENT_MILLISECONDS);
	run(young, "COMMIT");
	succeeds(whole);
	expect_table("1hyw 2x 3 4");
}

NODE_TEST(usually_long_transaction_passes_while_an_earlier_one_is_in_the_way)
{
	struct session *whole = session(WHOLE_LOCK);
	struct session *earlier = transaction("INSERT INTO t (id) VALUES (5)");
	struct session *b = wait_for_an_overtaker(whole, APPEND(w, "3"));
	run(transaction(APPEND(l, "3")), "COMMIT");
	run(b, "COMMIT");
	run(earlier, "COMMIT");
	succeeds(whole);
	expect_table("1a 2b 3lw 4 5");
}

NODE_TEST(earlier_waiter_is_not_held_back_by_one_for_the_whole_lock)
{
	struct session *a = transaction(APPEND(a, "1"));
	struct session *b = transaction(APPEND(b, "2"));
	struct session *earlier = session(ROW_LOCKS);
	struct session *whole = session(WHOLE_LOCK);
	send_blocked(earlier, APPEND(e, "1"), a);
	send_blocked(whole, APPEND(w, "1"), b);
	run(a, "COMMIT");
	succeeds(earlier);
	run(b, "COMMIT");
	succeeds(whole);
	expect_table("1aew 2b 3 4");
}

NODE_TEST(new_transactions_go_on_when_the_waiter_for_the_whole_lock_has_gone)
{
	struct session *whole = session(WHOLE_LOCK);
	struct session *later = session(ROW_LOCKS);
	wait_for_an_overtaker(whole, APPEND(w, "3"));
	run(later, "BEGIN");
	send_queued(later, APPEND(x, "3"));
	hang_up(whole);
	succeeds(later);
	run(later, "COMMIT");
	expect_table("1a 2 3x 4");
}

NODE_TEST(whole_lock_lasts_until_the_end_of_its_transaction)
{
	struct session *a = transaction(APPEND(a, "1"));
	struct session *b = session(ROW_LOCKS);
	set_mode(a, FAMILY_LOCK);
	run(a, APPEND(a, "2"));
	set_mode(a, ROW_LOCKS);
	run(a, APPEND(a, "3"));
	send_blocked(b, APPEND(b, "4"), a);
	run(a, "COMMIT");
	succeeds(b);
	/* The next one has only its rows. */
	run(a, "BEGIN;" APPEND(A, "1"));
	assert(is_locked(1) && !is_locked(2));
}

NODE_TEST(rollback_does_not_wait_for_the_whole_lock)
{
	struct session *a = transaction(APPEND(a, "1"));
	struct session *b = transaction(APPEND(b, "2"));
	set_mode(a, FAMILY_LOCK);
	run(a, "ROLLBACK");
	run(b, "COMMIT");
	expect_table("1 2b 3 4");
}

NODE_TEST(whole_lock_waits_for_a_transaction_that_has_only_locked)
{
	const char *const locks[] = { SHARE_ROW("1"), ADVISORY_LOCK };
	for (size_t i = 0; i < COUNT_OF(locks); i++) {
		struct session *a = session(ROW_LOCKS);
		struct session *whole = session(WHOLE_LOCK);
		run(a, "BEGIN IMMEDIATE");
		run(a, locks[i]);
		send_blocked(whole, APPEND(w, "2"), a);
		run(a, "COMMIT");
		succeeds(whole);
	}
}

/* Deadlocks */

/* Requires that nothing more of the transaction runs, and ends it. */
static void expect_rolled_back(struct session *session, int failure)
{
	run_failing(session, APPEND(z, "4"), failure);
	run_failing(session, "COMMIT", failure);
	run(session, "ROLLBACK");
}

NODE_TEST(deadlock_of_two_fails_the_one_that_closes_it)
{
	struct session *a = transaction(APPEND(a, "1"));
	struct session *b = transaction(APPEND(b, "2"));
	send_blocked(b, APPEND(b, "1"), a);
	run_failing(a, APPEND(a, "2"), FAILURE_DEADLOCK);
	expect_message(a, b->name);
	/* The other one does not wait for the client's rollback. */
	succeeds(b);
	expect_rolled_back(a, FAILURE_DEADLOCK);
	run(b, "COMMIT");
	expect_table("1b 2b 3 4");
}

NODE_TEST(deadlock_of_three_fails_the_one_that_closes_it)
{
	struct session *a = transaction(APPEND(a, "1"));
	struct session *b = transaction(APPEND(b, "2"));
	struct session *c = transaction(APPEND(c, "3"));
	send_blocked(b, APPEND(b, "3"), c);
	/* A chain is no deadlock. */
	send_blocked(a, APPEND(a, "2"), b);
	run_failing(c, APPEND(c, "1"), FAILURE_DEADLOCK);
	succeeds(b);
	run(b, "COMMIT");
	succeeds(a);
	run(a, "COMMIT");
	expect_table("1a 2ba 3b 4");
}

NODE_TEST(deadlock_is_found_behind_any_of_those_who_share_a_row)
{
	struct session *sharers[] = { transaction(APPEND(a, "2")), transaction(APPEND(b, "3")) };
	for (size_t i = 0; i < COUNT_OF(sharers); i++) {
		run(sharers[i], SHARE_ROW("1"));
	}
	for (size_t i = 0; i < COUNT_OF(sharers); i++) {
		struct session *c = transaction(APPEND(c, "4"));
		send_blocked(sharers[i], APPEND(s, "4"), c);
		run_failing(c, APPEND(c, "1"), FAILURE_DEADLOCK);
		succeeds(sharers[i]);
		run(sharers[i], "ROLLBACK; BEGIN IMMEDIATE");
		run(sharers[i], SHARE_ROW("1"));
	}
}

NODE_TEST(waiter_that_has_hung_up_closes_no_deadlock)
{
	struct session *a = transaction(APPEND(a, "1"));
	struct session *b = transaction(APPEND(b, "2"));
	send_blocked(b, APPEND(b, "1"), a);
	hang_up(b);
	run(a, APPEND(a, "2") "; COMMIT");
	expect_table("1a 2a 3 4");
}

NODE_TEST(deadlock_of_two_that_ask_for_the_whole_lock)
{
	struct session *a = transaction(APPEND(a, "1"));
	struct session *b = transaction(APPEND(b, "2"));
	set_mode(a, FAMILY_LOCK);
	set_mode(b, FAMILY_LOCK);
	send_blocked(a, APPEND(a, "3"), b);
	run_failing(b, APPEND(b, "4"), FAILURE_DEADLOCK);
	succeeds(a);
	run(a, "COMMIT");
	expect_table("1a 2 3a 4");
}

NODE_TEST(deadlock_of_a_row_and_the_whole_lock_in_either_order)
{
	struct session *a = transaction(APPEND(a, "1"));
	struct session *b = transaction(APPEND(b, "2"));
	send_blocked(b, APPEND(b, "1"), a);
	run_failing(a, "CREATE TABLE u (x)", FAILURE_DEADLOCK);
	succeeds(b);

	struct session *c = transaction(APPEND(c, "3"));
	send_blocked(b, "CREATE TABLE u (x)", c);
	run_failing(c, APPEND(c, "2"), FAILURE_DEADLOCK);
	succeeds(b);
	run(b, "COMMIT");
	expect_table("1b 2b 3 4");
}

/* Families */

NODE_TEST(deadlock_that_an_inner_transaction_closes)
{
	struct session *outer = transaction(APPEND(o, "1"));
	struct session *b = transaction(APPEND(b, "2"));
	struct session *inner = inner_transaction(outer);
	send_blocked(b, APPEND(b, "1"), outer);
	run_failing(inner, APPEND(i, "2"), FAILURE_DEADLOCK);
	run(inner, "ROLLBACK");
	run(outer, "COMMIT");
	succeeds(b);
	run(b, "COMMIT");
	expect_table("1ob 2b 3 4");
}

NODE_TEST(deadlock_with_an_outer_transaction_whose_inner_one_waits)
{
	struct session *outer = transaction(APPEND(o, "1"));
	struct session *b = transaction(APPEND(b, "2"));
	struct session *inner = inner_transaction(outer);
	send_blocked(inner, APPEND(i, "2"), b);
	run_failing(b, APPEND(b, "1"), FAILURE_DEADLOCK);
	succeeds(inner);
	run(inner, "COMMIT");
	run(outer, "COMMIT");
	expect_table("1o 2i 3 4");
}

NODE_TEST(inner_transaction_that_needs_a_row_of_its_outer_one_fails_alone)
{
	struct session *outer = transaction(APPEND(o, "1"));
	struct session *inner = inner_transaction(outer);
	run(inner, APPEND(i, "2"));
	run_failing(inner, APPEND(i, "1"), FAILURE_OWN_LOCK);
	expect_message(inner, outer->name);
	assert(is_locked(1) && !is_locked(2));
	expect_rolled_back(inner, FAILURE_OWN_LOCK);
	run(outer, "COMMIT");
	expect_table("1o 2 3 4");
}

NODE_TEST(family_reaches_through_a_transaction_that_has_not_written)
{
	struct session *outer = transaction(APPEND(o, "1"));
	run_failing(inner_transaction(inner_transaction(outer)), APPEND(i, "1"), FAILURE_OWN_LOCK);
}

NODE_TEST(inner_write_that_cannot_be_logged_fails_beside_its_outer_transaction)
{
	struct session *outer = transaction(APPEND(o, "1"));
	run_failing(inner_transaction(outer), "CREATE TABLE u (x)", FAILURE_OWN_LOCK);
	run(outer, "COMMIT");
	expect_table("1o 2 3 4");
}

NODE_TEST(inner_write_fails_if_its_outer_transaction_cannot_be_parked)
{
	struct session *outer = transaction(APPEND(o, "1"));
	run(outer, "CREATE TABLE u (x)");
	run_failing(inner_transaction(outer), APPEND(i, "2"), FAILURE_OWN_LOCK);
	run(outer, "COMMIT");
	expect_table("1o 2 3 4");
}

NODE_TEST(inner_write_fails_if_its_outer_transaction_has_ended)
{
	struct session *outer = transaction(APPEND(o, "1"));
	struct session *inner = inner_transaction(outer);
	run(outer, "ROLLBACK");
	run_failing(inner, APPEND(i, "2"), FAILURE_LOST_RESERVATION);
	expect_table("1 2 3 4");
}

NODE_TEST(family_shares_the_whole_lock_and_keeps_others_out)
{
	struct session *outer = session(FAMILY_LOCK);
	struct session *b = session(ROW_LOCKS);
	run(outer, "BEGIN;" APPEND(o, "1"));
	send_blocked(b, APPEND(b, "2"), outer);
	run(inner_transaction(outer), APPEND(i, "2") "; COMMIT");
	run(outer, APPEND(o, "2") "; COMMIT");
	succeeds(b);
	expect_table("1o 2iob 3 4");
}

NODE_TEST(inner_transaction_waits_for_the_whole_lock_only_for_strangers)
{
	struct session *outer = transaction(APPEND(o, "1"));
	struct session *b = transaction(APPEND(b, "2"));
	struct session *inner = inner_transaction(outer);
	set_mode(inner, FAMILY_LOCK);
	send_blocked(inner, APPEND(i, "3"), b);
	run(b, "COMMIT");
	succeeds(inner);
	run(inner, "COMMIT");
	run(outer, "COMMIT");
	expect_table("1o 2b 3i 4");
}

NODE_TEST(family_ends_with_its_transactions)
{
	struct session *outer = transaction(APPEND(o, "1"));
	struct session *inner = inner_transaction(outer);
	run(inner, APPEND(i, "2") "; COMMIT");
	inner->outer = 0;
	set_mode(inner, ROW_LOCKS);
	send_blocked(inner, APPEND(i, "1"), outer);
	run(outer, "COMMIT");
	succeeds(inner);
}

/* Timeouts */

NODE_TEST(timeout_rolls_the_transaction_back)
{
	struct session *a = transaction(APPEND(a, "1"));
	struct session *b = transaction(APPEND(b, "2"));
	struct session *c = session(ROW_LOCKS);
	send_blocked(c, APPEND(c, "2"), b);
	set_wait(b, SHORT_WAIT);
	run_failing(b, APPEND(b, "1"), FAILURE_ROW_TIMEOUT);
	succeeds(c);
	expect_rolled_back(b, FAILURE_ROW_TIMEOUT);
	run(a, "COMMIT");
	run(b, APPEND(B, "1"));
	expect_table("1aB 2c 3 4");
}

NODE_TEST(timeout_in_auto_commit_mode_fails_only_the_statement)
{
	struct session *a = transaction(APPEND(a, "2"));
	struct session *b = session(ROW_LOCKS);
	set_wait(b, SHORT_WAIT);
	take_turn();
	run_failing(b, APPEND(b, "1, 2"), FAILURE_ROW_BUSY);
	run(a, "COMMIT");
	run(b, APPEND(B, "3"));
	expect_table("1 2a 3B 4");
}

NODE_TEST(statement_that_must_not_wait_fails_and_its_transaction_goes_on)
{
	struct session *a = transaction(APPEND(a, "2"));
	struct session *b = transaction(APPEND(b, "3"));
	/* Who does not wait is in no deadlock. */
	send_blocked(a, APPEND(a, "3"), b);
	set_wait(b, 0);
	run_failing(b, APPEND(B, "1, 2"), FAILURE_ROW_BUSY);
	assert(!is_locked(1) && is_locked(3));
	run(b, "COMMIT");
	succeeds(a);
	run(a, "COMMIT");
	expect_table("1 2a 3ba 4");
}

NODE_TEST(timeout_for_the_whole_lock_names_the_holder_also_to_those_behind_it)
{
	struct session *a = transaction(APPEND(a, "1"));
	struct session *whole = session(WHOLE_LOCK);
	struct session *behind = session(ROW_LOCKS);
	set_wait(whole, SHORT_WAIT);
	run_failing(whole, APPEND(w, "2"), SQLITE_BUSY);
	expect_message(whole, a->name);
	expect_message(whole, "ms for the whole database, in which rows are locked");
	run(a, "ROLLBACK");
	struct session *b = wait_for_an_overtaker(session(WHOLE_LOCK), APPEND(w, "2"));
	set_wait(behind, SHORT_WAIT);
	run(behind, "BEGIN");
	run_failing(behind, APPEND(b, "3"), SQLITE_BUSY);
	expect_message(behind, b->name);
	expect_message(behind, "behind an earlier statement that needs it");
}

NODE_TEST(open_transaction_never_gives_up_the_wait_for_its_turn)
{
	struct session *a = transaction(APPEND(a, "1"));
	struct session *b = transaction(APPEND(b, "2"));
	struct session *not_open = session(ROW_LOCKS);
	set_wait(b, SHORT_WAIT);
	set_wait(not_open, LONG_WAIT);
	send_unread_query(a);
	send_sql(b, APPEND(b, "3"));
	await_state(b, "waiting for its turn");
	run_failing(not_open, APPEND(n, "4"), SQLITE_BUSY);
	assert(!has_answer(b));
	succeeds(a);
	succeeds(b);
}

static void expect_long_wait(struct session *waiter, uint64_t start)
{
	fails(waiter, FAILURE_ROW_TIMEOUT);
	assert(now_milliseconds() - start >= LONG_WAIT);
}

NODE_TEST(whole_timeout_passes_behind_a_blocker_that_is_not_parked)
{
	struct session *a = transaction(APPEND(a, "1"));
	transaction(APPEND(b, "2"));
	set_wait(a, LONG_WAIT);
	set_mode(a, FAMILY_LOCK);
	const uint64_t start = now_milliseconds();
	send_sql(a, APPEND(a, "3"));
	expect_long_wait(a, start);
}

NODE_TEST(whole_timeout_passes_behind_a_blocker_that_follows_the_wait_for_a_turn)
{
	struct session *a = transaction(APPEND(a, "1"));
	struct session *b = transaction(APPEND(b, "2"));
	set_wait(a, LONG_WAIT);
	set_mode(a, FAMILY_LOCK);
	send_unread_query(b);
	const uint64_t start = now_milliseconds();
	send_impatient(a, APPEND(a, "3"), b);
	succeeds(b);
	expect_long_wait(a, start);
}

NODE_TEST(whole_timeout_passes_behind_a_row_that_follows_the_wait_for_a_brief_transaction)
{
	struct session *a = transaction(APPEND(a, "1"));
	struct session *brief = session(BRIEF_LOCK);
	struct session *b = transaction(APPEND(b, "2"));
	run(brief, "BEGIN IMMEDIATE");
	set_wait(a, LONG_WAIT);
	const uint64_t start = now_milliseconds();
	send_impatient(a, APPEND(a, "2"), brief);
	run(brief, "COMMIT");
	expect_long_wait(a, start);
	expect_message(a, b->name);
}

NODE_TEST(wait_for_a_row_ends_while_its_holder_runs_a_statement)
{
	struct session *a = transaction(APPEND(a, "1"));
	struct session *b = transaction(APPEND(b, "2"));
	set_wait(b, 10 * SHORT_WAIT);
	send_impatient(b, APPEND(b, "1"), a);
	send_unread_query(a);
	fails(b, FAILURE_ROW_TIMEOUT);
	expect_message(b, a->name);
	succeeds(a);
}

static struct session *patient(struct session *session, uint64_t milliseconds)
{
	session->mode |= PATIENT;
	set_wait(session, milliseconds);
	return session;
}

NODE_TEST(patient_writers_outlast_a_holder_that_works)
{
	struct session *a = transaction(APPEND(a, "1"));
	struct session *alone = patient(session(ROW_LOCKS), LONG_WAIT);
	struct session *whole = patient(session(WHOLE_LOCK), LONG_WAIT);
	struct session *of_row = patient(transaction(APPEND(b, "2")), LONG_WAIT);
	struct session *limited = session(ROW_LOCKS);
	set_wait(limited, SHORT_WAIT);
	send_blocked(of_row, APPEND(b, "1") "; COMMIT", a);
	send_sql(a, ENDLESS_QUERY);
	/* The query is compiled before it gets the lock. */
	const uint64_t deadline = now_milliseconds() + PATIENCE_MILLISECONDS;
	do {
		assert(now_milliseconds() < deadline);
		send_sql(limited, "DELETE FROM t WHERE id = 0");
	} while (take_answer(limited) == 0);
	set_wait(limited, LONG_WAIT + 10 * SHORT_WAIT);
	send_queued(alone, APPEND(x, "3"));
	send_queued(whole, APPEND(w, "4"));
	run_failing(limited, APPEND(l, "3"), SQLITE_BUSY);
	assert(!has_answer(alone) && !has_answer(whole) && !has_answer(of_row));
	hang_up(a);
	succeeds(of_row);
	succeeds(alone);
	succeeds(whole);
	expect_table("1b 2b 3x 4w");
}

NODE_TEST(patient_writers_give_up_on_a_holder_that_does_nothing)
{
	struct session *a = transaction(APPEND(a, "1"));
	struct session *busy = transaction(APPEND(b, "2"));
	struct session *of_row = patient(transaction(APPEND(c, "3")), 10 * SHORT_WAIT);
	send_impatient(of_row, APPEND(c, "1"), a);
	/* The work of another one does not count. */
	send_sql(busy, ENDLESS_QUERY);
	fails(of_row, FAILURE_ROW_TIMEOUT);
	hang_up(busy);
	take_turn();
	send_unread_query(a);
	run_failing(patient(session(ROW_LOCKS), SHORT_WAIT), APPEND(x, "4"), SQLITE_BUSY);
	succeeds(a);
}

/* Messages */

/* Lets a statement time out behind a parked holder, and checks how its message begins. */
static void expect_wait_for(const char *what, struct session *waiter, const char *sql, const struct session *holder)
{
	set_wait(waiter, SHORT_WAIT);
	take_turn();
	const uint64_t start = now_milliseconds();
	send_sql(waiter, sql);
	take_answer(waiter);
	const uint64_t passed = now_milliseconds() - start;
	uint64_t waited = 0;
	char beginning[100];
	sscanf(waiter->text, "waited %" SCNu64, &waited);
	snprintf(beginning, sizeof beginning, "waited %" PRIu64 " ms for %s", waited, what);
	expect_message(waiter, beginning);
	expect_message(waiter, holder->name);
	assert(strstr(waiter->text, beginning) == waiter->text);
	assert(waited >= SHORT_WAIT && waited <= passed);
}

NODE_TEST(failed_wait_names_the_table_of_its_row)
{
	run(session(ROW_LOCKS), "CREATE TABLE person (id INTEGER PRIMARY KEY, email TEXT UNIQUE); CREATE TABLE tag (name TEXT PRIMARY KEY) WITHOUT ROWID");
	transaction(APPEND(x, "4"));
	struct session *a = transaction("INSERT INTO person VALUES (1, 'a'); INSERT INTO tag VALUES ('a')");
	transaction(APPEND(y, "3"));
	expect_wait_for("a row of person", transaction(APPEND(b, "1")), "INSERT INTO person VALUES (1, 'b')", a);
	expect_wait_for("a row of person", session(ROW_LOCKS), "INSERT INTO person VALUES (2, 'a')", a);
	expect_wait_for("a row of tag", session(ROW_LOCKS), "INSERT INTO tag VALUES ('a')", a);
	expect_wait_for("a row of person", transaction(APPEND(b, "1")), "SELECT dqlite_lock_row('SHARE', '', 'person', 1)", a);
}

NODE_TEST(failed_wait_names_the_table_of_a_parent)
{
	run(session(ROW_LOCKS), "CREATE TABLE child (parent REFERENCES t)");
	struct session *a = transaction("DELETE FROM t WHERE id = 1; INSERT INTO child VALUES (2)");
	expect_wait_for("a row of t", session(ROW_LOCKS), "INSERT INTO child VALUES (1)", a);
	expect_wait_for("a row of t", session(ROW_LOCKS), "DELETE FROM t WHERE id = 2", a);
}

NODE_TEST(failed_wait_names_an_advisory_lock)
{
	struct session *a = transaction(APPEND(a, "1"));
	run(a, ADVISORY_LOCK);
	expect_wait_for("an advisory lock", transaction(APPEND(b, "2")), ADVISORY_LOCK, a);
}
