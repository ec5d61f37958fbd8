#include "temporary_tables.h"

#include <inttypes.h>
#include <stdio.h>

#include "hooks/clients/responses.h"
#include "src/gateway.h"
#include "src/leader.h"
#include "temporary_files.h"

enum { MEGABYTE = 1 << 20, PAGE = 4096 };

static int stop_at_row(void *unused, int count, char **values, char **names)
{
	(void)unused;
	(void)count;
	(void)values;
	(void)names;
	return 1;
}

/* SQLite never shrinks their file, and a connection of a pool lives long. It closes the file when temp_store changes. */
static void close_if_empty(sqlite3 *conn)
{
	sqlite3_file *file = NULL;
	sqlite3_int64 size = 0;
	if (sqlite3_get_autocommit(conn) && sqlite3_file_control(conn, "temp", SQLITE_FCNTL_FILE_POINTER, &file) == SQLITE_OK &&
	    file->pMethods != NULL && file->pMethods->xFileSize(file, &size) == SQLITE_OK && size >= MEGABYTE) {
		sqlite3_exec(conn, "SELECT 1 FROM temp.sqlite_schema; PRAGMA temp_store = FILE; PRAGMA temp_store = DEFAULT", stop_at_row, NULL, NULL);
	}
}

void temporary_tables_limit(struct gateway *g)
{
	sqlite3 *conn = g->leader->conn;
	close_if_empty(conn);
	/* The setting would make SQLite open a database for them, which most connections never need. */
	if (sqlite3_db_filename(conn, "temp") == NULL) {
		g->client.temporary_megabytes = 0;
		return;
	}
	const uint64_t limit = temporary_room_of(g->leader->db->vfs)->file_limit;
	const int64_t megabytes = (int64_t)(limit / MEGABYTE + (limit > 0 && limit < MEGABYTE));
	if (megabytes != g->client.temporary_megabytes) {
		char pragma[64];
		snprintf(pragma, sizeof pragma, "PRAGMA temp.max_page_count = %" PRId64, megabytes * (MEGABYTE / PAGE));
		if (sqlite3_exec(conn, pragma, NULL, NULL, NULL) == SQLITE_OK) {
			g->client.temporary_megabytes = megabytes;
		}
	}
}

bool temporary_tables_report(struct gateway *g, struct handle *req, int status)
{
	if (status != RAFT_ERROR || g->client.temporary_megabytes == 0 || sqlite3_extended_errcode(g->leader->conn) != SQLITE_FULL) {
		return false;
	}
	/* The end of a counter has that code too, and a message with its SQLState. */
	if (sqlite3_errmsg(g->leader->conn)[0] == '[') {
		return false;
	}
	char text[CLIENT_TEXT_SIZE];
	snprintf(text, sizeof text,
		 "database or disk is full. The temporary tables of a connection may take %" PRId64 " MB."
		 " Delete their rows or drop them, or raise the node's statement-memory",
		 g->client.temporary_megabytes);
	failure(req, SQLITE_FULL, text);
	return true;
}
