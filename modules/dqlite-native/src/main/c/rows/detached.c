#include "detached.h"

#include <sqlite3.h>
#include <stdlib.h>

#include "rules.h"

void detached_want_tables(struct row_writer *writer, bool with_schema)
{
	/* If memory is short, the first definition asks again. */
	if (with_schema && !table_set_has(&writer->wanted, ROOT_OF_SCHEMA)) {
		table_set_add(&writer->wanted, ROOT_OF_SCHEMA);
	}
	writer->wait = writer->wait.kind != WAITS_FOR_ALL ? (struct row_wait){ .kind = WAITS_FOR_TABLES } : writer->wait;
}

bool detached_owns(const struct row_writer *writer, uint32_t table)
{
	return writer->is_detached && (writer->owns_all || table_set_has(&writer->written, table));
}

static uint32_t used_by(const struct row_writer *holder, const struct table_set *tables)
{
	const uint32_t written = table_set_common(tables, &holder->written);
	return written != 0 ? written : table_set_common(tables, &holder->guarded);
}

uint32_t detached_table_in_the_way(const struct row_writer *holder, const struct row_writer *waiter)
{
	const uint32_t wanted = used_by(holder, &waiter->wanted);
	return wanted != 0 || waiter->is_detached ? wanted : used_by(holder, &waiter->written);
}

static bool add_all(struct table_set *set, const struct table_set *tables)
{
	bool has_room = true;
	for (uint32_t i = 0; i < tables->count && has_room; i++) {
		has_room = table_set_has(set, tables->roots[i]) || table_set_add(set, tables->roots[i]);
	}
	return has_room;
}

void detached_take(struct row_writer *writer)
{
	ASSERT_LOCK_RULE(12, writer->is_parked && (writer->wait.kind == WAITS_FOR_TABLES || (writer->wait.kind == WAITS_FOR_ALL && writer->is_detached)));
	for (const struct row_writer *other = writer->locks->parked; other != NULL; other = other->next) {
		ASSERT_LOCK_RULE(12, other == writer || !row_writer_blocks(other, writer));
	}
	writer->owns_all |= writer->wait.kind == WAITS_FOR_ALL;
	writer->is_detached = writer->has_new_tables = true;
	writer->is_blank = false;
	writer->wait = (struct row_wait){ 0 };
	writer->lacks_keys |= !add_all(&writer->written, &writer->wanted) || !add_all(&writer->guarded, &writer->written);
	writer->wanted.count = 0;
}

int detached_begin_statement(struct row_writer *writer, void (*between)(sqlite3 *db))
{
	ASSERT_LOCK_RULE(12, writer->is_parked && writer->is_detached && writer->wait.kind == WAITS_FOR_NOTHING);
	if (writer->lacks_keys) {
		return SQLITE_NOMEM;
	}
	writer->counts = btree_rows_counts(writer->db);
	writer->watcher.level = WATCH_COUNTERS;
	/* A definition relies on the rows that it has read. */
	writer->watcher.guards_tables |= detached_owns(writer, ROOT_OF_SCHEMA);
	if (btree_pages_state(writer->db) == PAGES_OWN) {
		return btree_pages_move_on(writer->db, between);
	}
	/* Compiling a statement may have left a snapshot. Sealed pages only serve the commit that has sealed them. */
	btree_rows_drop_pages(writer->db);
	return btree_pages_state(writer->db) == PAGES_SHARED ? SQLITE_OK : SQLITE_ABORT;
}

bool detached_has_work(const struct row_writer *writer, sqlite3_stmt *stmt)
{
	return btree_pages_state(writer->db) != PAGES_OWN || writer->has_new_tables || btree_pages_are_committed_by(stmt);
}

/* After a rollback to the start of the transaction, it begins with new pages. */
static int open_pages(struct row_writer *writer)
{
	int rv = btree_pages_open(writer->db, &writer->limits);
	if (rv == SQLITE_OK && !writer->is_redone) {
		rv = row_writer_redo(writer);
		writer->is_redone = true;
	}
	return rv;
}

int detached_prepare(struct row_writer *writer, sqlite3_stmt *stmt)
{
	if (btree_pages_state(writer->db) == PAGES_SEALED) {
		ASSERT_LOCK_RULE(12, !writer->is_parked);
		writer->watcher.level = WATCH_NOTHING;
		return SQLITE_OK;
	}
	int rv = btree_pages_state(writer->db) == PAGES_OWN ? btree_pages_begin_statement(writer->db, writer->has_new_tables) : open_pages(writer);
	writer->has_new_tables = false;
	if (rv != SQLITE_OK || !btree_pages_are_committed_by(stmt)) {
		return rv;
	}
	rv = btree_pages_seal(stmt, detached_owns(writer, ROOT_OF_SCHEMA));
	if (rv != SQLITE_OK) {
		writer->wait = (struct row_wait){ 0 };
		return rv == ROWS_MUST_WAIT ? SQLITE_ABORT : rv;
	}
	writer->step = btree_pages_schema_step(writer->db);
	detached_want_tables(writer, false);
	return ROWS_MUST_WAIT;
}

void detached_has_committed(struct row_writer *writer)
{
	const struct schema_step *step = &writer->step;
	pthread_mutex_lock(&writer->locks->mutex);
	for (struct row_writer *other = step->from != step->to ? writer->locks->parked : NULL; other != NULL; other = other->next) {
		const bool is_first = other->seen.from == 0;
		const bool is_known = (is_first || other->seen.to == step->from) && schema_step_add_names(&other->seen, step->names, step->size);
		other->seen.from = is_first ? step->from : other->seen.from;
		other->seen.to = is_known ? step->to : 0;
		other->schema = other->schema != 0 && other->schema == step->from ? step->to : other->schema;
	}
	pthread_mutex_unlock(&writer->locks->mutex);
}

/* Compiling takes too long for the mutex. */
bool detached_spares(struct row_writer *writer, sqlite3_stmt *stmt, uint32_t version, uint32_t mask)
{
	struct schema_step step = { 0 };
	pthread_mutex_lock(&writer->locks->mutex);
	const struct schema_step *seen = &writer->seen;
	const bool is_known = seen->to != 0 && seen->to == btree_rows_schema(writer->db) && ((version - seen->from) & mask) < seen->to - seen->from &&
			      schema_step_add_names(&step, seen->names, seen->size);
	pthread_mutex_unlock(&writer->locks->mutex);
	const bool spares = is_known && !btree_pages_step_concerns(&step, stmt);
	free(step.names);
	return spares;
}

int detached_uses_table(struct row_writer *writer, uint32_t table, bool writes)
{
	if (!detached_owns(writer, table) && (writes || !table_set_has(&writer->guarded, table))) {
		if (!table_set_has(&writer->wanted, table) && !table_set_add(&writer->wanted, table)) {
			return SQLITE_NOMEM;
		}
		detached_want_tables(writer, false);
	}
	return writer->wait.kind == WAITS_FOR_NOTHING ? SQLITE_OK : ROWS_MUST_WAIT;
}

int detached_uses_all(struct row_writer *writer)
{
	writer->wait = writer->owns_all ? writer->wait : (struct row_wait){ .kind = WAITS_FOR_ALL };
	return writer->wait.kind == WAITS_FOR_NOTHING ? SQLITE_OK : ROWS_MUST_WAIT;
}
