#include "connection_setup.h"

#include <stddef.h>

#include "functions/time_text.h"
#include "planner/stored_times.h"

/* SQLITE_CountOfView, which is not in SQLite's public header */
enum { COUNT_OF_VIEW = 0x00000200 };

_Static_assert((int)COMPARED_TIME_LENGTH == (int)TIMESTAMP_LENGTH, "SQLite has room for a timestamp");

__attribute__((constructor)) static void spell_stored_times(void)
{
	stored_times_ask(time_spell_stored);
}

int connection_open_log(sqlite3 *conn, char **error)
{
	return sqlite3_exec(conn, "PRAGMA data_version", NULL, NULL, error);
}

void connection_count_without_recursion(sqlite3 *conn)
{
	sqlite3_test_control(SQLITE_TESTCTRL_OPTIMIZATIONS, conn, COUNT_OF_VIEW);
}

int connection_hide_pointers(sqlite3 *conn)
{
	int rv = SQLITE_OK;
	for (int arguments = 1; arguments <= 2 && rv == SQLITE_OK; arguments++) {
		rv = sqlite3_create_function(conn, "fts3_tokenizer", arguments, SQLITE_UTF8, NULL, NULL, NULL, NULL);
	}
	return rv;
}
