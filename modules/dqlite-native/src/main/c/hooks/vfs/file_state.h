#ifndef DQLITE4J_FILE_STATE_H
#define DQLITE4J_FILE_STATE_H

/* The state of a connection that the engine keeps in its database file. */

#include <sqlite3.h>
#include <stdbool.h>
#include <stdint.h>

/* Whether the connection waits for an entry of its own. */
bool file_awaits_own_entry(sqlite3 *conn);

/* Says whether the next statement of the connection must not write. */
void file_set_reading(sqlite3 *conn, bool reading);

/* The thread of Raft can examine the file of a connection while another thread runs a statement on the connection. */
struct vfsMainFile;

struct file_state {
	bool has_read_lock;
	bool is_committing;
	uint64_t database_size; /* with its write-ahead log */
	uint64_t changes;       /* the bytes of all commits to the database since the start */
};

struct vfsMainFile *file_of(sqlite3 *conn);
struct file_state file_state_of(struct vfsMainFile *file);

#endif
