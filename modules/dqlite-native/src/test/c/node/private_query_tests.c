/* The rules of hooks/commits/private_query.c: a long query of a transaction with changes stops no other writer. */

#include <sqlite3.h>
#include <string.h>

#include "sessions.h"

#define NUMBERS(count) "(WITH RECURSIVE n (i) AS (VALUES (1) UNION ALL SELECT i + 1 FROM n LIMIT " count ") SELECT i FROM n)"

/* Each row has all values of t, which are read anew. They don't fit the buffers of a socket. */
#define MANY_ROWS "SELECT (SELECT group_concat(id || v, ' ') FROM t WHERE i > 0), hex(zeroblob(2000)) FROM " NUMBERS("2000")

static void send_many_rows(struct session *session)
{
	send_sql(session, MANY_ROWS);
	await_state(session, "sending");
}

static void expect_many_rows(struct session *session, const char *first)
{
	succeeds(session);
	assert(session->row_count == 2000 && strncmp(session->text, first, strlen(first)) == 0);
}

NODE_TEST(endless_query_lets_writers_pass_and_keeps_its_keys)
{
	struct session *a = transaction(APPEND(a, "1"));
	send_sql(a, "SELECT count(*) FROM t, " NUMBERS("-1"));
	await_state(a, "running");
	run(session(ROW_LOCKS), APPEND(b, "2"));
	struct session *c = session(ROW_LOCKS);
	send_blocked(c, APPEND(c, "1"), a);
	hang_up(a);
	succeeds(c);
	expect_table("1c 2b 3 4");
}

NODE_TEST(slow_query_sees_its_changes_and_keeps_its_parameters)
{
	struct session *a = transaction(APPEND(a, "1"));
	run(a, "SAVEPOINT s");
	run(a, "DELETE FROM t WHERE id = 4");
	send_with_parameters(a, "SELECT id || v || ? FROM t WHERE (SELECT count(*) FROM " NUMBERS("?") ") > 0", "!", 1500000);
	run(session(ROW_LOCKS), "INSERT INTO t (id) VALUES (0); DELETE FROM t WHERE id = 0");
	succeeds(a);
	assert(strcmp(a->text, "1a! 2! 3!") == 0 || strcmp(a->text, "0! 1a! 2! 3!") == 0);
	run(a, "ROLLBACK TO s");
	run(a, "COMMIT");
	expect_table("1a 2 3 4");
}

NODE_TEST(unread_result_keeps_its_snapshot_while_others_commit)
{
	struct session *a = transaction(APPEND(a, "1"));
	send_many_rows(a);
	run(session(ROW_LOCKS), APPEND(b, "2"));
	expect_table("1 2b 3 4");
	expect_many_rows(a, "1a 2 3 4,");
	expect_rows(a, "SELECT id || v FROM t", "1a 2b 3 4");
	run(a, "COMMIT");
	expect_table("1a 2b 3 4");
}

NODE_TEST(query_that_locks_rows_keeps_the_write_lock)
{
	struct session *a = transaction(APPEND(a, "1"));
	struct session *b = session(ROW_LOCKS);
	send_sql(a, "SELECT hex(zeroblob(2000)) FROM " NUMBERS("2000") " WHERE i < 2000 OR dqlite_lock_row('UPDATE', '', 't', 2)");
	await_state(a, "sending");
	send_blocked(b, APPEND(b, "3"), a);
	succeeds(a);
	succeeds(b);
	assert(is_locked(2));
}

NODE_TEST(failure_of_a_private_query_leaves_the_transaction_open)
{
	struct session *a = transaction(APPEND(a, "1"));
	run_failing(a, "SELECT hex(zeroblob(2000)), iif(i < 1000, 0, abs(-9223372036854775807 - 1 + i * 0)) FROM " NUMBERS("2000"), SQLITE_ERROR);
	assert(is_locked(1));
	run(a, "COMMIT");
	expect_table("1a 2 3 4");
}

NODE_TEST(waiter_outlasts_a_private_query_that_works)
{
	struct session *a = transaction(APPEND(a, "1"));
	struct session *b = session(ROW_LOCKS | PATIENT);
	struct session *impatient = session(ROW_LOCKS);
	set_wait(b, 200);
	set_wait(impatient, 1000);
	send_sql(a, "SELECT count(*) FROM t, " NUMBERS("-1"));
	await_state(a, "running");
	take_turn();
	send_blocked(b, APPEND(b, "1"), a);
	run_failing(impatient, APPEND(c, "1"), FAILURE_ROW_BUSY);
	hang_up(a);
	succeeds(b);
}
