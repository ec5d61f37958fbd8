/* The rules of hooks/commits/parking.c: what a transaction keeps while others write, and how a statement runs again. */

#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>

#include "sessions.h"

#define LOCK_ROWS(rows) "SELECT id FROM t WHERE id IN (" rows ") AND dqlite_lock_row('UPDATE', '', 't', id)"

NODE_TEST(writers_of_different_rows_pass)
{
	struct session *a = transaction(APPEND(a, "1"));
	struct session *b = transaction(APPEND(b, "2"));
	run(session(ROW_LOCKS), APPEND(c, "3"));
	run(a, APPEND(a, "4"));
	expect_table("1 2 3c 4");
	run(b, "COMMIT");
	expect_table("1 2b 3c 4");
	run(a, "COMMIT");
	expect_table("1a 2b 3c 4a");
}

NODE_TEST(parked_transaction_reads_its_own_changes_and_the_commits_of_others)
{
	struct session *a = transaction(APPEND(a, "1"));
	struct session *b = transaction(APPEND(b, "2"));
	run(session(ROW_LOCKS), APPEND(c, "3"));
	expect_rows(a, "SELECT id || v FROM t", "1a 2 3c 4");
	expect_rows(b, "SELECT id || v FROM t", "1 2b 3c 4");
}

NODE_TEST(transaction_that_begins_immediately_is_parked_too)
{
	struct session *a = session(ROW_LOCKS);
	run(a, "BEGIN IMMEDIATE");
	run(session(ROW_LOCKS), APPEND(b, "1"));
	run(a, APPEND(a, "1"));
	assert(is_locked(1) && !is_locked(2));
	run(a, "COMMIT");
	expect_table("1ba 2 3 4");
}

/* The node always has its next statement already, and all of them take much longer than a turn. */
NODE_TEST(holder_that_never_pauses_is_parked_after_its_turn)
{
	enum { STATEMENTS = 50 };
	struct session *a = transaction(APPEND(a, "1"));
	struct session *b = session(ROW_LOCKS);
	send_unread_query(a);
	send_blocked(b, APPEND(b, "2"), a);
	for (int i = 0; i < STATEMENTS; i++) {
		send_sql(a, "SELECT count(*) FROM (WITH RECURSIVE n (i) AS (VALUES (1) UNION ALL SELECT i + 1 FROM n LIMIT 10000) SELECT i FROM n)");
	}
	send_sql(a, "SELECT id || v FROM t");
	for (int i = 0; i < 1 + STATEMENTS + 1; i++) {
		succeeds(a);
	}
	assert(strcmp(a->text, "1a 2b 3 4") == 0);
	succeeds(b);
}

NODE_TEST(repeated_statement_changes_and_counts_each_row_once)
{
	struct session *a = transaction(APPEND(a, "3"));
	struct session *b = transaction(APPEND(b, "1"));
	send_blocked(b, APPEND(B, "1, 2, 3, 4"), a);
	run(a, "COMMIT");
	succeeds(b);
	assert(b->changes == 4);
	expect_rows(b, "SELECT total_changes()", "5");
	run(b, "COMMIT");
	expect_table("1bB 2B 3aB 4B");
}

NODE_TEST(repeated_statement_keeps_its_parameters)
{
	struct session *a = transaction(APPEND(a, "2"));
	struct session *b = transaction(APPEND(b, "3"));
	struct session *c = session(ROW_LOCKS);
	send_with_parameters(c, "UPDATE t SET v = v || ? WHERE id >= ?", "c", 2);
	await_waiters(a, 1, c);
	run(a, "COMMIT");
	await_waiters(b, 1, c);
	run(b, "COMMIT");
	succeeds(c);
	expect_table("1 2ac 3bc 4c");
}

NODE_TEST(repeated_statement_does_not_run_under_another_schema)
{
	struct session *a = transaction(APPEND(a, "1"));
	struct session *b = session(ROW_LOCKS);
	query(b, "PRAGMA schema_version");
	b->schema_version = (uint8_t)atoi(b->text);
	send_blocked(b, APPEND(b, "1"), a);
	run(a, "CREATE TABLE u (x)");
	run(a, "COMMIT");
	fails(b, SQLITE_SCHEMA);
	expect_table("1a 2 3 4");
}

NODE_TEST(repeated_query_keeps_its_parameters_and_returns_each_row_once)
{
	struct session *a = transaction(APPEND(a, "4"));
	struct session *b = transaction(APPEND(b, "1"));
	send_with_parameters(b, "SELECT id || v || ? FROM t WHERE id >= ? AND dqlite_lock_row('UPDATE', '', 't', id)", "!", 2);
	await_waiters(a, 1, b);
	run(a, "COMMIT");
	succeeds(b);
	assert(strcmp(b->text, "2! 3! 4a!") == 0);
}

NODE_TEST(only_the_waiting_statement_of_a_text_is_repeated)
{
	struct session *a = transaction(APPEND(a, "2"));
	struct session *b = session(ROW_LOCKS);
	send_blocked(b, APPEND(b, "1") ";" APPEND(b, "2") ";" APPEND(b, "3"), a);
	expect_table("1b 2 3 4");
	run(a, "COMMIT");
	succeeds(b);
	expect_table("1b 2ab 3b 4");
}

NODE_TEST(first_write_that_waits_leaves_a_transaction_that_can_be_parked)
{
	struct session *a = transaction(APPEND(a, "1"));
	struct session *b = session(ROW_LOCKS);
	run(b, "BEGIN");
	send_blocked(b, APPEND(b, "1"), a);
	run(a, "COMMIT");
	succeeds(b);
	assert(is_locked(1) && !is_locked(2));
	run(b, "ROLLBACK");
	expect_table("1a 2 3 4");
}

NODE_TEST(rollback_of_a_parked_transaction_frees_its_keys)
{
	struct session *a = transaction(APPEND(a, "1, 2"));
	struct session *b = session(ROW_LOCKS);
	send_blocked(b, APPEND(b, "1"), a);
	run(a, "ROLLBACK");
	succeeds(b);
	assert(!is_locked(2));
	/* Its next transaction has nothing of this one. */
	run(a, "BEGIN;" APPEND(A, "3"));
	assert(!is_locked(2) && is_locked(3));
	run(a, "COMMIT");
	expect_table("1b 2 3A 4");
}

NODE_TEST(closed_connection_of_a_parked_transaction_frees_its_keys)
{
	struct session *a = transaction(APPEND(a, "1, 2"));
	struct session *b = session(ROW_LOCKS);
	send_blocked(b, APPEND(b, "1"), a);
	hang_up(a);
	succeeds(b);
	assert(!is_locked(2));
	expect_table("1b 2 3 4");
}

NODE_TEST(closed_connection_frees_its_keys_while_another_one_has_the_lock)
{
	struct session *a = transaction(APPEND(a, "1"));
	struct session *b = session(ROW_LOCKS);
	send_blocked(b, APPEND(b, "1"), a);
	struct session *c = transaction(APPEND(c, "2"));
	hang_up(a);
	succeeds(b);
	run(c, "COMMIT");
	expect_table("1b 2c 3 4");
}

NODE_TEST(failed_statement_leaves_the_earlier_changes_and_keys)
{
	struct session *a = transaction(APPEND(a, "1"));
	take_turn();
	run_failing(a, "UPDATE t SET v = iif(id = 2, 'A', NULL) WHERE id IN (2, 3)", SQLITE_CONSTRAINT_NOTNULL);
	assert(is_locked(1) && !is_locked(2));
	run(a, "COMMIT");
	expect_table("1a 2 3 4");
}

NODE_TEST(savepoints_outlast_parking)
{
	struct session *a = transaction(APPEND(a, "1"));
	run(a, "SAVEPOINT first;" APPEND(b, "1, 2"));
	take_turn();
	run(a, "SAVEPOINT second;" APPEND(c, "1, 3"));
	take_turn();
	run(a, "ROLLBACK TO second");
	assert(is_locked(2) && !is_locked(3));
	expect_rows(a, "SELECT id || v FROM t", "1ab 2b 3 4");
	run(a, "RELEASE second;" APPEND(d, "4"));
	take_turn();
	run(a, "ROLLBACK TO first");
	assert(is_locked(1) && !is_locked(2) && !is_locked(4));
	run(a, "COMMIT");
	expect_table("1a 2 3 4");
}

NODE_TEST(rollback_to_a_savepoint_lets_the_waiters_of_its_rows_go_on)
{
	struct session *a = transaction(APPEND(a, "1"));
	struct session *b = session(ROW_LOCKS);
	struct session *c = session(ROW_LOCKS);
	run(a, "SAVEPOINT s;" APPEND(a, "2"));
	send_blocked(b, APPEND(b, "1"), a);
	send_blocked(c, APPEND(c, "2"), a);
	run(a, "ROLLBACK TO s");
	succeeds(c);
	await_waiters(a, 1, b);
	run(a, "COMMIT");
	succeeds(b);
	expect_table("1ab 2c 3 4");
}

NODE_TEST(temporary_table_outlasts_parking_and_a_repeated_statement)
{
	struct session *a = transaction(APPEND(a, "2"));
	struct session *b = session(ROW_LOCKS);
	run(b, "CREATE TEMPORARY TABLE seen (id)");
	run(b, "CREATE TEMPORARY TRIGGER sees AFTER UPDATE ON t BEGIN INSERT INTO seen VALUES (new.id); END");
	run(b, "BEGIN;" APPEND(b, "4"));
	send_blocked(b, APPEND(b, "1, 2"), a);
	run(a, "COMMIT");
	succeeds(b);
	run(b, "COMMIT");
	expect_rows(b, "SELECT id FROM seen", "4 1 2");
}

/* The last row of t is locked, behind more rows than one response takes. */
static struct session *lock_last_of_many_rows(void)
{
	run(session(ROW_LOCKS), "WITH RECURSIVE n (i) AS (VALUES (5) UNION ALL SELECT i + 1 FROM n WHERE i < 500) INSERT INTO t (id) SELECT i FROM n");
	return transaction(APPEND(a, "500"));
}

NODE_TEST(statement_that_has_sent_rows_is_not_repeated)
{
	struct session *a = lock_last_of_many_rows();
	struct session *b = transaction(APPEND(b, "1"));
	run_failing(b, "SELECT hex(zeroblob(2000)) FROM t WHERE dqlite_lock_row('UPDATE', '', 't', id)", FAILURE_LOST_WRITER);
	assert(b->row_count > 0 && b->row_count < 500);
	run_failing(b, "COMMIT", FAILURE_LOST_WRITER);
	assert(!is_locked(1) && !is_locked(2));
	run(a, "COMMIT");
	expect_rows(a, "SELECT id || v FROM t WHERE v <> ''", "500a");
}

NODE_TEST(write_that_returns_many_rows_waits_before_it_sends_any)
{
	struct session *a = lock_last_of_many_rows();
	struct session *b = transaction(APPEND(b, "1"));
	/* The rows of an earlier statement do not count. */
	run(b, "SELECT hex(zeroblob(2000)) FROM t");
	send_blocked(b, "UPDATE t SET v = v || 'B' RETURNING hex(zeroblob(2000))", a);
	run(a, "COMMIT");
	succeeds(b);
	assert(b->row_count == 500);
	expect_rows(b, "SELECT v FROM t WHERE v <> 'B'", "bB aB");
}

NODE_TEST(holder_is_not_parked_in_the_middle_of_its_result)
{
	struct session *a = transaction(APPEND(a, "1"));
	struct session *b = session(ROW_LOCKS);
	send_unread_query(a);
	send_blocked(b, APPEND(b, "2"), a);
	succeeds(a);
	succeeds(b);
	run(a, "COMMIT");
	expect_table("1a 2b 3 4");
}

/* Requires that a writer of another row waits for the end of the transaction. */
static void expect_never_parked(struct session *holder)
{
	struct session *other = session(ROW_LOCKS);
	set_wait(other, 30);
	run_failing(other, APPEND(x, "4"), SQLITE_BUSY);
	expect_message(other, holder->name);
	set_wait(other, holder->wait_milliseconds);
	send_blocked(other, APPEND(x, "4"), holder);
	run(holder, "COMMIT");
	succeeds(other);
}

NODE_TEST(transaction_without_row_locks_at_its_first_write_is_never_parked)
{
	struct session *a = session(WHOLE_LOCK);
	run(a, "BEGIN;" APPEND(a, "1"));
	set_mode(a, ROW_LOCKS);
	run(a, APPEND(a, "2"));
	expect_never_parked(a);
	expect_table("1a 2a 3 4x");
}

NODE_TEST(write_that_cannot_be_logged_waits_for_all_and_is_then_never_parked)
{
	struct session *a = transaction(APPEND(a, "1"));
	struct session *b = transaction(APPEND(b, "2"));
	send_blocked(b, "CREATE TABLE u (x)", a);
	run(a, "COMMIT");
	succeeds(b);
	expect_never_parked(b);
	expect_table("1a 2b 3 4x");
	expect_rows(a, "SELECT count(*) FROM u", "0");
}

NODE_TEST(brief_transaction_passes_the_parked_ones_and_is_never_parked)
{
	struct session *a = transaction(APPEND(a, "1"));
	struct session *b = session(BRIEF_LOCK);
	run(b, "BEGIN IMMEDIATE;" APPEND(b, "2"));
	expect_never_parked(b);
	run(b, "BEGIN;" APPEND(b, "3"));
	expect_never_parked(b);
	run(a, "COMMIT");
	expect_table("1a 2b 3b 4xx");
}

NODE_TEST(only_a_brief_transaction_writes_a_counter_beside_parked_ones)
{
	struct session *b = session(BRIEF_LOCK);
	run(b, "CREATE TABLE s (id INTEGER PRIMARY KEY AUTOINCREMENT); INSERT INTO s VALUES (1)");
	struct session *a = transaction(APPEND(a, "1"));
	run(b, "BEGIN IMMEDIATE; UPDATE sqlite_sequence SET seq = 10; COMMIT");
	struct session *c = transaction(APPEND(c, "2"));
	send_blocked(c, "UPDATE sqlite_sequence SET seq = 20", a);
	expect_rows(a, "INSERT INTO s DEFAULT VALUES RETURNING id", "11");
	run(a, "COMMIT");
	succeeds(c);
}

NODE_TEST(insert_that_waits_and_runs_again_skips_no_id)
{
	struct session *b = session(ROW_LOCKS);
	run(b, "CREATE TABLE s (id INTEGER PRIMARY KEY AUTOINCREMENT, n UNIQUE)");
	struct session *a = transaction("INSERT INTO s (n) VALUES (9)");
	send_blocked(b, "INSERT INTO s (n) VALUES (8), (9)", a);
	run(a, "ROLLBACK");
	succeeds(b);
	expect_rows(b, "SELECT * FROM s ORDER BY id", "2,8 3,9");
}

NODE_TEST(brief_transaction_that_meets_a_row_is_lost)
{
	struct session *a = transaction(APPEND(a, "2"));
	struct session *b = session(BRIEF_LOCK);
	run(b, "BEGIN IMMEDIATE;" APPEND(b, "3"));
	run_failing(b, APPEND(b, "1, 2"), FAILURE_LOST_WRITER);
	run_failing(b, "COMMIT", FAILURE_LOST_WRITER);
	run(a, "COMMIT");
	expect_table("1 2a 3 4");
}

/* A statement that waits keeps the keys of the rows that it had already changed or locked. */

enum surroundings { ALONE, FIRST_IN_TRANSACTION, LATER_IN_TRANSACTION };

static struct session *writer(enum surroundings surroundings)
{
	struct session *opened = session(ROW_LOCKS);
	if (surroundings != ALONE) {
		run(opened, surroundings == FIRST_IN_TRANSACTION ? "BEGIN" : "BEGIN; INSERT INTO t (id) VALUES (99); DELETE FROM t WHERE id = 99");
	}
	return opened;
}

static void keep_keys_while_waiting(enum surroundings surroundings, const char *sql, const char *result)
{
	struct session *a = transaction(APPEND(a, "2"));
	struct session *b = transaction(APPEND(b, "3"));
	struct session *many = writer(surroundings);
	struct session *later = session(ROW_LOCKS);
	send_blocked(many, sql, a);
	assert(is_locked(1) && !is_locked(4));
	send_queued(later, APPEND(x, "1"));
	run(a, "COMMIT");
	await_waiters(b, 1, many);
	assert(is_locked(1) && is_locked(2) && !is_locked(4) && !has_answer(later));
	run(b, "COMMIT");
	succeeds(many);
	if (surroundings != ALONE) {
		run(many, "COMMIT");
	}
	succeeds(later);
	assert(!is_locked(1) && !is_locked(2) && !is_locked(3));
	expect_table(result);
}

NODE_TEST(waiting_statement_keeps_its_keys_in_auto_commit_mode)
{
	keep_keys_while_waiting(ALONE, APPEND(m, "1, 2, 3"), "1mx 2am 3bm 4");
}

NODE_TEST(waiting_statement_keeps_its_keys_as_the_first_of_a_transaction)
{
	keep_keys_while_waiting(FIRST_IN_TRANSACTION, APPEND(m, "1, 2, 3"), "1mx 2am 3bm 4");
}

NODE_TEST(waiting_statement_keeps_its_keys_in_an_open_transaction)
{
	keep_keys_while_waiting(LATER_IN_TRANSACTION, APPEND(m, "1, 2, 3"), "1mx 2am 3bm 4");
}

NODE_TEST(waiting_statement_keeps_the_keys_that_it_has_only_locked)
{
	keep_keys_while_waiting(LATER_IN_TRANSACTION, LOCK_ROWS("1, 2, 3"), "1x 2a 3b 4");
}

/* Leaves a statement that has changed the row 1 waiting for the row 2. */
static void wait_with_a_key(struct session *many, const struct session *holder, const char *sql)
{
	send_blocked(many, sql, holder);
	assert(is_locked(1));
}

NODE_TEST(waiting_statement_keeps_no_row_that_it_has_inserted)
{
	struct session *a = transaction("INSERT INTO t VALUES (6, 'a')");
	struct session *many = writer(LATER_IN_TRANSACTION);
	send_blocked(many, "INSERT OR IGNORE INTO t VALUES (5, 'm'), (6, 'm'), (7, 'm')", a);
	run(a, "INSERT INTO t VALUES (5, 'a'); COMMIT");
	succeeds(many);
	run(many, "COMMIT");
	expect_table("1 2 3 4 5a 6a 7m");
}

NODE_TEST(statement_that_waits_for_the_whole_lock_keeps_no_key)
{
	struct session *many = writer(ALONE);
	run(many, "CREATE VIRTUAL TABLE words USING fts5 (w)");
	run(many, "CREATE TRIGGER indexed AFTER UPDATE ON t WHEN new.v LIKE '%m' BEGIN INSERT INTO words VALUES (new.v); END");
	struct session *a = transaction(APPEND(a, "2"));
	send_blocked(many, APPEND(m, "1"), a);
	run(a, APPEND(a, "1") "; COMMIT");
	succeeds(many);
	expect_table("1am 2a 3 4");
}

NODE_TEST(waiting_statement_frees_its_keys_when_it_fails)
{
	for (enum surroundings surroundings = ALONE; surroundings <= LATER_IN_TRANSACTION; surroundings++) {
		struct session *a = transaction(APPEND(a, "2"));
		struct session *many = writer(surroundings);
		wait_with_a_key(many, a, "UPDATE t SET v = iif(id < 3, 'm', NULL)");
		run(a, "ROLLBACK");
		fails(many, SQLITE_CONSTRAINT_NOTNULL);
		assert(!is_locked(1) && !is_locked(2));
		if (surroundings != ALONE) {
			run(many, "COMMIT");
		}
	}
	expect_table("1 2 3 4");
}

NODE_TEST(waiting_statement_frees_its_keys_when_it_times_out)
{
	struct session *a = transaction(APPEND(a, "2"));
	struct session *later = session(ROW_LOCKS);
	for (enum surroundings surroundings = ALONE; surroundings <= LATER_IN_TRANSACTION; surroundings++) {
		struct session *many = writer(surroundings);
		set_wait(many, 100);
		take_turn();
		send_impatient(many, APPEND(m, "1, 2"), a);
		/* Unless the machine is very slow, this comes before the timeout, which must then wake it. */
		run(later, APPEND(x, "1"));
		fails(many, surroundings == LATER_IN_TRANSACTION ? FAILURE_ROW_TIMEOUT : FAILURE_ROW_BUSY);
		assert(!is_locked(1));
	}
	run(a, "COMMIT");
	expect_table("1xxx 2a 3 4");
}

NODE_TEST(waiting_statement_frees_its_keys_when_its_client_goes)
{
	struct session *later = session(ROW_LOCKS);
	for (enum surroundings surroundings = ALONE; surroundings <= LATER_IN_TRANSACTION; surroundings++) {
		struct session *a = transaction(APPEND(a, "2"));
		struct session *many = writer(surroundings);
		wait_with_a_key(many, a, APPEND(m, "1, 2"));
		send_queued(later, APPEND(x, "1"));
		hang_up(many);
		succeeds(later);
		run(a, "ROLLBACK");
	}
	expect_table("1xxx 2 3 4");
}

NODE_TEST(waiting_statement_frees_its_keys_with_a_rollback_to_an_earlier_savepoint)
{
	struct session *a = transaction(APPEND(a, "2"));
	struct session *many = transaction(APPEND(m, "4"));
	run(many, "SAVEPOINT s");
	/* Its second run changes only the row 2, so the key of the row 1 is from the first. */
	wait_with_a_key(many, a, "UPDATE t SET v = 'm' WHERE id IN (iif((SELECT v FROM t WHERE id = 2) = '', 1, 2), 2)");
	run(a, "COMMIT");
	succeeds(many);
	assert(many->changes == 1 && is_locked(2));
	run(many, "ROLLBACK TO s");
	assert(!is_locked(1) && !is_locked(2) && is_locked(4));
	run(many, "COMMIT");
	expect_table("1 2a 3 4m");
}

/* Each has a row that the other one reaches after its wait. */
static void cross_waiting_statements(enum surroundings surroundings)
{
	struct session *a = transaction(APPEND(a, "2"));
	struct session *b = transaction(APPEND(b, "3"));
	struct session *up = writer(surroundings);
	struct session *down = writer(surroundings);
	wait_with_a_key(up, a, "INSERT INTO t (id) VALUES (1), (2), (4) ON CONFLICT DO UPDATE SET v = v || 'u'");
	send_blocked(down, "INSERT INTO t (id) VALUES (4), (3), (1) ON CONFLICT DO UPDATE SET v = v || 'd'", b);
	run(a, "COMMIT");
	take_turn();
	assert(!has_answer(up));
	run(b, "COMMIT");
	fails(down, FAILURE_DEADLOCK);
	succeeds(up);
	if (surroundings != ALONE) {
		run(up, "COMMIT");
	}
	expect_table("1u 2au 3b 4u");
}

NODE_TEST(waiting_statements_can_deadlock_in_auto_commit_mode)
{
	cross_waiting_statements(ALONE);
}

NODE_TEST(waiting_statements_can_deadlock_in_transactions)
{
	cross_waiting_statements(FIRST_IN_TRANSACTION);
}

NODE_TEST(waiting_statement_in_auto_commit_mode_can_deadlock_with_a_transaction)
{
	struct session *a = transaction(APPEND(a, "2"));
	struct session *many = writer(ALONE);
	wait_with_a_key(many, a, APPEND(m, "1, 2"));
	run_failing(a, APPEND(a, "1"), FAILURE_DEADLOCK);
	succeeds(many);
	expect_table("1m 2m 3 4");
}
