#include "row_locks.h"

#include <sqlite3.h>
#include <stdlib.h>

#include "detached.h"
#include "rules.h"

/* A log may always take this much, so that a large transaction can't make the small ones wait for it. */
enum { SMALL_LOG = 256 * 1024 };

static struct row_writer *writer_of(struct row_watcher *watcher)
{
	return (struct row_writer *)watcher;
}

void row_locks_init(struct row_locks *locks, struct row_budget *budget, const char *appended_table)
{
	*locks = (struct row_locks){ .mutex = PTHREAD_MUTEX_INITIALIZER, .budget = budget, .appended_table = appended_table };
	sqlite3_randomness(sizeof locks->seed, &locks->seed);
}

bool row_writers_are_family(const struct row_writer *first, const struct row_writer *second)
{
	return first->family != 0 && first->family == second->family;
}

static bool has_what(const struct row_writer *holder, const struct row_writer *waiter, const struct row_wait *wait)
{
	switch (wait->kind) {
		case WAITS_FOR_KEY:
			return (key_set_holds(&holder->log.keys, wait->key) & wait->holds) != 0;
		case WAITS_FOR_GUARD:
		case WAITS_FOR_USERS:
			if (row_writers_are_family(holder, waiter)) {
				return detached_owns(holder, wait->root);
			}
			return table_set_has(&holder->guarded, wait->root) || (wait->kind == WAITS_FOR_USERS && table_set_has(&holder->written, wait->root));
		case WAITS_FOR_TABLES:
			return detached_table_in_the_way(holder, waiter) != 0;
		default:
			return wait->kind == WAITS_FOR_ALL && !holder->is_blank;
	}
}

bool row_writer_blocks(const struct row_writer *holder, const struct row_writer *waiter)
{
	return has_what(holder, waiter, &waiter->wait);
}

uint32_t row_writer_guards_against(const struct row_writer *holder, const struct row_writer *other)
{
	return row_writers_are_family(holder, other) ? 0 : table_set_common(&holder->guarded, &other->written);
}

static bool is_blocked(const struct row_writer *writer, struct row_wait wait)
{
	struct row_locks *locks = writer->locks;
	pthread_mutex_lock(&locks->mutex);
	const struct row_writer *holder = locks->parked;
	while (holder != NULL && !has_what(holder, writer, &wait)) {
		holder = holder->next;
	}
	pthread_mutex_unlock(&locks->mutex);
	return holder != NULL;
}

/* A refusal lasts, whatever SQLite makes of it. */
static int require(struct row_writer *writer, struct row_wait wait)
{
	if (writer->wait.kind == WAITS_FOR_NOTHING && is_blocked(writer, wait)) {
		writer->wait = wait;
	}
	return writer->wait.kind == WAITS_FOR_NOTHING ? SQLITE_OK : ROWS_MUST_WAIT;
}

static struct tree_number *find_number(const struct row_writer *writer, uint64_t name)
{
	for (size_t i = writer->number_count; i-- > 0;) {
		if (writer->numbers[i].name == name) {
			return &writer->numbers[i];
		}
	}
	return NULL;
}

static struct tree_number *add_number(struct row_writer *writer, uint64_t name)
{
	struct tree_number *known = find_number(writer, name);
	struct tree_number *numbers = known == NULL ? realloc(writer->numbers, (writer->number_count + 1) * sizeof *numbers) : NULL;
	if (numbers == NULL) {
		return known;
	}
	writer->numbers = numbers;
	numbers[writer->number_count] = (struct tree_number){ .name = name, .value = INT64_MIN };
	return &numbers[writer->number_count++];
}

static int writes_otherwise(struct row_watcher *watcher)
{
	struct row_writer *writer = writer_of(watcher);
	if (writer->is_detached) {
		return detached_uses_all(writer);
	}
	const int rv = require(writer, (struct row_wait){ .kind = WAITS_FOR_ALL });
	if (rv == SQLITE_OK) {
		ASSERT_LOCK_RULE(3, !writer->is_parked);
		writer->level = watcher->level = WATCH_COUNTERS;
		row_log_clear(&writer->log);
	}
	return rv;
}

static int add_table(struct row_writer *writer, struct table_set *set, struct row_wait wait)
{
	if (table_set_has(set, wait.root)) {
		return SQLITE_OK;
	}
	const int rv = require(writer, wait);
	return rv != SQLITE_OK || table_set_add(set, wait.root) ? rv : SQLITE_NOMEM;
}

static int uses_table(struct row_watcher *watcher, uint32_t table, bool writes)
{
	struct row_writer *writer = writer_of(watcher);
	if (writer->is_detached) {
		return detached_uses_table(writer, table, writes);
	}
	ASSERT_LOCK_RULE(1, !writer->is_parked);
	const struct row_wait users = { .kind = watcher->level >= WATCH_KEYS && !writer->passes_users ? WAITS_FOR_USERS : WAITS_FOR_NOTHING, .root = table };
	const int rv = watcher->guards_tables ? add_table(writer, &writer->guarded, users) : SQLITE_OK;
	return rv == SQLITE_OK && writes ? add_table(writer, &writer->written, (struct row_wait){ .kind = WAITS_FOR_GUARD, .root = table }) : rv;
}

/* One transaction gets no more than three quarters of what is left. */
static size_t share_of_budget(const struct row_writer *writer)
{
	const size_t limit = writer->locks->budget->limit;
	const size_t used = writer->locks->budget->used;
	const size_t share = limit == 0 ? SIZE_MAX : used < limit ? (limit - used) / 4 * 3 : 0;
	return share > SMALL_LOG ? share : SMALL_LOG;
}

static bool fits_budget(const struct row_writer *writer, size_t more)
{
	return row_log_size(&writer->log) + more <= share_of_budget(writer);
}

static bool keep(struct row_writer *writer, const struct row_change *change, const void *data, uint32_t zeros)
{
	writer->is_too_large = !fits_budget(writer, change->size);
	/* The rowids of appended rows change, so they can't be found again. */
	if ((change->action == ROW_REMOVE && change->root == writer->appended_root) || writer->is_too_large) {
		return false;
	}
	if (change->action == ROW_APPEND) {
		writer->appended_root = change->root;
	} else if (change->action == ROW_PUT && !change->is_index) {
		struct tree_number *highest = add_number(writer, change->root);
		if (highest == NULL) {
			return false;
		}
		highest->value = change->rowid > highest->value ? change->rowid : highest->value;
	}
	return row_log_add(&writer->log, change, data, zeros);
}

/* These are the conflicts of PostgreSQL's row locks. */
static unsigned holds_against(enum row_action action)
{
	const unsigned exclusive = HOLD(KEY_WRITTEN) | HOLD(KEY_CLAIMED);
	switch (action) {
		case KEY_NEED:
			return HOLD(KEY_GONE);
		case KEY_MEET:
			return HOLD(KEY_WRITTEN);
		case KEY_SHARE:
			return exclusive;
		case KEY_CLAIM_WHOLE:
			return exclusive | HOLD(KEY_SHARED) | HOLD(KEY_NEEDED);
		default:
			return exclusive | HOLD(KEY_SHARED);
	}
}

static struct row_wait wait_for(const struct row_change *change)
{
	return (struct row_wait){ WAITS_FOR_KEY, change->key, holds_against(change->action), change->root };
}

static struct row_wait wait_for_children(uint64_t key, const struct row_change *removal)
{
	return (struct row_wait){ key != 0 ? WAITS_FOR_KEY : WAITS_FOR_NOTHING, key, HOLD(KEY_NEEDED), removal->root };
}

static bool would_wait(struct row_watcher *watcher, const struct row_change *change)
{
	return !writer_of(watcher)->is_detached && is_blocked(writer_of(watcher), wait_for(change));
}

static bool may_remove_parent(const struct row_writer *writer, const struct row_change *change)
{
	return change->action == ROW_REMOVE && change->key != 0 &&
	       (is_blocked(writer, wait_for_children(change->key, change)) ||
		(change->is_index && is_blocked(writer, wait_for_children(change->parent, change))));
}

/* Who asks for a lock wants to know that its last holder is done. A write only takes its place in the order of commits. */
static void follow_pending_holder(struct row_writer *writer, const struct row_change *change)
{
	const uint64_t holder = traces_find_holder(&writer->locks->traces, change->key, holds_against(change->action));
	uint64_t *known = change->is_explicit ? &writer->tracer->depends_on : &writer->tracer->follows;
	*known = holder > *known ? holder : *known;
}

/*
 * A statement outside a transaction is never put back, so its log has only keys: for its claims, and for its pending commit. Both can do
 * without. But it must know whether the parents of others are gone in the end.
 */
static int keep_key(struct row_writer *writer, struct row_change change)
{
	writer->lacks_keys |= writer->has_company ? !fits_budget(writer, 0) : row_log_size(&writer->log) > SMALL_LOG;
	if (writer->lacks_keys && !writer->has_company) {
		return writes_otherwise(&writer->watcher);
	}
	change.size = 0;
	const bool is_wanted = change.key != 0 && (!writer->lacks_keys || may_remove_parent(writer, &change));
	return !is_wanted || row_log_add(&writer->log, &change, NULL, 0) ? SQLITE_OK : SQLITE_NOMEM;
}

static int outgrows_log(struct row_writer *writer)
{
	if (!writer->is_too_large || !writer->may_detach || !btree_pages_are_possible(writer->db)) {
		return writes_otherwise(&writer->watcher);
	}
	detached_want_tables(writer, false);
	return ROWS_MUST_WAIT;
}

/* A detached one only hears of explicit locks. */
static int changes(struct row_watcher *watcher, const struct row_change *reported, const void *data, uint32_t zeros)
{
	struct row_writer *writer = writer_of(watcher);
	if (writer->is_detached) {
		return reported->root != 0 ? detached_uses_table(writer, reported->root, true) : detached_uses_all(writer);
	}
	ASSERT_LOCK_RULE(1, !writer->is_parked);
	struct row_change change = *reported;
	int rv = change.is_explicit && change.root != 0 ? uses_table(watcher, change.root, true) : SQLITE_OK;
	rv = rv == SQLITE_OK && change.key != 0 ? require(writer, wait_for(&change)) : rv;
	if (rv != SQLITE_OK || change.action == KEY_MEET) {
		return rv;
	}
	change.is_update = writer->is_rewriting;
	if (change.key != 0) {
		follow_pending_holder(writer, &change);
	}
	if (change.key != 0 && change.action == ROW_PUT && change.is_update) {
		row_log_keep_key(&writer->log, writer->rewrite_from, change.key);
	}
	if (writer->level == WATCH_CHANGES) {
		return keep(writer, &change, data, zeros) ? SQLITE_OK : outgrows_log(writer);
	}
	return keep_key(writer, change);
}

static void rewrites_row(struct row_watcher *watcher, bool begins)
{
	struct row_writer *writer = writer_of(watcher);
	writer->is_rewriting = begins;
	writer->rewrite_from = writer->log.length;
}

static int ends_writes(struct row_watcher *watcher)
{
	struct row_writer *writer = writer_of(watcher);
	uint32_t place = writer->log.statement;
	int rv = writer->wait.kind == WAITS_FOR_NOTHING ? SQLITE_OK : ROWS_MUST_WAIT;
	for (const struct row_change *gone; rv == SQLITE_OK && (gone = row_log_next_gone(&writer->log, &place)) != NULL;) {
		rv = require(writer, wait_for_children(gone->key, gone));
		rv = rv == SQLITE_OK && gone->is_index ? require(writer, wait_for_children(gone->parent, gone)) : rv;
	}
	return rv;
}

/* The log of a refused statement is still needed, for its claims. */
static void rolls_back_to(struct row_watcher *watcher, int savepoint)
{
	struct row_writer *writer = writer_of(watcher);
	if (writer->wait.kind == WAITS_FOR_NOTHING) {
		row_log_roll_back_to(&writer->log, savepoint);
	}
}

/* The highest value that a parked transaction has for a root or a counter, or INT64_MIN */
static int64_t highest_parked(struct row_locks *locks, uint64_t name)
{
	int64_t highest = INT64_MIN;
	pthread_mutex_lock(&locks->mutex);
	for (const struct row_writer *other = locks->parked; other != NULL; other = other->next) {
		const struct tree_number *number = find_number(other, name);
		highest = number != NULL && number->value > highest && number->value < INT64_MAX ? number->value : highest;
	}
	pthread_mutex_unlock(&locks->mutex);
	return highest;
}

static int64_t takes_rowid(struct row_watcher *watcher, uint32_t root, int64_t rowid)
{
	const int64_t taken = highest_parked(writer_of(watcher)->locks, root);
	return taken >= rowid ? taken + 1 : rowid;
}

/* A detached one is parked while it counts. */
static void counts(struct row_watcher *watcher, uint64_t counter, int64_t value)
{
	struct row_writer *writer = writer_of(watcher);
	pthread_mutex_lock(&writer->locks->mutex);
	struct tree_number *last = add_number(writer, counter);
	if (last != NULL) {
		last->value = value;
	}
	pthread_mutex_unlock(&writer->locks->mutex);
}

static uint64_t counter_of(const struct row_writer *writer, sqlite3_value *table)
{
	const char *name = (const char *)sqlite3_value_text(table);
	return btree_rows_counter(&writer->watcher, name, sqlite3_value_bytes(table));
}

/* The counter itself also has the IDs that others have committed since. */
static void last_id(sqlite3_context *context, int count, sqlite3_value **arguments)
{
	(void)count;
	const struct row_writer *writer = sqlite3_user_data(context);
	const struct tree_number *last = find_number(writer, counter_of(writer, arguments[0]));
	if (last != NULL) {
		sqlite3_result_int64(context, last->value);
	}
}

static bool is_owned_by_stranger(const struct row_writer *writer, sqlite3_value *table)
{
	const char *name = (const char *)sqlite3_value_text(table);
	const uint32_t root = name != NULL ? btree_rows_root(writer->db, name) : 0;
	pthread_mutex_lock(&writer->locks->mutex);
	const struct row_writer *other = writer->locks->parked;
	while (other != NULL && (!detached_owns(other, root) || row_writers_are_family(other, writer))) {
		other = other->next;
	}
	pthread_mutex_unlock(&writer->locks->mutex);
	return other != NULL;
}

/* The counter itself lacks the IDs of those who are parked. The owner of the table may be taking further ones right now. */
static void parked_id(sqlite3_context *context, int count, sqlite3_value **arguments)
{
	(void)count;
	const struct row_writer *writer = sqlite3_user_data(context);
	const int64_t highest = highest_parked(writer->locks, counter_of(writer, arguments[0]));
	if (is_owned_by_stranger(writer, arguments[0])) {
		sqlite3_result_error_code(context, ROWS_ARE_LOCKED);
	} else if (highest != INT64_MIN) {
		sqlite3_result_int64(context, highest);
	}
}

int row_writer_open(struct row_writer *writer, sqlite3 *db, struct row_locks *locks, struct tracer *tracer)
{
	*writer = (struct row_writer){ .watcher = { .seed = locks->seed,
						    .appended_table = locks->appended_table,
						    .changes = changes,
						    .uses_table = uses_table,
						    .rewrites_row = rewrites_row,
						    .would_wait = would_wait,
						    .writes_otherwise = writes_otherwise,
						    .ends_writes = ends_writes,
						    .rolls_back_to = rolls_back_to,
						    .takes_rowid = takes_rowid,
						    .counts = counts },
				       .locks = locks,
				       .tracer = tracer };
	const int flags = SQLITE_UTF8 | SQLITE_DIRECTONLY;
	int rv = sqlite3_create_function(db, "dqlite_last_id", 1, flags, writer, last_id, NULL, NULL);
	rv = rv == SQLITE_OK ? sqlite3_create_function(db, "dqlite_parked_id", 1, flags, writer, parked_id, NULL, NULL) : rv;
	if (rv == SQLITE_OK) {
		writer->db = db;
		btree_rows_watch(db, &writer->watcher);
	}
	return rv;
}

void row_writer_close(struct row_writer *writer)
{
	row_writer_end(writer);
	table_set_free(&writer->written);
	table_set_free(&writer->guarded);
	table_set_free(&writer->wanted);
	btree_rows_watch(writer->db, NULL);
}

void row_writer_begin(struct row_writer *writer, enum watch_level level)
{
	ASSERT_LOCK_RULE(3, !writer->is_parked && writer->log.statement == 0);
	writer->level = level;
}

void row_writer_end(struct row_writer *writer)
{
	row_writer_unpark(writer);
	btree_pages_close(writer->db);
	row_log_clear(&writer->log);
	free(writer->numbers);
	writer->numbers = NULL;
	writer->number_count = 0;
	writer->appended_root = 0;
	writer->family = 0;
	writer->written.count = writer->wanted.count = 0;
	writer->guarded.count = sqlite3_get_autocommit(writer->db) ? 0 : writer->guarded.count;
	writer->is_too_large = writer->lacks_keys = writer->watcher.has_removed_appended = false;
	writer->is_detached = writer->owns_all = writer->is_redone = writer->has_new_tables = false;
	writer->step = (struct schema_step){ 0 };
	writer->level = writer->watcher.level = WATCH_NOTHING;
}

void row_writer_guard_tables(struct row_writer *writer)
{
	writer->watcher.guards_tables = true;
}

int row_writer_begin_statement(struct row_writer *writer)
{
	ASSERT_LOCK_RULE(1, !writer->is_parked);
	writer->wait = (struct row_wait){ 0 };
	writer->wanted.count = 0;
	writer->has_company = writer->locks->parked != NULL;
	writer->earlier_guards = writer->guarded.count;
	writer->is_rewriting = false;
	writer->counts = btree_rows_counts(writer->db);
	writer->watcher.level = writer->level;
	const bool is_ready = writer->level < WATCH_KEYS || row_log_begin_statement(&writer->log, btree_rows_savepoints(writer->db));
	/* Waiting until it has doubled keeps the work in proportion to the changes. */
	if (is_ready && writer->level == WATCH_CHANGES && !writer->log.has_claims && writer->log.length / 2 > writer->log.shrunk_length + SMALL_LOG) {
		row_log_shrink(&writer->log);
	}
	return is_ready ? SQLITE_OK : writes_otherwise(&writer->watcher);
}

static void count_parked(struct row_writer *writer, size_t size)
{
	struct row_budget *budget = writer->locks->budget;
	CHECK_LOCK_RULE(6, budget->used >= writer->parked_size);
	budget->used += size - writer->parked_size;
	writer->parked_size = size;
}

/* Its tables stand for all keys but those of advisory locks. */
static void forget_changes(struct row_writer *writer)
{
	pthread_mutex_lock(&writer->locks->mutex);
	row_log_keep_advisory_locks(&writer->log);
	pthread_mutex_unlock(&writer->locks->mutex);
	count_parked(writer, row_log_size(&writer->log));
	writer->schema = 0;
}

/* A statement that ends while it is parked has been given up. */
void row_writer_end_statement(struct row_writer *writer)
{
	if (writer->is_parked && writer->is_redone) {
		btree_pages_end_statement(writer->db);
		if (writer->schema != 0 || writer->log.savepoint_count > 0) {
			forget_changes(writer);
		}
	}
	writer->wanted.count = 0;
	if (writer->is_parked && writer->log.has_claims) {
		pthread_mutex_lock(&writer->locks->mutex);
		row_log_roll_back_to(&writer->log, writer->log.savepoint_count);
		pthread_mutex_unlock(&writer->locks->mutex);
		count_parked(writer, row_log_size(&writer->log));
	}
	btree_rows_end_private(writer->db);
	writer->watcher.level = WATCH_NOTHING;
	writer->watcher.guards_tables = writer->passes_users = writer->may_detach = false;
	writer->log.has_claims = false;
}

/* PostgreSQL would have stopped at a parent that has new children. Their writer may still change it, or the rows behind it. */
static bool ends_claims(const void *context, const struct row_change *change)
{
	const struct row_writer *writer = context;
	return writer->wait.kind == WAITS_FOR_ALL || writer->wait.kind == WAITS_FOR_TABLES || (!change->is_kept && may_remove_parent(writer, change));
}

void row_writer_undo_statement(struct row_writer *writer)
{
	ASSERT_LOCK_RULE(7, writer->wait.kind != WAITS_FOR_NOTHING && writer->is_parked == writer->is_detached);
	writer->watcher.level = WATCH_NOTHING;
	writer->watcher.guards_tables = false;
	btree_rows_set_counts(writer->db, &writer->counts);
	if (writer->is_detached) {
		return btree_pages_end_statement(writer->db);
	}
	writer->guarded.count = writer->earlier_guards;
	row_log_keep_claims(&writer->log, ends_claims, writer);
	if (writer->log.statement == 0) {
		btree_rows_drop_pages(writer->db);
	}
}

static bool exclude(unsigned holds, unsigned others)
{
	const unsigned exclusive = HOLD(KEY_WRITTEN) | HOLD(KEY_CLAIMED);
	return ((holds & exclusive) != 0 && (others & (exclusive | HOLD(KEY_SHARED))) != 0) || ((holds & HOLD(KEY_GONE)) != 0 && (others & HOLD(KEY_NEEDED)) != 0);
}

static void check_holds(const struct row_writer *writer)
{
	for (size_t i = 0; i < writer->log.keys.capacity; i++) {
		const struct held_key *held = &writer->log.keys.slots[i];
		for (int hold = 0; hold < KEY_HOLDS; hold++) {
			CHECK_LOCK_RULE(4, held->since[hold] <= writer->log.length);
		}
		for (const struct row_writer *other = writer->locks->parked; held->key != 0 && other != NULL; other = other->next) {
			const unsigned others = key_set_holds(&other->log.keys, held->key);
			CHECK_LOCK_RULE(2, !exclude(held_key_holds(held), others) && !exclude(others, held_key_holds(held)));
		}
	}
}

bool row_writer_park(struct row_writer *writer)
{
	ASSERT_LOCK_RULE(1, !writer->is_parked && writer->watcher.level == WATCH_NOTHING && !writer->watcher.guards_tables);
	const bool has_only_claims = writer->log.has_claims && writer->log.statement == 0;
	if ((writer->level != WATCH_CHANGES && !has_only_claims) || !btree_rows_is_idle(writer->db) ||
	    !row_log_begin_statement(&writer->log, btree_rows_savepoints(writer->db))) {
		return false;
	}
	if (IS_CHECKED_BUILD) {
		check_holds(writer);
	}
	writer->schema = writer->log.length > 0 || writer->guarded.count > 0 ? btree_rows_schema(writer->db) : 0;
	writer->is_blank = writer->wait.kind == WAITS_FOR_USERS && writer->log.length == 0 && writer->guarded.count == 0;
	btree_rows_drop_pages(writer->db);
	struct row_locks *locks = writer->locks;
	count_parked(writer, row_log_size(&writer->log));
	pthread_mutex_lock(&locks->mutex);
	writer->next = locks->parked;
	locks->parked = writer;
	pthread_mutex_unlock(&locks->mutex);
	writer->is_parked = true;
	return true;
}

void row_writer_unpark(struct row_writer *writer)
{
	if (!writer->is_parked) {
		return;
	}
	ASSERT_LOCK_RULE(1, row_log_size(&writer->log) == writer->parked_size);
	struct row_locks *locks = writer->locks;
	pthread_mutex_lock(&locks->mutex);
	struct row_writer **link = &locks->parked;
	while (*link != writer) {
		ASSERT_LOCK_RULE(1, *link != NULL);
		link = &(*link)->next;
	}
	*link = writer->next;
	pthread_mutex_unlock(&locks->mutex);
	count_parked(writer, 0);
	writer->is_parked = writer->is_blank = false;
	/* Compiling a statement may have left a snapshot. */
	btree_rows_drop_pages(writer->db);
}

struct key_set *row_writer_keys(struct row_writer *writer)
{
	return writer->level >= WATCH_KEYS && !writer->lacks_keys && !writer->is_detached ? &writer->log.keys : NULL;
}

int row_writer_redo(struct row_writer *writer)
{
	const enum watch_level level = writer->watcher.level;
	writer->watcher.level = WATCH_NOTHING;
	const bool fits = writer->schema == 0 || btree_rows_schema(writer->db) == writer->schema;
	const int rv = btree_rows_end_redo(writer->db, fits ? row_log_redo(&writer->log, writer->db) : SQLITE_SCHEMA);
	writer->watcher.level = level;
	return rv;
}

static int redo(struct row_writer *writer)
{
	ASSERT_LOCK_RULE(1, sqlite3_txn_state(writer->db, "main") != SQLITE_TXN_WRITE && !writer->is_detached);
	const int rv = btree_rows_begin_redo(writer->db);
	return rv == SQLITE_OK ? row_writer_redo(writer) : btree_rows_end_redo(writer->db, rv);
}

int row_writer_put_back(struct row_writer *writer)
{
	ASSERT_LOCK_RULE(1, !writer->is_parked);
	ASSERT_LOCK_RULE(11, writer->watcher.private.query == NULL);
	return redo(writer);
}

int row_writer_put_back_for(struct row_writer *writer, sqlite3_stmt *query)
{
	ASSERT_LOCK_RULE(11, writer->is_parked && sqlite3_stmt_readonly(query) && !sqlite3_get_autocommit(writer->db));
	btree_rows_begin_private(query, share_of_budget(writer));
	return redo(writer);
}
