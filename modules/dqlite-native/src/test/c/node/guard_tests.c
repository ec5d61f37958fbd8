/* A transaction that asks for TABLES keeps only those that it has used, once it pauses. */

#include <sqlite3.h>
#include <string.h>

#include "sessions.h"
#include "single_node.h"

#define READ_T "SELECT id || v FROM t"
#define ADD_TO_U "UPDATE u SET n = n + 1"

/* It also makes the table u, with one row. */
static struct session *guarding(void)
{
	struct session *opened = session(WHOLE_LOCK | TABLES);
	run(opened, "CREATE TABLE IF NOT EXISTS u AS SELECT 0 AS n");
	return opened;
}

static struct session *serializable_reader_of_t(void)
{
	struct session *opened = guarding();
	run(opened, "BEGIN IMMEDIATE");
	expect_rows(opened, READ_T, "1 2 3 4");
	return opened;
}

NODE_TEST(guard_lets_writers_of_other_tables_pass)
{
	struct session *a = serializable_reader_of_t();
	struct session *b = session(ROW_LOCKS);
	run(b, ADD_TO_U);
	send_blocked(b, "INSERT INTO t VALUES (5, 'b')", a);
	expect_rows(a, READ_T, "1 2 3 4");
	run(a, APPEND(a, "1"));
	run(a, "COMMIT");
	succeeds(b);
	expect_table("1a 2 3 4 5b");
}

NODE_TEST(guard_outlasts_a_rollback_to_a_savepoint)
{
	struct session *a = guarding();
	struct session *b = session(ROW_LOCKS);
	run(a, "BEGIN IMMEDIATE; SAVEPOINT s");
	query(a, READ_T);
	run(a, "ROLLBACK TO s");
	run(b, ADD_TO_U);
	set_wait(b, 1000);
	run_failing(b, "DELETE FROM t WHERE id = 9", FAILURE_ROW_BUSY);
	expect_message(b, " ms for all rows of t, which connection ");
}

NODE_TEST(two_guards_of_different_tables_are_open_together)
{
	struct session *b = guarding();
	struct session *a = serializable_reader_of_t();
	run(b, "BEGIN IMMEDIATE");
	run(b, ADD_TO_U);
	send_blocked(b, READ_T, a);
	run(a, APPEND(a, "1"));
	run(a, "COMMIT");
	succeeds(b);
	assert(strcmp(b->text, "1a 2 3 4") == 0);
}

NODE_TEST(guard_waits_only_for_the_writers_of_its_tables)
{
	struct session *a = guarding();
	struct session *b = transaction(APPEND(b, "2"));
	run(a, "BEGIN IMMEDIATE");
	run(a, ADD_TO_U);
	send_blocked(a, READ_T, b);
	run(b, "COMMIT");
	succeeds(a);
	assert(strcmp(a->text, "1 2b 3 4") == 0);
}

/* b has written u, and waits for t. */
static struct session *writer_behind(struct session *guard)
{
	struct session *b = transaction(ADD_TO_U);
	send_blocked(b, APPEND(b, "1"), guard);
	return b;
}

NODE_TEST(guard_reads_past_a_writer_that_waits_for_it)
{
	struct session *a = serializable_reader_of_t();
	struct session *b = writer_behind(a);
	expect_rows(a, "SELECT n FROM u", "0");
	run(a, APPEND(a, "1"));
	run(a, "COMMIT");
	succeeds(b);
	run(b, "COMMIT");
	expect_table("1ab 2 3 4");
}

NODE_TEST(writer_that_was_passed_cannot_commit_before_the_guard_ends)
{
	struct session *a = serializable_reader_of_t();
	struct session *passed = transaction("INSERT INTO u VALUES (7)");
	writer_behind(a);
	expect_rows(a, "SELECT n FROM u", "0");
	send_blocked(passed, "COMMIT", a);
	expect_rows(a, "SELECT n FROM u", "0");
	run(a, "COMMIT");
	succeeds(passed);
}

NODE_TEST(guard_fails_in_a_deadlock_that_it_closes)
{
	struct session *a = serializable_reader_of_t();
	struct session *b = writer_behind(a);
	run_failing(a, ADD_TO_U, FAILURE_DEADLOCK);
	succeeds(b);
}

NODE_TEST(guard_fails_in_a_deadlock_that_another_one_closes)
{
	struct session *a = serializable_reader_of_t();
	struct session *b = transaction(ADD_TO_U);
	send_blocked(a, ADD_TO_U, b);
	run(b, APPEND(b, "1"));
	fails(a, FAILURE_DEADLOCK);
	run(b, "COMMIT");
	expect_table("1b 2 3 4");
}

NODE_TEST(reads_of_a_snapshot_are_guarded_from_its_first_write)
{
	struct session *a = guarding();
	struct session *b = session(ROW_LOCKS);
	run(a, "CREATE TABLE w (x)");
	run(a, "BEGIN");
	query(a, READ_T);
	run(a, ADD_TO_U);
	run(b, "INSERT INTO w VALUES (1)");
	send_blocked(b, APPEND(b, "1"), a);
	expect_rows(a, READ_T, "1 2 3 4");
	run(a, "COMMIT");
	succeeds(b);
}

NODE_TEST(first_write_of_a_snapshot_waits_for_the_writers_of_what_it_has_read)
{
	struct session *a = guarding();
	struct session *b = transaction(APPEND(b, "1"));
	run(a, "BEGIN");
	expect_rows(a, READ_T, "1 2 3 4");
	set_wait(a, 5 * MOMENT_MILLISECONDS);
	run_failing(a, ADD_TO_U, FAILURE_ROW_BUSY);
	expect_message(a, " ms for all rows of t, which connection ");
	run(b, "COMMIT");
	run_failing(a, ADD_TO_U, SQLITE_BUSY_SNAPSHOT);
	expect_table("1b 2 3 4");
}

NODE_TEST(guard_that_never_pauses_lets_others_in_after_its_turn)
{
	struct session *a = serializable_reader_of_t();
	struct session *b = session(ROW_LOCKS);
	const uint64_t deadline = now_milliseconds() + PATIENCE_MILLISECONDS;
	send_sql(b, ADD_TO_U);
	while (!has_answer(b)) {
		assert(now_milliseconds() < deadline);
		expect_rows(a, READ_T, "1 2 3 4");
	}
	succeeds(b);
}

NODE_TEST(refused_first_write_keeps_the_guards_of_its_snapshot)
{
	struct session *a = guarding();
	struct session *b = transaction(APPEND(b, "1"));
	struct session *c = session(ROW_LOCKS);
	run(a, "BEGIN");
	query(a, "SELECT n FROM u");
	send_sql(a, APPEND(a, "2"));
	await_lock(a, "write");
	send_blocked(c, ADD_TO_U, a);
	run(b, "COMMIT");
	succeeds(a);
	expect_rows(a, "SELECT n FROM u", "0");
}

NODE_TEST(outdated_snapshot_stays_after_a_write_to_a_temporary_table)
{
	struct session *a = guarding();
	struct session *b = session(ROW_LOCKS);
	run(a, "CREATE TEMPORARY TABLE own (x)");
	run(a, "BEGIN");
	query(a, READ_T);
	run(b, APPEND(b, "1"));
	run(a, "INSERT INTO own VALUES (1)");
	set_wait(b, 3 * MOMENT_MILLISECONDS);
	run_failing(b, ADD_TO_U, SQLITE_BUSY);
	expect_rows(a, READ_T, "1 2 3 4");
}

NODE_TEST(snapshot_that_was_read_without_guards_takes_the_whole_lock)
{
	struct session *a = guarding();
	struct session *b = session(ROW_LOCKS);
	set_mode(a, ROW_LOCKS);
	run(a, "BEGIN");
	query(a, READ_T);
	set_mode(a, WHOLE_LOCK | TABLES);
	run(a, ADD_TO_U);
	set_wait(b, 3 * MOMENT_MILLISECONDS);
	run_failing(b, APPEND(b, "1"), SQLITE_BUSY);
}

NODE_TEST(guard_can_still_ask_for_the_whole_lock)
{
	struct session *a = serializable_reader_of_t();
	struct session *b = transaction(ADD_TO_U);
	set_mode(a, WHOLE_LOCK);
	send_blocked(a, "SELECT 1", b);
	run(b, "COMMIT");
	succeeds(a);
	set_wait(b, 3 * MOMENT_MILLISECONDS);
	run_failing(b, ADD_TO_U, SQLITE_BUSY);
}

NODE_TEST(inner_transaction_passes_the_guards_of_its_outer_one)
{
	struct session *a = transaction(APPEND(a, "1"));
	set_mode(a, FAMILY_LOCK | TABLES);
	query(a, READ_T);
	struct session *inner = inner_transaction(a);
	run(inner, APPEND(i, "2"));
	run(inner, "COMMIT");
	run(a, "COMMIT");
	expect_table("1a 2i 3 4");
}

NODE_TEST(private_query_keeps_the_guards_of_its_tables)
{
	struct session *a = guarding();
	struct session *b = session(ROW_LOCKS);
	run(a, "BEGIN IMMEDIATE");
	send_sql(a, "SELECT count(*) FROM (WITH RECURSIVE n (i) AS (VALUES (1) UNION ALL SELECT i + 1 FROM n) SELECT i FROM n) UNION ALL SELECT v FROM t");
	await_state(a, "running");
	run(b, ADD_TO_U);
	send_blocked(b, APPEND(b, "1"), a);
	hang_up(a);
	succeeds(b);
}

NODE_TEST(guard_that_awaits_its_first_table_keeps_nobody_from_the_whole_lock)
{
	struct session *b = guarding();
	struct session *a = serializable_reader_of_t();
	run(b, "BEGIN IMMEDIATE");
	send_blocked(b, READ_T, a);
	run(a, "DROP TABLE t; CREATE TABLE w (x); CREATE TABLE t AS SELECT 7 AS id, 'a' AS v");
	set_mode(a, WHOLE_LOCK);
	run(a, "COMMIT");
	succeeds(b);
	assert(strcmp(b->text, "7a") == 0);
	send_blocked(session(ROW_LOCKS), APPEND(c, "7"), b);
}

NODE_TEST(guard_that_insists_fails_rather_than_shares_a_table)
{
	struct session *b = guarding();
	struct session *a = serializable_reader_of_t();
	set_mode(a, WHOLE_LOCK | TABLES | INSISTS);
	set_mode(b, WHOLE_LOCK | TABLES | INSISTS);
	run(b, "BEGIN IMMEDIATE");
	query(b, "SELECT n FROM u");
	send_blocked(b, READ_T, a);
	run_failing(a, "SELECT n FROM u", FAILURE_DEADLOCK);
	succeeds(b);
}
