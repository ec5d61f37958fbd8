#include "statement_run.h"

#include <stdatomic.h>
#include <stdio.h>
#include <string.h>
#include <uv.h>

#include "src/gateway.h"

#define MILLISECONDS(n) ((uint64_t)(n) * 1000 * 1000)

/* How often SQLite reports, in steps of its virtual machine */
enum { STEPS = 500, STEPS_OF_A_ROW = 8 };

#define LONGEST_ON_LOOP MILLISECONDS(1)
#define SLOW_AFTER MILLISECONDS(20)
#define TURN MILLISECONDS(5)

enum { LONGEST_PAUSE_MILLISECONDS = 25 };

static _Thread_local struct gateway *current;

/* In the whole process, because its nodes share the processors */
static atomic_uint slow_queries;

/* Pauses so long that all slow queries together use no more threads than there are processors. */
static void take_turns(struct statement_run *run, uint64_t now)
{
	const uint64_t pause_start = now;
	for (;;) {
		const unsigned queries = atomic_load(&slow_queries);
		const uint64_t pause = queries > run->processors ? TURN * (queries - run->processors) / run->processors : 0;
		if (now - pause_start >= pause || sqlite3_is_interrupted(run->memory.conn)) {
			break;
		}
		const uint64_t left = (pause - (now - pause_start)) / MILLISECONDS(1) + 1;
		uv_sleep(left < LONGEST_PAUSE_MILLISECONDS ? (unsigned)left : LONGEST_PAUSE_MILLISECONDS);
		now = uv_hrtime();
	}
	run->turn_start = now;
}

static int progress(void *unused)
{
	(void)unused;
	if (current == NULL) {
		return 0;
	}
	struct statement_run *run = &current->client.run;
	const uint64_t now = uv_hrtime();
	if (run->place == QUERY_ON_LOOP) {
		run->broken_off |= now - run->start > LONGEST_ON_LOOP;
		return run->broken_off;
	}
	if (run->place == WRITE_ON_LOOP || run->holds_write_lock) {
		return run->place == ON_THREAD && (private_query_breaks_off(current->leader, now - run->start) || detaching_breaks_off(current->leader, now - run->start));
	}
	if (!run->slow && run->nanoseconds + (now - run->start) > SLOW_AFTER) {
		run->slow = true;
		atomic_fetch_add(&slow_queries, 1);
	}
	if (run->slow && now - run->turn_start > TURN) {
		take_turns(run, now);
	}
	return 0;
}

/*
 * SQLite undoes a failed statement within a transaction in memory. If that passes the limit, only its log has the first error, as
 * "statement aborts at 7: TEXT; [SQL]".
 */
static void note_error(void *unused, int code, const char *line)
{
	(void)unused;
	(void)code;
	const char *text = strstr(line, ": ");
	if (current != NULL && current->client.run.memory.exceeded_limit == 0 && text != NULL && sqlite3_strglob("statement aborts *", line) == 0) {
		const char *end = strstr(text, "; [");
		struct statement_run *run = &current->client.run;
		snprintf(run->first_error, sizeof run->first_error, "%.*s", (int)(end != NULL ? (size_t)(end - text) : strlen(text)) - 2, text + 2);
	}
}

__attribute__((constructor)) static void note_errors(void)
{
	sqlite3_config(SQLITE_CONFIG_LOG, note_error, NULL);
}

void statement_run_watch(sqlite3 *conn)
{
	sqlite3_progress_handler(conn, STEPS, progress, NULL);
}

void statement_run_watch_closely(sqlite3 *conn)
{
	sqlite3_progress_handler(conn, STEPS_OF_A_ROW, progress, NULL);
}

void statement_run_enter(struct gateway *g, enum run_place place)
{
	struct statement_run *run = &g->client.run;
	run->place = place;
	run->broken_off = false;
	run->new_cache = NULL;
	run->processors = g->config->limits.processors > 0 ? (unsigned)g->config->limits.processors : 1;
	run->start = uv_hrtime();
	run->turn_start = run->start;
	run->memory.budget = &g->config->memory_budget;
	run->memory.user = is_reader(g) ? MEMORY_OF_READER : run->holds_write_lock || g->leader->parking.is_open ? MEMORY_OF_WRITER : MEMORY_OF_QUERY;
	run->memory.conn = g->leader->conn;
	run->memory.compiles = false;
	memory_account_use(place == ON_THREAD ? &run->memory : NULL);
	current = g;
}

uint64_t statement_run_leave(struct gateway *g)
{
	struct statement_run *run = &g->client.run;
	current = NULL;
	memory_account_use(NULL);
	page_scan_pause(&run->scan);
	if (run->slow) {
		run->slow = false;
		atomic_fetch_sub(&slow_queries, 1);
	}
	const uint64_t taken = uv_hrtime() - run->start;
	run->nanoseconds += taken;
	return taken;
}

bool statement_run_refuses_compilation(void)
{
	if (current == NULL) {
		return false;
	}
	if (current->client.run.place == ON_THREAD) {
		current->client.run.memory.compiles = true;
		return false;
	}
	current->client.run.broken_off = true;
	return true;
}

bool statement_run_is_on_loop(void)
{
	return current != NULL && current->client.run.place != ON_THREAD;
}

bool statement_run_is_on_thread(void)
{
	return current != NULL && current->client.run.place == ON_THREAD;
}

struct page_scan *statement_run_scan(void)
{
	return statement_run_is_on_thread() ? &current->client.run.scan : NULL;
}

bool statement_run_is_of_reader(void)
{
	return current != NULL && is_reader(current);
}

/* Compiling makes the cache of the temporary tables, which outlasts the statement. */
void statement_run_note_cache(const sqlite3_pcache *cache)
{
	if (current != NULL) {
		current->client.run.new_cache = current->client.run.memory.compiles ? NULL : cache;
	}
}

bool statement_run_has_made(const sqlite3_pcache *cache)
{
	return current != NULL && current->client.run.new_cache == cache;
}

void statement_run_note_file_error(int error)
{
	if (current != NULL) {
		current->client.run.file_error = error;
	}
}

bool statement_run_breaks_off(void)
{
	if (current == NULL || current->client.run.place != QUERY_ON_LOOP) {
		return false;
	}
	current->client.run.broken_off = true;
	return true;
}

void statement_run_reset(struct statement_run *run)
{
	memory_account_settle(&run->memory);
	run->nanoseconds = 0;
	run->scan = (struct page_scan){ 0 };
	run->file_error = 0;
	run->first_error[0] = '\0';
}
