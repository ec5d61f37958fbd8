/* Breaks the rules of rows/rules.h, and expects the assertions to notice. */

#include "clients.h"
#include "support/tests.h"

static struct database database;
static struct client parked;
static struct client running;

/* The second has the write lock, and is between two statements. */
static void set_up(__attribute__((unused)) struct random *random)
{
	database_create(&database);
	client_open(&parked, &database, true);
	client_open(&running, &database, true);
	client_require(&parked, "CREATE TABLE t (x UNIQUE)");
	client_require(&parked, "BEGIN");
	client_require(&parked, "INSERT INTO t VALUES (1)");
	client_require(&running, "BEGIN");
	client_require(&running, "INSERT INTO t VALUES (2)");
	row_writer_unpark(&running.writer);
	assert(row_writer_put_back(&running.writer) == SQLITE_OK);
}

static void tear_down(void)
{
	client_close(&parked);
	client_close(&running);
	database_delete(&database);
}

#define BREAKS(rule, name) BREAKS_RULE_OF("rows/rules.h", rule, name)

static uint64_t key_of(const struct client *client)
{
	return ((const struct row_change *)client->writer.log.changes)->key;
}

BREAKS(1, statement_of_a_parked_transaction_is_noticed)
{
	row_writer_begin_statement(&parked.writer);
}

BREAKS(1, parking_twice_is_noticed)
{
	row_writer_park(&parked.writer);
}

BREAKS(1, changed_log_of_a_parked_transaction_is_noticed)
{
	row_log_roll_back_to(&parked.writer.log, -1);
	row_writer_unpark(&parked.writer);
}

BREAKS(1, putting_back_twice_is_noticed)
{
	row_writer_put_back(&running.writer);
}

BREAKS(2, key_with_two_writers_is_noticed)
{
	row_log_add(&running.writer.log, &(struct row_change){ .action = KEY_LOCK, .key = key_of(&parked) }, NULL, 0);
	row_writer_park(&running.writer);
}

BREAKS(3, new_level_for_a_begun_log_is_noticed)
{
	row_writer_begin(&running.writer, WATCH_CHANGES);
}

BREAKS(4, hold_behind_the_end_of_the_log_is_noticed)
{
	running.writer.log.length = 0;
	row_writer_park(&running.writer);
}

BREAKS(5, even_key_is_noticed)
{
	key_set_add(&running.writer.log.keys, 2);
}

BREAKS(6, log_that_the_budget_lacks_is_noticed)
{
	database.budget.used = 0;
	row_writer_unpark(&parked.writer);
}

BREAKS(7, undoing_a_statement_that_was_not_refused_is_noticed)
{
	row_writer_undo_statement(&running.writer);
}

BREAKS(9, forgetting_a_commit_that_never_was_is_noticed)
{
	traces_forget(&database.locks.traces, 1);
}
