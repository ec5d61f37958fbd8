#include "row_log.h"

#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>

#include "rules.h"

/* SQLite may read a few bytes beyond a record. */
enum { ALIGNMENT = 8, SLACK = 32, FIRST_CAPACITY = 1024 };

static struct row_change *change_at(const struct row_log *log, uint32_t place)
{
	return (void *)(log->changes + place);
}

static size_t span_of(const struct row_change *change)
{
	return sizeof *change + ((size_t)change->size + ALIGNMENT - 1) / ALIGNMENT * ALIGNMENT;
}

size_t row_log_size(const struct row_log *log)
{
	return log->length + key_set_size(&log->keys);
}

/* A statement sets or releases savepoints, but never both. */
bool row_log_begin_statement(struct row_log *log, int savepoints)
{
	log->statement = log->has_claims ? log->statement : log->length;
	if (savepoints > log->savepoint_count) {
		uint32_t *places = realloc(log->savepoints, (size_t)savepoints * sizeof *places);
		if (places == NULL) {
			return false;
		}
		log->savepoints = places;
		while (log->savepoint_count < savepoints) {
			places[log->savepoint_count++] = log->length;
		}
	}
	log->savepoint_count = savepoints;
	ASSERT_LOCK_RULE(4, log->statement <= log->length && (savepoints == 0 || log->savepoints[savepoints - 1] <= log->statement));
	return true;
}

static bool make_room(struct row_log *log, size_t span)
{
	const size_t needed = log->length + span + SLACK;
	if (needed <= log->capacity) {
		return true;
	}
	const size_t capacity = needed + needed / 4 + FIRST_CAPACITY;
	char *changes = capacity <= UINT32_MAX ? realloc(log->changes, capacity) : NULL;
	if (changes == NULL) {
		return false;
	}
	log->changes = changes;
	log->capacity = capacity;
	return true;
}

static unsigned holds_for(enum row_action action)
{
	switch (action) {
		case KEY_NEED:
			return HOLD(KEY_NEEDED);
		case KEY_SHARE:
			return HOLD(KEY_SHARED);
		case KEY_CLAIM:
			return HOLD(KEY_CLAIMED);
		case KEY_CLAIM_WHOLE:
			return HOLD(KEY_CLAIMED) | HOLD(KEY_GONE);
		default:
			return HOLD(KEY_WRITTEN);
	}
}

bool row_log_add(struct row_log *log, const struct row_change *change, const void *data, uint32_t zeros)
{
	const unsigned holds = holds_for(change->action);
	/* Many children have one parent. */
	if (change->action > COUNTER_RAISE && (key_set_holds(&log->keys, change->key) & holds) == holds) {
		return true;
	}
	struct held_key *held = change->key != 0 ? key_set_add(&log->keys, change->key) : NULL;
	if ((change->key != 0 && held == NULL) || !make_room(log, span_of(change))) {
		return false;
	}
	char *record = (char *)memcpy(log->changes + log->length, change, sizeof *change) + sizeof *change;
	if (change->size > zeros) {
		memcpy(record, data, change->size - zeros);
	}
	memset(record + change->size - zeros, 0, zeros);
	log->length += (uint32_t)span_of(change);
	if (held != NULL) {
		held_key_begin(held, holds, log->length);
	}
	return true;
}

void row_log_keep_key(struct row_log *log, uint32_t place, uint64_t key)
{
	for (; place < log->length; place += (uint32_t)span_of(change_at(log, place))) {
		struct row_change *change = change_at(log, place);
		change->is_kept |= change->action == ROW_REMOVE && change->key == key;
	}
}

const struct row_change *row_log_next_gone(struct row_log *log, uint32_t *place)
{
	while (*place < log->length) {
		const struct row_change *change = change_at(log, *place);
		*place += (uint32_t)span_of(change);
		if (change->action == ROW_REMOVE && change->key != 0 && !change->is_kept) {
			struct held_key *held = key_set_find(&log->keys, change->key);
			ASSERT_LOCK_RULE(5, held != NULL);
			held_key_begin(held, HOLD(KEY_GONE), *place);
			struct held_key *row = change->is_index && change->parent != 0 ? key_set_find(&log->keys, change->parent) : NULL;
			if (row != NULL) {
				held_key_begin(row, HOLD(KEY_GONE), *place);
			}
			return change;
		}
	}
	return NULL;
}

void row_log_roll_back_to(struct row_log *log, int savepoint)
{
	const uint32_t end = savepoint < 0 ? 0 : savepoint < log->savepoint_count ? log->savepoints[savepoint] : log->statement;
	ASSERT_LOCK_RULE(4, end <= log->length);
	for (uint32_t place = end; place < log->length; place += (uint32_t)span_of(change_at(log, place))) {
		const uint64_t key = change_at(log, place)->key;
		struct held_key *held = key != 0 ? key_set_find(&log->keys, key) : NULL;
		for (int hold = 0; held != NULL && hold < KEY_HOLDS; hold++) {
			held->since[hold] = held->since[hold] > end ? 0 : held->since[hold];
		}
	}
	log->length = end;
	log->statement = end;
	/* SQLite keeps the later ones if its rollback fails. */
	for (int later = savepoint + 1; later < log->savepoint_count; later++) {
		log->savepoints[later] = end;
	}
}

/* A claim takes no more room than its change, so it can be written over the part of the log that has been read. */
void row_log_keep_claims(struct row_log *log, bool (*ends)(const void *context, const struct row_change *change), const void *context)
{
	const uint32_t end = log->length;
	uint32_t place = log->statement;
	row_log_roll_back_to(log, log->savepoint_count);
	while (place < end && !ends(context, change_at(log, place))) {
		const struct row_change change = *change_at(log, place);
		place += (uint32_t)span_of(&change);
		const bool is_old_row = change.is_row && change.key != 0 && (change.action == ROW_REMOVE || (change.action == ROW_PUT && change.is_update));
		const uint8_t action = change.is_explicit ? change.action : change.is_update ? KEY_CLAIM : KEY_CLAIM_WHOLE;
		const struct row_change claim = { .action = action, .key = change.key, .root = change.root, .is_explicit = true };
		if ((change.is_explicit || is_old_row) && !change.is_nested && !row_log_add(log, &claim, NULL, 0)) {
			break;
		}
	}
	log->has_claims = log->length > log->statement;
}

/* Marks those between two places. The set maps the key of a row to the place behind the start of its last record. */
static void find_outdated_records(struct row_log *log, uint32_t place, uint32_t end)
{
	struct key_set records = { 0 };
	for (; place < end; place += (uint32_t)span_of(change_at(log, place))) {
		const struct row_change *change = change_at(log, place);
		const bool changes_row = change->action <= ROW_REMOVE && !change->is_index;
		struct held_key *last = !changes_row ? NULL : change->size > ALIGNMENT ? key_set_add(&records, change->key) : key_set_find(&records, change->key);
		struct row_change *earlier = last != NULL && last->since[0] != 0 ? change_at(log, last->since[0] - 1) : NULL;
		if (earlier != NULL && earlier->root == change->root && earlier->rowid == change->rowid) {
			earlier->is_outdated = true;
		}
		if (last != NULL) {
			last->since[0] = change->size > ALIGNMENT ? place + 1 : 0;
		}
	}
	key_set_clear(&records);
}

static void move_holds(struct row_log *log, uint64_t key, uint32_t from, uint32_t to)
{
	struct held_key *held = key != 0 ? key_set_find(&log->keys, key) : NULL;
	for (int hold = 0; held != NULL && hold < KEY_HOLDS; hold++) {
		held->since[hold] = held->since[hold] == from ? to : held->since[hold];
	}
}

/* Moves the change at a place to an earlier one. An outdated row is still put back, without columns, because a removal must find it. */
static void move_change(struct row_log *log, uint32_t *from, uint32_t *to)
{
	static const char no_columns[] = { 1 };
	struct row_change change = *change_at(log, *from);
	const void *record = change.is_outdated ? (const void *)no_columns : change_at(log, *from) + 1;
	*from += (uint32_t)span_of(&change);
	change.size = change.is_outdated ? sizeof no_columns : change.size;
	change.is_outdated = false;
	memmove(change_at(log, *to) + 1, record, change.size);
	*change_at(log, *to) = change;
	*to += (uint32_t)span_of(&change);
	move_holds(log, change.key, *from, *to);
	move_holds(log, change.is_index ? change.parent : 0, *from, *to);
}

void row_log_shrink(struct row_log *log)
{
	ASSERT_LOCK_RULE(4, !log->has_claims && log->statement == log->length);
	uint32_t from = 0;
	uint32_t to = 0;
	for (int savepoint = 0; savepoint <= log->savepoint_count; savepoint++) {
		uint32_t *end = savepoint < log->savepoint_count ? &log->savepoints[savepoint] : &log->statement;
		find_outdated_records(log, from, *end);
		while (from < *end) {
			move_change(log, &from, &to);
		}
		*end = to;
	}
	log->length = log->shrunk_length = to;
}

void row_log_keep_advisory_locks(struct row_log *log)
{
	struct row_log kept = { 0 };
	bool has_room = true;
	for (uint32_t place = 0; place < log->length && has_room; place += (uint32_t)span_of(change_at(log, place))) {
		has_room = change_at(log, place)->root != 0 || row_log_add(&kept, change_at(log, place), NULL, 0);
	}
	row_log_clear(has_room ? log : &kept);
	*log = has_room ? kept : *log;
	log->savepoint_count = 0;
	log->statement = log->length;
}

int row_log_redo(const struct row_log *log, sqlite3 *db)
{
	int rv = SQLITE_OK;
	int opened = 0;
	for (uint32_t place = 0; place < log->length && rv == SQLITE_OK; place += (uint32_t)span_of(change_at(log, place))) {
		while (opened < log->savepoint_count && log->savepoints[opened] <= place) {
			opened++;
		}
		rv = btree_rows_redo_savepoints(db, opened);
		rv = rv == SQLITE_OK ? btree_rows_redo(db, change_at(log, place), change_at(log, place) + 1) : rv;
	}
	return rv == SQLITE_OK ? btree_rows_redo_savepoints(db, log->savepoint_count) : rv;
}

void row_log_clear(struct row_log *log)
{
	free(log->changes);
	free(log->savepoints);
	key_set_clear(&log->keys);
	*log = (struct row_log){ 0 };
}
