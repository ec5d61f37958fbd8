#include "given_ids.h"

#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>

#include "btree_pages.h"
#include "btree_rows.h"
#include "rules.h"

/* The driver rehearses no transaction with so many statements. */
enum { MOST_SKIPS = 16 * 1024 };

static struct id_writer *writer_of(struct id_watcher *watcher)
{
	return (struct id_writer *)watcher;
}

void given_ids_init(struct given_ids *ids)
{
	*ids = (struct given_ids){ .mutex = PTHREAD_MUTEX_INITIALIZER };
}

void given_ids_close(struct given_ids *ids)
{
	for (size_t i = 0; i < COUNTER_BUCKETS; i++) {
		while (ids->buckets[i] != NULL) {
			struct id_counter *counter = ids->buckets[i];
			ids->buckets[i] = counter->next;
			free(counter);
		}
	}
}

/* The case of a letter does not count. */
static uint32_t hash_of(uint32_t hash, const char *name)
{
	for (; *name != '\0'; name++) {
		hash = hash * 31 + ((unsigned char)*name | 0x20u);
	}
	return hash;
}

static size_t bucket_of(const char *database, const char *table)
{
	return hash_of(hash_of(0, database), table) % COUNTER_BUCKETS;
}

static struct id_counter *find(const struct given_ids *ids, const char *database, const char *table)
{
	struct id_counter *counter = ids->buckets[bucket_of(database, table)];
	while (counter != NULL && (sqlite3_stricmp(counter->table, table) != 0 || strcmp(counter->database, database) != 0)) {
		counter = counter->next;
	}
	return counter;
}

struct id_counter *given_ids_add(struct given_ids *ids, const char *database, const char *table)
{
	struct id_counter *known = find(ids, database, table);
	const size_t size = strlen(database) + 1;
	struct id_counter *counter = known == NULL ? malloc(sizeof *counter + size + strlen(table) + 1) : NULL;
	if (counter == NULL) {
		return known;
	}
	struct id_counter **bucket = &ids->buckets[bucket_of(database, table)];
	*counter = (struct id_counter){ .next = *bucket, .given = NO_ID, .ceiling = { .durable = NO_ID, .sent = NO_ID } };
	strcpy(counter->database, database);
	counter->table = strcpy(counter->database + size, table);
	return *bucket = counter;
}

struct id_counter *given_ids_next(const struct given_ids *ids, const struct id_counter *counter)
{
	struct id_counter *next = counter != NULL ? counter->next : NULL;
	for (size_t i = counter != NULL ? bucket_of(counter->database, counter->table) + 1 : 0; next == NULL && i < COUNTER_BUCKETS; i++) {
		next = ids->buckets[i];
	}
	return next;
}

void given_ids_remove(struct given_ids *ids, struct id_counter *counter)
{
	pthread_mutex_lock(&ids->mutex);
	CHECK_LOCK_RULE(10, counter->restarts == 0);
	struct id_counter **link = &ids->buckets[bucket_of(counter->database, counter->table)];
	while (*link != counter) {
		link = &(*link)->next;
	}
	*link = counter->next;
	pthread_mutex_unlock(&ids->mutex);
	free(counter);
}

/* Returns NULL if memory is short. */
static struct counter_change *append(struct counter_changes *changes, struct counter_change change)
{
	if (changes->count == changes->capacity) {
		const size_t capacity = 2 * changes->capacity + 4;
		struct counter_change *items = realloc(changes->items, capacity * sizeof *items);
		if (items == NULL) {
			return NULL;
		}
		changes->items = items;
		changes->capacity = capacity;
	}
	changes->items[changes->count] = change;
	return &changes->items[changes->count++];
}

static void clear(struct counter_changes *changes)
{
	free(changes->items);
	*changes = (struct counter_changes){ 0 };
}

/* Returns NULL if memory is short. The hooks call this and their other helpers under the mutex. */
static struct counter_change *use_of(struct id_writer *writer, const char *table)
{
	for (size_t i = 0; i < writer->uses.count; i++) {
		if (sqlite3_stricmp(writer->uses.items[i].counter->table, table) == 0) {
			return &writer->uses.items[i];
		}
	}
	struct id_counter *counter = given_ids_add(writer->ids, writer->database, table);
	return counter != NULL ? append(&writer->uses, (struct counter_change){ .counter = counter, .from = counter->given, .to = NO_ID }) : NULL;
}

static int give(struct counter_change *use, int64_t id)
{
	if (use != NULL && id > use->counter->given) {
		use->to = use->counter->given = id;
	}
	return use != NULL ? SQLITE_OK : SQLITE_NOMEM;
}

/* A later skip replaces those that a rollback has undone. */
static int64_t rehearsed(const struct id_writer *writer, const struct id_counter *counter, int64_t proposed)
{
	for (size_t i = writer->skips.count; i-- > 0;) {
		const struct counter_change *skip = &writer->skips.items[i];
		if (skip->counter == counter && skip->from <= proposed && proposed <= skip->to) {
			return skip->to;
		}
	}
	return proposed;
}

static int choose(struct id_writer *writer, struct id_counter *counter, int64_t *id)
{
	if (writer->is_rehearsal) {
		*id = rehearsed(writer, counter, *id);
	} else if (counter->given == INT64_MAX) {
		return SQLITE_FULL;
	} else if (*id <= counter->given) {
		const struct counter_change skip = { .counter = counter, .from = *id, .to = counter->given + 1 };
		*id = skip.to;
		return writer->skips.count >= MOST_SKIPS || append(&writer->skips, skip) != NULL ? SQLITE_OK : SQLITE_NOMEM;
	}
	return SQLITE_OK;
}

static int generates(struct id_watcher *watcher, const char *table, int64_t *id)
{
	struct id_writer *writer = writer_of(watcher);
	if (writer->refusal != SQLITE_OK) {
		return writer->refusal;
	}
	pthread_mutex_lock(&writer->ids->mutex);
	struct counter_change *use = use_of(writer, table);
	int rv = use != NULL ? choose(writer, use->counter, id) : SQLITE_NOMEM;
	rv = rv == SQLITE_OK ? give(use, *id) : rv;
	pthread_mutex_unlock(&writer->ids->mutex);
	return rv;
}

static int raises(struct id_watcher *watcher, const char *table, int64_t id)
{
	struct id_writer *writer = writer_of(watcher);
	pthread_mutex_lock(&writer->ids->mutex);
	const int rv = writer->refusal != SQLITE_OK ? writer->refusal : give(use_of(writer, table), id);
	pthread_mutex_unlock(&writer->ids->mutex);
	return rv;
}

static int restart(struct id_writer *writer, struct id_counter *counter)
{
	if (counter == NULL || counter->given == NO_ID) {
		return SQLITE_OK;
	}
	const struct counter_change change = { .counter = counter, .from = counter->given, .savepoints = btree_rows_savepoints(writer->db) };
	if (append(&writer->restarts, change) == NULL) {
		return SQLITE_NOMEM;
	}
	counter->given = NO_ID;
	counter->restarts++;
	return SQLITE_OK;
}

static int restart_all(struct id_writer *writer)
{
	int rv = SQLITE_OK;
	for (struct id_counter *counter = NULL; rv == SQLITE_OK && (counter = given_ids_next(writer->ids, counter)) != NULL;) {
		rv = strcmp(counter->database, writer->database) == 0 ? restart(writer, counter) : SQLITE_OK;
	}
	return rv;
}

static int restarts(struct id_watcher *watcher, const char *table)
{
	struct id_writer *writer = writer_of(watcher);
	if (writer->refusal != SQLITE_OK) {
		return writer->refusal;
	}
	pthread_mutex_lock(&writer->ids->mutex);
	const int rv = table != NULL ? restart(writer, find(writer->ids, writer->database, table)) : restart_all(writer);
	pthread_mutex_unlock(&writer->ids->mutex);
	return rv;
}

static int renames(struct id_watcher *watcher, const char *table, const char *name)
{
	struct id_writer *writer = writer_of(watcher);
	pthread_mutex_lock(&writer->ids->mutex);
	struct id_counter *old = find(writer->ids, writer->database, table);
	int rv = writer->refusal;
	if (rv == SQLITE_OK && old != NULL && old->given != NO_ID) {
		rv = give(use_of(writer, name), old->given);
		rv = rv == SQLITE_OK ? restart(writer, old) : rv;
	}
	pthread_mutex_unlock(&writer->ids->mutex);
	return rv;
}

/* Ends the restarts from a place in their list on. This takes the mutex. */
static void end_restarts(struct id_writer *writer, size_t first, bool undoes)
{
	while (writer->restarts.count > first) {
		const struct counter_change *change = &writer->restarts.items[--writer->restarts.count];
		pthread_mutex_lock(&writer->ids->mutex);
		ASSERT_LOCK_RULE(10, change->counter->restarts > 0);
		change->counter->restarts--;
		if (undoes && change->from > change->counter->given) {
			change->counter->given = change->from;
		}
		pthread_mutex_unlock(&writer->ids->mutex);
	}
}

static void rolls_back_to(struct id_watcher *watcher, int savepoint)
{
	struct id_writer *writer = writer_of(watcher);
	if (savepoint == IDS_TRANSACTION) {
		id_writer_end_transaction(writer, false);
		return;
	}
	size_t kept = writer->restarts.count;
	while (kept > 0 && writer->restarts.items[kept - 1].savepoints > savepoint) {
		kept--;
	}
	end_restarts(writer, kept, true);
	writer->is_rehearsal |= savepoint == IDS_OPENING_SAVEPOINT && writer->has_reservation;
}

static void given_id(sqlite3_context *context, int count, sqlite3_value **arguments)
{
	(void)count;
	const struct id_writer *writer = sqlite3_user_data(context);
	const char *table = (const char *)sqlite3_value_text(arguments[0]);
	pthread_mutex_lock(&writer->ids->mutex);
	const struct id_counter *counter = table != NULL ? find(writer->ids, writer->database, table) : NULL;
	const int64_t given = counter != NULL ? counter->given : NO_ID;
	pthread_mutex_unlock(&writer->ids->mutex);
	const int refusal = writer->refusal == SQLITE_OK && table != NULL ? btree_pages_use_counter(writer->db, table) : writer->refusal;
	if (refusal != SQLITE_OK) {
		sqlite3_result_error_code(context, refusal);
	} else if (given != NO_ID) {
		sqlite3_result_int64(context, given);
	}
}

int id_writer_open(struct id_writer *writer, sqlite3 *db, struct given_ids *ids, const char *database)
{
	*writer = (struct id_writer){
		.watcher = { .generates = generates, .raises = raises, .restarts = restarts, .renames = renames, .rolls_back_to = rolls_back_to },
		.ids = ids,
		.database = database,
	};
	const int rv = sqlite3_create_function(db, "dqlite_given_id", 1, SQLITE_UTF8 | SQLITE_DIRECTONLY, writer, given_id, NULL, NULL);
	if (rv == SQLITE_OK) {
		writer->db = db;
		btree_ids_watch(db, &writer->watcher);
	}
	return rv;
}

void id_writer_close(struct id_writer *writer)
{
	if (writer->db != NULL) {
		id_writer_end_transaction(writer, false);
		clear(&writer->uses);
		btree_ids_watch(writer->db, NULL);
	}
}

void id_writer_begin_statement(struct id_writer *writer, bool has_reservation, int refusal)
{
	/* A savepoint that was released leaves its restarts to the one around it. */
	const int savepoints = btree_rows_savepoints(writer->db);
	for (size_t i = writer->restarts.count; i > 0 && writer->restarts.items[i - 1].savepoints > savepoints; i--) {
		writer->restarts.items[i - 1].savepoints = savepoints;
	}
	writer->uses.count = 0;
	writer->earlier_restarts = writer->restarts.count;
	writer->has_reservation = has_reservation;
	writer->refusal = refusal;
}

void id_writer_fail_statement(struct id_writer *writer)
{
	end_restarts(writer, writer->earlier_restarts, true);
}

void id_writer_undo_statement(struct id_writer *writer)
{
	id_writer_fail_statement(writer);
	pthread_mutex_lock(&writer->ids->mutex);
	while (writer->uses.count > 0) {
		const struct counter_change *use = &writer->uses.items[--writer->uses.count];
		if (use->to != NO_ID && use->counter->given == use->to) {
			use->counter->given = use->from;
		}
	}
	pthread_mutex_unlock(&writer->ids->mutex);
}

void id_writer_end_transaction(struct id_writer *writer, bool has_committed)
{
	end_restarts(writer, 0, !has_committed);
	clear(&writer->restarts);
	clear(&writer->skips);
	writer->is_rehearsal = false;
}
