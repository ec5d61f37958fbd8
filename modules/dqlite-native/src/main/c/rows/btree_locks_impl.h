#ifndef DQLITE4J_BTREE_LOCKS_IMPL_H
#define DQLITE4J_BTREE_LOCKS_IMPL_H

/*
 * A part of btree_rows_impl.h: the SQL functions of explicit locks. They return whether the transaction now has the lock.
 *
 *   dqlite_lock_row(strength, policy, table, rowid)
 *   dqlite_lock_key(strength, policy, key[, key])
 *
 * The first two arguments are the words of a clause such as FOR NO KEY UPDATE SKIP LOCKED.
 */

static bool rowsHasWords(sqlite3_value *value, const char *words)
{
	return sqlite3_stricmp((const char *)sqlite3_value_text(value), words) == 0;
}

static enum row_action rowsStrength(sqlite3_value *words)
{
	if (rowsHasWords(words, "KEY SHARE")) {
		return KEY_NEED;
	}
	return rowsHasWords(words, "SHARE") ? KEY_SHARE : rowsHasWords(words, "NO KEY UPDATE") ? KEY_CLAIM : KEY_CLAIM_WHOLE;
}

/* Without a watcher, the transaction has the whole lock. */
static struct row_watcher *rowsWatcherOfCall(sqlite3_context *context)
{
	sqlite3 *db = sqlite3_context_db_handle(context);
	sqlite3_result_int(context, true);
	return db->pRowWatcher != NULL && (db->pRowWatcher->level >= WATCH_KEYS || pagesAreOwn(db)) ? db->pRowWatcher : NULL;
}

static void rowsLock(sqlite3_context *context, struct row_watcher *watcher, sqlite3_value **arguments, Pgno root, uint64_t key)
{
	const struct row_change change = {
		.action = rowsStrength(arguments[0]), .key = key, .root = root, .is_explicit = true, .is_nested = context->pVdbe->pFrame != NULL
	};
	const bool skips = rowsHasWords(arguments[1], "SKIP LOCKED");
	if ((skips || rowsHasWords(arguments[1], "NOWAIT")) && watcher->would_wait(watcher, &change)) {
		sqlite3_result_int(context, false);
		if (!skips) {
			char message[256];
			sqlite3_snprintf(sizeof message, message, "another transaction has locked a row of %s", sqlite3_value_text(arguments[2]));
			sqlite3_result_error(context, message, -1);
			sqlite3_result_error_code(context, ROWS_ARE_LOCKED);
		}
		return;
	}
	const int rc = watcher->changes(watcher, &change, NULL, 0);
	if (rc != SQLITE_OK) {
		sqlite3_result_error_code(context, rc);
	}
}

/* An outer join has no rowid where it has no row. Nobody else sees a temporary table. */
static void rowsLockRow(sqlite3_context *context, int count, sqlite3_value **arguments)
{
	(void)count;
	struct row_watcher *watcher = rowsWatcherOfCall(context);
	sqlite3 *db = sqlite3_context_db_handle(context);
	const char *name = (const char *)sqlite3_value_text(arguments[2]);
	const Table *table = name != NULL ? sqlite3FindTable(db, name, "main") : NULL;
	const bool is_temporary = table == NULL && name != NULL && sqlite3FindTable(db, name, "temp") != NULL;
	if (watcher == NULL || is_temporary || sqlite3_value_type(arguments[3]) == SQLITE_NULL) {
		return;
	}
	if (table != NULL && IsOrdinaryTable(table) && HasRowid(table)) {
		rowsLock(context, watcher, arguments, table->tnum, rowsKeyOfRowid(watcher, table->tnum, sqlite3_value_int64(arguments[3])));
		return;
	}
	const int rc = watcher->writes_otherwise(watcher);
	if (rc != SQLITE_OK) {
		sqlite3_result_error_code(context, rc);
	}
}

/* No b-tree has the root 0. One key of 64 bits is never the same as two of 32. */
static void rowsLockKey(sqlite3_context *context, int count, sqlite3_value **arguments)
{
	struct row_watcher *watcher = rowsWatcherOfCall(context);
	u64 key = watcher != NULL ? rowsMix(rowsMix(watcher->seed, 0), (u64)count) : 0;
	for (int i = 2; i < count; i++) {
		if (sqlite3_value_type(arguments[i]) == SQLITE_NULL) {
			sqlite3_result_null(context);
			return;
		}
		key = rowsMix(key, (u64)sqlite3_value_int64(arguments[i]));
	}
	if (watcher != NULL) {
		rowsLock(context, watcher, arguments, 0, key | 1);
	}
}

/* dqlite_hash_key(text) has 32 bits, and dqlite_hash_key(text, seed) has 64. Only keys of locks have these values. */
static void rowsHashKey(sqlite3_context *context, int count, sqlite3_value **arguments)
{
	const char *text = (const char *)sqlite3_value_text(arguments[0]);
	if (text != NULL) {
		const u64 hash = rowsMixBytes(count > 1 ? (u64)sqlite3_value_int64(arguments[1]) : 0, text, sqlite3_value_bytes(arguments[0]), false);
		sqlite3_result_int64(context, count > 1 ? (i64)hash : (int32_t)hash);
	}
}

int btree_rows_add_functions(sqlite3 *db)
{
	const int flags = SQLITE_UTF8;
	int rc = sqlite3_create_function(db, "dqlite_lock_row", 4, flags, NULL, rowsLockRow, NULL, NULL);
	for (int keys = 1; keys <= 2; keys++) {
		rc = rc == SQLITE_OK ? sqlite3_create_function(db, "dqlite_lock_key", 2 + keys, flags, NULL, rowsLockKey, NULL, NULL) : rc;
		rc = rc == SQLITE_OK ? sqlite3_create_function(db, "dqlite_hash_key", keys, flags, NULL, rowsHashKey, NULL, NULL) : rc;
	}
	return rc;
}

#endif
