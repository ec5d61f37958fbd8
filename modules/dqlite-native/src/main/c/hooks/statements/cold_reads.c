#include "cold_reads.h"

#include <errno.h>
#include <sqlite3.h>
#include <uv.h>

#include "statement_run.h"

enum {
	RECENT_NANOSECONDS = 1000 * 1000 * 1000,
	/* A scan skips the pages of other tables and indexes that have grown along with its own. */
	LARGEST_STEP = 16,
	STEPS_OF_A_SCAN = 4,
	PAGES_AHEAD = 256,
};

/* In the whole process, whose nodes share the cache of the system */
static atomic_uint_fast64_t last_cold_read;

static _Thread_local struct {
	uint32_t last;
	uint32_t steps;
	uint32_t requested; /* the last page that was read ahead */
} scan;

void cold_reads_note(void)
{
	last_cold_read = uv_hrtime();
}

bool cold_reads_are_recent(void)
{
	const uint64_t last = last_cold_read;
	return last != 0 && uv_hrtime() - last < RECENT_NANOSECONDS;
}

/* The system can't read ahead by itself, because only the table knows where the next pages are. */
static void follow_scan(const struct page_table *table, uint32_t number)
{
	if (number - scan.last > LARGEST_STEP) {
		scan.steps = 0;
		scan.requested = scan.requested - number <= 2 * PAGES_AHEAD ? scan.requested : 0;
	}
	scan.last = number;
	if (++scan.steps > STEPS_OF_A_SCAN && number + PAGES_AHEAD > scan.requested && cold_reads_are_recent() &&
	    !statement_run_is_on_loop()) {
		const uint32_t first = scan.requested > number ? scan.requested + 1 : number;
		page_table_read_ahead(table, first, PAGES_AHEAD);
		scan.requested = first + PAGES_AHEAD - 1;
	}
}

int cold_reads_read(const struct page_table *table, uint32_t number, void *content)
{
	follow_scan(table, number);
	int error = page_table_read(table, number, content, READ_IF_QUICK);
	if (error == EAGAIN) {
		cold_reads_note();
		if (statement_run_breaks_off()) {
			return SQLITE_INTERRUPT;
		}
		error = page_table_read(table, number, content, READ_AFTER_ALL);
		cold_reads_note();
	}
	return error == 0 ? SQLITE_OK : SQLITE_IOERR_DATA;
}
