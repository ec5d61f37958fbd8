#include "cold_reads.h"

#include <errno.h>
#include <sqlite3.h>
#include <uv.h>

#include "statement_run.h"

enum { RECENT_NANOSECONDS = 1000 * 1000 * 1000 };

/* In the whole process, whose nodes share the cache of the system */
static atomic_uint_fast64_t last_cold_read;

void cold_reads_note(void)
{
	last_cold_read = uv_hrtime();
}

bool cold_reads_are_recent(void)
{
	const uint64_t last = last_cold_read;
	return last != 0 && uv_hrtime() - last < RECENT_NANOSECONDS;
}

static int read_page(const struct page_table *table, uint32_t number, void *content, enum page_read how)
{
	struct page_scan *scan = statement_run_scan();
	return scan != NULL ? page_scan_read(scan, table, number, content, how, cold_reads_are_recent()) : page_table_read(table, number, content, how);
}

int cold_reads_read(const struct page_table *table, uint32_t number, void *content)
{
	int error = read_page(table, number, content, READ_IF_QUICK);
	if (error == EAGAIN) {
		cold_reads_note();
		if (statement_run_breaks_off()) {
			return SQLITE_INTERRUPT;
		}
		error = read_page(table, number, content, READ_AFTER_ALL);
		cold_reads_note();
	}
	return error == 0 ? SQLITE_OK : SQLITE_IOERR_DATA;
}
