#ifndef DQLITE4J_STATEMENT_RUN_H
#define DQLITE4J_STATEMENT_RUN_H

/* Supervises SQLite while it works for a client: its memory, and its share of the processors. */

#include <sqlite3.h>
#include <stdbool.h>
#include <stdint.h>

#include "statement_memory.h"
#include "storage/page_scan.h"

struct gateway;

/* On the loop, which is the thread of Raft, nothing is compiled, and a query is broken off when it is slow. */
enum run_place { ON_THREAD, QUERY_ON_LOOP, WRITE_ON_LOOP };

/* A statement from its compilation to its last row. It runs in parts, on any thread. */
struct statement_run {
	struct memory_account memory;
	uint64_t nanoseconds; /* of the parts that have ended */
	struct page_scan scan;
	bool holds_write_lock;
	char first_error[160]; /* of its program, or empty */
	int file_error; /* the errno with which a temporary file has failed, or 0 */

	/* The current part */
	enum run_place place;
	bool broken_off; /* on the loop, because it was slow, needed the disk, or had to be compiled again */
	const sqlite3_pcache *new_cache; /* the last that its program has made */
	bool slow;
	unsigned processors;
	uint64_t start;
	uint64_t turn_start;
};

/* Makes a connection report its progress to the run of its thread. */
void statement_run_watch(sqlite3 *conn);

/* The same after about each row, for a query whose single steps may be slow */
void statement_run_watch_closely(sqlite3 *conn);

/* Begins a part on this thread. */
void statement_run_enter(struct gateway *g, enum run_place place);

/* Ends the part, and returns how long it has taken. */
uint64_t statement_run_leave(struct gateway *g);

/* For SQLite's authorizer: notes that this thread compiles a statement, and returns whether it must not. */
bool statement_run_refuses_compilation(void);

/* Whether this thread is that of Raft, in a quick statement */
bool statement_run_is_on_loop(void);

/* Whether this thread runs a statement, and is not that of Raft */
bool statement_run_is_on_thread(void);

/* Returns NULL unless this thread runs a statement, and is not that of Raft. */
struct page_scan *statement_run_scan(void);

/* Whether this thread runs a statement with a reader's token */
bool statement_run_is_of_reader(void);

/* For SQLite's page caches: notes a new one, and tells whether the running program of this thread has just made it. */
void statement_run_note_cache(const sqlite3_pcache *cache);
bool statement_run_has_made(const sqlite3_pcache *cache);

/* Notes the failure of a temporary file, if this thread runs a statement. */
void statement_run_note_file_error(int error);

/* Before a wait: breaks off the query of this thread if it is on the loop, and returns whether it has. */
bool statement_run_breaks_off(void);

/* Forgets a statement that has ended. */
void statement_run_reset(struct statement_run *run);

#endif
