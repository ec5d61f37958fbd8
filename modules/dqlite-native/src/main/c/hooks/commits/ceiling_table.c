#include "ceiling_table.h"

#include "base/shortage.h"
#include "change_entries.h"
#include "entry_time.h"
#include "hooks/vfs/database_pages.h"
#include "src/command.h"
#include "src/server.h"
#include "src/vfs.h"

static const char creation[] =
	"CREATE TABLE ceiling (db TEXT, name TEXT COLLATE NOCASE, id INTEGER NOT NULL, PRIMARY KEY (db, name)) WITHOUT ROWID;"
	"PRAGMA user_version = 1";

static bool exists(struct dqlite_node *node)
{
	return database_pages_count(&node->vfs, CEILING_DATABASE) > 1;
}

static int open_table(struct dqlite_node *node, sqlite3 **conn)
{
	struct db *db;
	*conn = NULL;
	return registry__get_or_create(&node->registry, CEILING_DATABASE, &db) == 0 ? db__open(db, conn) : SQLITE_NOMEM;
}

int ceiling_table_read(struct dqlite_node *node, int (*take)(struct dqlite_node *node, const char *database, const char *table, int64_t id))
{
	if (!exists(node)) {
		return SQLITE_OK;
	}
	sqlite3 *conn;
	sqlite3_stmt *query = NULL;
	int rv = open_table(node, &conn);
	rv = rv == SQLITE_OK ? sqlite3_prepare_v2(conn, "SELECT db, name, id FROM ceiling", -1, &query, NULL) : rv;
	while (rv == SQLITE_OK && (rv = sqlite3_step(query)) == SQLITE_ROW) {
		const char *database = (const char *)sqlite3_column_text(query, 0);
		const char *table = (const char *)sqlite3_column_text(query, 1);
		rv = database != NULL && table != NULL ? take(node, database, table, sqlite3_column_int64(query, 2)) : SQLITE_NOMEM;
	}
	sqlite3_finalize(query);
	sqlite3_close(conn);
	return rv == SQLITE_DONE ? SQLITE_OK : rv;
}

static int store(sqlite3 *conn, const struct id_counter *counter)
{
	char *sql = counter->ceiling.sent != NO_ID ?
			    sqlite3_mprintf("REPLACE INTO ceiling VALUES (%Q, %Q, %lld)", counter->database, counter->table, (long long)counter->ceiling.sent) :
			    sqlite3_mprintf("DELETE FROM ceiling WHERE db = %Q AND name = %Q", counter->database, counter->table);
	const int rv = sql != NULL ? sqlite3_exec(conn, sql, NULL, NULL, NULL) : SQLITE_NOMEM;
	sqlite3_free(sql);
	return rv;
}

static int encode(struct dqlite_node *node, const struct vfsTransaction *pages, struct raft_buffer *entry)
{
	const struct command_frames command = {
		.filename = CEILING_DATABASE,
		.tx_id = entry_time_now(),
		.is_commit = 1,
		.frames = { .n_pages = pages->n_pages,
			    .page_size = (uint16_t)node->config.vfs.page_size,
			    .page_numbers = pages->page_numbers,
			    .pages = pages->pages },
	};
	return change_entries_encode(&node->config, &command, entry) == RAFT_OK ? SQLITE_OK : SQLITE_NOMEM;
}

int ceiling_table_encode(struct dqlite_node *node, const struct id_counter *first, struct raft_buffer *entry)
{
	sqlite3 *conn;
	*entry = (struct raft_buffer){ 0 };
	int rv = open_table(node, &conn);
	rv = rv == SQLITE_OK ? sqlite3_exec(conn, "BEGIN IMMEDIATE", NULL, NULL, NULL) : rv;
	rv = rv == SQLITE_OK && !exists(node) ? sqlite3_exec(conn, creation, NULL, NULL, NULL) : rv;
	for (const struct id_counter *counter = first; rv == SQLITE_OK && counter != NULL; counter = counter->ceiling.next_sent) {
		rv = store(conn, counter);
	}
	rv = rv == SQLITE_OK ? sqlite3_exec(conn, "COMMIT", NULL, NULL, NULL) : rv;

	/* Once SQLite has committed, only taking the pages frees the lock. */
	struct vfsTransaction pages = { 0 };
	if (conn != NULL) {
		SHORTAGE_POLICY(shortage_waiting_policy());
		const int polled = VfsPoll(conn, &pages);
		rv = rv == SQLITE_OK ? polled : rv;
		VfsAbort(conn);
	}
	rv = rv == SQLITE_OK && pages.n_pages > 0 ? encode(node, &pages, entry) : rv;
	for (uint32_t i = 0; i < pages.n_pages; i++) {
		sqlite3_free(pages.pages[i]);
	}
	sqlite3_free(pages.pages);
	sqlite3_free(pages.page_numbers);
	sqlite3_close(conn);
	return rv;
}
