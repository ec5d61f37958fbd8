/* The rules of hooks/commits/detaching.c: a large transaction or a definition stops only the writers of its tables. */

#include <sqlite3.h>
#include <stdlib.h>

#include "sessions.h"

#define NUMBERS(count) "(WITH RECURSIVE n (i) AS (VALUES (1) UNION ALL SELECT i + 1 FROM n LIMIT " count ") SELECT i FROM n)"
#define ENDLESS_INSERT "INSERT INTO u SELECT i, NULL FROM " NUMBERS("-1") " WHERE i < 3"

/* Its answer does not fit the buffers of a socket, so it runs until the test takes that. */
#define UNREAD_INSERT "INSERT INTO u SELECT i, 0 FROM " NUMBERS("2000") " RETURNING hex(zeroblob(2000))"

enum { DEFINING = WHOLE_LOCK | TABLES | DETACHES };

static void create_u(void)
{
	run(session(WHOLE_LOCK), "CREATE TABLE u (n, body)");
}

static struct session *owner(uint64_t mode, const char *sql)
{
	struct session *opened = session(mode);
	run(opened, "BEGIN IMMEDIATE");
	run(opened, sql);
	return opened;
}

static struct session *owner_of_u(void)
{
	create_u();
	return owner(ROW_LOCKS | DETACHES, "INSERT INTO u VALUES (0, 0)");
}

NODE_TEST(working_owner_lets_writers_of_other_tables_pass)
{
	struct session *a = owner_of_u();
	struct session *b = session(ROW_LOCKS);
	send_sql(a, UNREAD_INSERT);
	await_state(a, "sending");
	run(b, APPEND(b, "2"));
	send_blocked(b, "UPDATE u SET body = 'b' WHERE n = 7", a);
	succeeds(a);
	expect_rows(a, "SELECT v FROM t WHERE id = 2", "b");
	run(a, "COMMIT");
	succeeds(b);
	expect_rows(b, "SELECT count(*), sum(body = 'b') FROM u", "2001,1");
}

/* The budget of the test's node is far below these 80 MB. */
NODE_TEST(transaction_that_outgrows_its_log_keeps_its_savepoints_and_advisory_locks)
{
	create_u();
	struct session *idle = transaction(APPEND(i, "3"));
	struct session *a = transaction("INSERT INTO u VALUES (0, 0)");
	struct session *b = session(ROW_LOCKS);
	query(a, "SELECT dqlite_lock_key('UPDATE', 'WAIT', 7)");
	run(a, "SAVEPOINT s");
	run(a, "INSERT INTO u SELECT i, zeroblob(8000) FROM " NUMBERS("10000"));
	run(b, APPEND(b, "2"));
	run(b, "BEGIN IMMEDIATE");
	expect_rows(b, "SELECT dqlite_lock_key('UPDATE', 'SKIP LOCKED', 7)", "0");
	run(b, "COMMIT");
	expect_rows(a, "SELECT count(*) FROM u", "10001");
	run(a, "ROLLBACK TO s");
	run(a, "COMMIT");
	run(idle, "COMMIT");
	expect_rows(b, "SELECT count(*), (SELECT * FROM pragma_integrity_check) FROM u", "1,ok");
	expect_table("1 2b 3i 4");
}

NODE_TEST(owner_waits_for_the_writers_of_its_next_table)
{
	struct session *a = owner_of_u();
	struct session *b = transaction(APPEND(b, "2"));
	send_blocked(a, APPEND(a, "1, 2"), b);
	run(b, "COMMIT");
	succeeds(a);
	run(a, "COMMIT");
	expect_table("1a 2ba 3 4");
}

NODE_TEST(writer_gives_way_to_an_owner_whoever_closes_the_cycle)
{
	struct session *a = owner_of_u();
	struct session *b = transaction(APPEND(b, "2"));
	send_blocked(b, "DELETE FROM u", a);
	run(a, APPEND(a, "1"));
	fails(b, FAILURE_LOST_WRITER);
	run(a, "COMMIT");

	a = owner(ROW_LOCKS | DETACHES, "DELETE FROM u");
	b = transaction(APPEND(b, "2"));
	send_blocked(a, APPEND(a, "3"), b);
	run_failing(b, "DELETE FROM u", FAILURE_LOST_WRITER);
	expect_message(b, " ms for all rows of u, which connection ");
	succeeds(a);
	run(a, "COMMIT");
	expect_table("1a 2 3a 4");
}

NODE_TEST(one_of_two_owners_fails_in_a_cycle)
{
	struct session *a = owner_of_u();
	struct session *b = owner(ROW_LOCKS | DETACHES, APPEND(b, "2"));
	send_blocked(a, APPEND(a, "1"), b);
	run_failing(b, "DELETE FROM u", FAILURE_DEADLOCK);
	succeeds(a);
	run(a, "COMMIT");
	expect_table("1a 2 3 4");
}

NODE_TEST(inner_transaction_of_an_owner_can_write_only_other_tables)
{
	struct session *a = owner_of_u();
	struct session *inner = inner_transaction(a);
	run(inner, APPEND(i, "1"));
	run(inner, "COMMIT");
	run_failing(inner_transaction(a), "DELETE FROM u", FAILURE_OWN_LOCK);
	run(a, APPEND(a, "1"));
	run(a, "COMMIT");
	expect_table("1ia 2 3 4");
}

NODE_TEST(definition_commits_beside_an_open_writer_of_another_table)
{
	create_u();
	struct session *b = transaction(APPEND(b, "2"));
	struct session *a = owner(DEFINING, "CREATE INDEX u_n ON u (n); INSERT INTO u VALUES (1, 1); CREATE TABLE w AS SELECT * FROM u");
	run(session(ROW_LOCKS), APPEND(c, "3"));
	run(a, "COMMIT");
	run(b, "INSERT INTO w VALUES (2, 2)");
	run(b, "COMMIT");
	expect_rows(a, "SELECT count(*), (SELECT * FROM pragma_integrity_check) FROM w", "2,ok");
	expect_table("1 2b 3c 4");
}

NODE_TEST(open_transaction_keeps_its_mark_for_what_a_definition_has_left_alone)
{
	create_u();
	struct session *b = transaction(APPEND(b, "2"));
	query(b, "SELECT * FROM pragma_schema_version");
	b->schema_version = (uint8_t)atoi(b->text);
	run(owner(DEFINING, "ALTER TABLE u ADD later"), "COMMIT");
	run(owner(DEFINING, "CREATE VIEW shown AS SELECT v FROM t"), "COMMIT");
	run(b, APPEND(b, "3"));
	run_failing(b, "DELETE FROM u", SQLITE_SCHEMA);
	run_failing(b, "SELECT * FROM Shown", SQLITE_SCHEMA);
	run_failing(b, "SELECT count(*) FROM sqlite_schema", SQLITE_SCHEMA);
	run(b, "COMMIT");
	run_failing(b, APPEND(b, "4"), SQLITE_SCHEMA);
	expect_table("1 2b 3b 4");
}

NODE_TEST(definition_waits_for_the_writers_of_its_table_and_for_another_definition)
{
	struct session *b = transaction(APPEND(b, "2"));
	struct session *a = owner(DEFINING, "CREATE TABLE w (n)");
	struct session *c = session(DEFINING);
	send_blocked(a, "CREATE INDEX t_v ON t (v)", b);
	send_blocked(c, "BEGIN IMMEDIATE", a);
	run(b, "COMMIT");
	succeeds(a);
	run(a, "COMMIT");
	succeeds(c);
	expect_rows(c, "SELECT id FROM t INDEXED BY t_v WHERE v = 'b'", "2");
}

NODE_TEST(owner_that_asks_for_the_whole_lock_keeps_all_out)
{
	struct session *a = owner_of_u();
	struct session *b = transaction(APPEND(b, "2"));
	set_mode(a, FAMILY_LOCK);
	send_blocked(a, "SELECT 1", b);
	run(b, "COMMIT");
	succeeds(a);
	send_blocked(b, APPEND(b, "2"), a);
	run(a, APPEND(a, "2"));
	run(a, "COMMIT");
	succeeds(b);
	expect_table("1 2bab 3 4");
}

NODE_TEST(owner_that_hangs_up_leaves_nothing)
{
	struct session *a = owner_of_u();
	struct session *b = session(ROW_LOCKS);
	send_sql(a, ENDLESS_INSERT);
	await_state(a, "running");
	send_blocked(b, "INSERT INTO u VALUES (9, 9)", a);
	hang_up(a);
	succeeds(b);
	expect_rows(b, "SELECT n FROM u", "9");
}

NODE_TEST(long_write_outside_a_transaction_is_undone_once_others_wait)
{
	create_u();
	struct session *a = session(ROW_LOCKS | REPEATS_LONG);
	send_sql(a, ENDLESS_INSERT);
	await_state(a, "running");
	await_lock(a, "write");
	run(session(ROW_LOCKS), APPEND(b, "2"));
	fails(a, FAILURE_LONG_WRITE);
	expect_rows(a, "SELECT count(*) FROM u", "0");
}

/* It writes its first row at once, and its second after some seconds. */
#define SLOW_INSERT(table) "INSERT INTO " table " SELECT i, NULL FROM " NUMBERS("8000000") " WHERE i IN (1, 8000000)"

NODE_TEST(slow_write_detaches_its_transaction_once_others_wait)
{
	create_u();
	struct session *a = transaction("CREATE TEMP TABLE own (n, body)");
	send_sql(a, SLOW_INSERT("own"));
	await_state(a, "running");
	run(session(ROW_LOCKS), APPEND(b, "2"));
	assert(!has_answer(a));
	succeeds(a);
	expect_rows(a, "SELECT n FROM own", "1 8000000");
	run(a, "COMMIT");
}

NODE_TEST(slow_write_keeps_the_lock_rather_than_wait_for_an_idle_writer_of_its_table)
{
	create_u();
	struct session *a = transaction("INSERT INTO u VALUES (0, 0)");
	struct session *idle = transaction("INSERT INTO u VALUES (-1, 0)");
	set_wait(a, 3000);
	send_sql(a, SLOW_INSERT("u"));
	await_state(a, "running");
	run(session(ROW_LOCKS), APPEND(b, "2"));
	succeeds(a);
	run(a, "COMMIT");
	run(idle, "COMMIT");
	expect_rows(a, "SELECT n FROM u ORDER BY n", "-1 0 1 8000000");
}

NODE_TEST(no_id_is_taken_beside_the_owner_of_its_table)
{
	struct session *a = owner_of_u();
	struct session *brief = session(BRIEF_LOCK);
	run(brief, "BEGIN IMMEDIATE");
	run_failing(brief, "SELECT dqlite_parked_id('u')", ROWS_ARE_LOCKED);
	query(brief, "SELECT dqlite_parked_id('t')");
	run(brief, "COMMIT");
	run(a, "COMMIT");
}
