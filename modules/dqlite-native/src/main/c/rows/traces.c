#include "traces.h"

#include <sqlite3.h>
#include <stdlib.h>

#include "rules.h"

/* A larger set of keys stands for all keys, because no budget counts it here. */
enum { LARGEST_KEYS = 256 * 1024 };

struct pending_trace {
	struct trace trace; /* first, so that it leads here */
	struct key_set keys;
	bool holds_all;
};

static struct pending_trace *next_of(const struct pending_trace *pending)
{
	return (struct pending_trace *)pending->trace.next;
}

bool traces_make_room(struct traces *traces)
{
	traces->spare = traces->spare != NULL ? traces->spare : malloc(sizeof *traces->spare);
	return traces->spare != NULL;
}

void traces_add(struct traces *traces, struct tracer *tracer, struct key_set *keys)
{
	struct pending_trace *added = traces->spare;
	traces->spare = NULL;
	*added = (struct pending_trace){ .trace = tracer->own, .holds_all = keys == NULL || key_set_size(keys) > LARGEST_KEYS };
	tracer->own = (struct trace){ 0 };
	if (!added->holds_all) {
		added->keys = *keys;
		*keys = (struct key_set){ 0 };
	}
	added->trace.number = ++traces->last_number;
	if (traces->oldest == NULL) {
		traces->oldest = added;
	} else {
		ASSERT_LOCK_RULE(9, traces->newest->trace.number + 1 == added->trace.number);
		traces->newest->trace.next = &added->trace;
	}
	traces->newest = added;
}

void traces_forget(struct traces *traces, uint64_t number)
{
	ASSERT_LOCK_RULE(9, number <= traces->last_number);
	while (traces->oldest != NULL && traces->oldest->trace.number <= number) {
		struct pending_trace *oldest = traces->oldest;
		traces->oldest = next_of(oldest);
		trace_clear(&oldest->trace);
		key_set_clear(&oldest->keys);
		free(oldest);
	}
	free(traces->spare);
	traces->spare = NULL;
}

void traces_begin_statement(const struct traces *traces, sqlite3 *db, struct tracer *tracer)
{
	if (sqlite3_txn_state(db, "main") != SQLITE_TXN_WRITE) {
		trace_clear(&tracer->own);
	}
	tracer->depends_on = traces_find_covering_all(traces);
	tracer->follows = 0;
	btree_traces_show(db, traces->oldest != NULL ? &traces->oldest->trace : NULL);
}

void traces_end_statement(sqlite3 *db)
{
	btree_traces_show(db, NULL);
}

uint64_t traces_find_holder(const struct traces *traces, uint64_t key, unsigned holds)
{
	uint64_t found = 0;
	for (const struct pending_trace *each = traces->oldest; each != NULL; each = next_of(each)) {
		found = each->holds_all || (key_set_holds(&each->keys, key) & holds) != 0 ? each->trace.number : found;
	}
	return found;
}

uint64_t traces_find_covering_all(const struct traces *traces)
{
	uint64_t found = 0;
	for (const struct pending_trace *each = traces->oldest; each != NULL; each = next_of(each)) {
		found = each->trace.covers_all ? each->trace.number : found;
	}
	return found;
}

uint64_t traces_find_read(const struct traces *traces, sqlite3_stmt *stmt, uint64_t number)
{
	uint64_t found = 0;
	for (const struct pending_trace *each = traces->oldest; each != NULL && each->trace.number <= number; each = next_of(each)) {
		found = btree_traces_may_meet(stmt, &each->trace) ? each->trace.number : found;
	}
	return found;
}
