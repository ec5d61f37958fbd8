/* What SQL sees of the node's VFS: its answers to SQLite's file controls, and the files that it lets a statement open. */

#include <sqlite3.h>
#include <string.h>

#include "sessions.h"

NODE_TEST(dbstat_has_the_sizes_and_offsets_of_pages)
{
	struct session *a = session(WHOLE_LOCK);
	expect_rows(a, "SELECT pageno, pgsize, pgoffset FROM dbstat", "1,4096,0 2,4096,4096");
	run(a, "UPDATE t SET v = hex(zeroblob(10000))");
	expect_rows(a, "SELECT sum(pgsize) = (SELECT 4096 * page_count FROM pragma_page_count) FROM dbstat WHERE aggregate = TRUE", "1");
}

NODE_TEST(no_part_of_a_database_is_mapped)
{
	struct session *a = session(WHOLE_LOCK);
	expect_rows(a, "PRAGMA mmap_size", "0");
	expect_rows(a, "PRAGMA mmap_size = 1000000", "0");
}

NODE_TEST(program_of_a_virtual_table_has_no_address)
{
	struct session *a = session(WHOLE_LOCK);
	query(a, "EXPLAIN SELECT key FROM json_each('[1]')");
	assert(strstr(a->text, ",vtab,") != NULL && strstr(a->text, "vtab:") == NULL);
}

NODE_TEST(computed_name_attaches_no_database)
{
	struct session *a = session(WHOLE_LOCK);
	run_failing(a, "ATTACH 'ma' || 'in' AS again", SQLITE_AUTH);
	send_with_parameters(a, "ATTACH ? || ? AS other", "other", 1);
	fails(a, SQLITE_AUTH);
	/* It attaches a temporary file. */
	run(a, "VACUUM");
}

static void expect_deleted(void)
{
	expect_rows(session(WHOLE_LOCK), "SELECT count(*) FROM sqlite_schema", "0");
}

static void expect_kept(struct session *writer)
{
	run(writer, "BEGIN IMMEDIATE; COMMIT");
	run(writer, APPEND(k, "1"));
	expect_table("1k 2 3 4");
}

NODE_TEST(rollback_deletes_no_database)
{
	struct session *a = session(WHOLE_LOCK);
	run(a, "BEGIN IMMEDIATE; PRAGMA delete_database; ROLLBACK");
	expect_kept(a);
}

NODE_TEST(closed_connection_deletes_no_database)
{
	struct session *a = session(WHOLE_LOCK);
	run(a, "BEGIN IMMEDIATE; PRAGMA delete_database");
	hang_up(a);
	expect_kept(session(WHOLE_LOCK));
}

NODE_TEST(parked_transaction_deletes_its_database_at_the_commit)
{
	struct session *a = session(ROW_LOCKS);
	run(a, "BEGIN IMMEDIATE; PRAGMA delete_database");
	expect_kept(session(ROW_LOCKS));
	run(a, "COMMIT");
	expect_deleted();
}

NODE_TEST(deletion_can_be_asked_for_twice)
{
	run(session(WHOLE_LOCK), "BEGIN IMMEDIATE; PRAGMA delete_database; PRAGMA delete_database; COMMIT");
	expect_deleted();
}

NODE_TEST(deletion_can_be_sent_as_a_query)
{
	struct session *a = session(WHOLE_LOCK);
	run(a, "BEGIN IMMEDIATE");
	expect_rows(a, "PRAGMA delete_database", "");
	run(a, "COMMIT");
	expect_deleted();
}
