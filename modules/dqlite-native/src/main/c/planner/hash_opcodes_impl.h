#ifndef DQLITE4J_HASH_OPCODES_IMPL_H
#define DQLITE4J_HASH_OPCODES_IMPL_H

/* What the opcodes of hashed_groups.h do */

#include "hash_table_impl.h"

/*
 * If hardly any group has a second row after so many, the table would only add its cost to that of the sort, and takes no more rows.
 * Rows in random order pass this trial if they have up to a quarter of a million groups.
 */
enum { HASH_TRIAL_GROUPS = 16 * 1024, HASH_LEAST_REPEATS = HASH_TRIAL_GROUPS / 32 };

/* The registers of a GROUP BY. It is the array of integers in P4 of HashGroup. */
struct group_layout {
	u32 length; /* of the rest */
	u32 row;
	u32 columns;
	u32 used; /* whether the group has had a row */
	/* The accumulators: the bare columns that follow min() or max(), and the aggregates */
	u32 first_bare;
	u32 bare;
	u32 first_function;
	u32 functions;
	u32 distinct_functions;
};

/* Of a cursor. A b-tree uses only the first three fields. */
struct cursor_hash {
	struct hash_table table;
	const KeyInfo *collations; /* for hashKeyPrepare */
	bool is_copy;              /* of the whole b-tree of an IN */
	struct group_layout layout;
	u64 *group; /* the key of the one whose accumulators are in the registers, or NULL */
	enum hash_outcome step; /* whether that was found or added, while the scan is in the step */
	const int64_t *meter; /* valid during the scan, which never leaves its thread */
	i64 meter_before_step;
	i64 allocated_by_steps;
	u32 waiting_groups; /* that were not resumed yet */
	u64 repeats;
	bool takes_rows;
};

enum { HASH_SCOPE_OF_GROUPS = 0 };

static int hashAccumulatorCount(const struct cursor_hash *hash)
{
	return (int)(hash->layout.bare + hash->layout.functions);
}

static Mem *hashAccumulators(const struct cursor_hash *hash, u64 *group)
{
	return (Mem *)group - hashAccumulatorCount(hash);
}

static inline Mem *hashRegisterOf(const struct group_layout *layout, Mem *registers, u32 accumulator)
{
	return &registers[accumulator < layout->bare ? layout->first_bare + accumulator : layout->first_function + accumulator - layout->bare];
}

/* Each accumulator always has one owner, so whatever ends the statement finalizes it once. */
static inline void hashSwapAccumulators(struct cursor_hash *hash, Mem *registers)
{
	Mem *kept = hashAccumulators(hash, hash->group);
	for (int i = 0; i < hashAccumulatorCount(hash); i++) {
		Mem *in_use = hashRegisterOf(&hash->layout, registers, i);
		const Mem other = *in_use;
		*in_use = kept[i];
		kept[i] = other;
	}
}

static SQLITE_NOINLINE struct cursor_hash *hashOpen(VdbeCursor *cursor, const struct group_layout *layout)
{
	struct cursor_hash *hash = sqlite3Malloc(sizeof *hash);
	if (hash == NULL) {
		return NULL;
	}
	memset(&hash->collations, 0, sizeof *hash - offsetof(struct cursor_hash, collations));
	hashTableInit(&hash->table);
	for (int i = 0; i < cursor->pKeyInfo->nKeyField; i++) {
		if (!sqlite3IsBinary(cursor->pKeyInfo->aColl[i])) {
			hash->collations = cursor->pKeyInfo;
		}
	}
	if (layout != NULL) {
		hash->layout = *layout;
		hash->meter = hashMemory->meter();
		hash->takes_rows = true;
	}
	return cursor->pHash = hash;
}

static void hashClose(VdbeCursor *cursor)
{
	struct cursor_hash *hash = cursor->pHash;
	for (u32 slot = 0; hash->waiting_groups > 0 && hashAccumulatorCount(hash) > 0 && slot <= hash->table.mask; slot++) {
		u64 *key = hash->table.slots[slot].key;
		for (int i = 0; key != NULL && *key == HASH_SCOPE_OF_GROUPS && i < hashAccumulatorCount(hash); i++) {
			sqlite3VdbeMemRelease(&hashAccumulators(hash, key)[i]);
		}
	}
	hashTableEmpty(&hash->table);
	sqlite3_free(hash);
	cursor->pHash = NULL;
}

static void hashForget(VdbeCursor *btree)
{
	assert(btree->eCurType == CURTYPE_BTREE);
	hashTableEmpty(&btree->pHash->table);
	btree->pHash->is_copy = false;
}

static enum hash_outcome hashUnprepared(int rc)
{
	return rc == SQLITE_MISMATCH ? HASH_PASSED : HASH_NO_MEMORY;
}

static SQLITE_NOINLINE enum hash_outcome hashSeen(VdbeCursor *btree, Mem *values, int count)
{
	assert(btree->eCurType == CURTYPE_BTREE && btree->isEphemeral && count == btree->pKeyInfo->nKeyField);
	struct cursor_hash *hash = btree->pHash != NULL ? btree->pHash : hashOpen(btree, NULL);
	struct hash_key key = { .values = values, .count = count };
	const int rc = hash != NULL ? hashKeyPrepare(&hash->table, &key, hash->collations) : SQLITE_NOMEM_BKPT;
	if (rc != SQLITE_OK) {
		return hashUnprepared(rc);
	}
	if (hashTableFind(&hash->table, &key) != NULL) {
		return HASH_FOUND;
	}
	if (!hashTableAdmits(&hash->table, &key)) {
		return HASH_PASSED;
	}
	return hashTableInsert(&hash->table, &key, 0) != NULL ? HASH_ADDED : HASH_NO_MEMORY;
}

/* Leaves of a value what a record keeps, so that the step can't tell which loop it is in. */
static SQLITE_NOINLINE void hashMakePlain(Mem *value)
{
	const bool needs_eight_bytes = (value->flags & MEM_IntReal) && (value->u.i > 0x7fffffffffff || value->u.i < -0x800000000000);
	if (value->flags & MEM_Null) {
		sqlite3VdbeMemSetNull(value);
	} else if (needs_eight_bytes) {
		sqlite3VdbeMemSetDouble(value, (double)value->u.i);
	} else if (value->flags & (MEM_Int | MEM_IntReal)) {
		sqlite3VdbeMemSetInt64(value, value->u.i);
	} else if (value->flags & MEM_Real) {
		sqlite3VdbeMemSetDouble(value, value->u.r);
	} else {
		value->flags &= ~(MEM_Subtype | MEM_FromBind | ((value->flags & MEM_Str) ? MEM_Blob : 0));
	}
}

static inline void hashMakeRowPlain(Mem *row, u32 columns)
{
	for (u32 i = 0; i < columns; i++) {
		const unsigned flags = row[i].flags & (MEM_AffMask | MEM_Cleared | MEM_Subtype | MEM_FromBind);
		if ((flags & (flags - 1)) != 0 || flags == MEM_IntReal) {
			hashMakePlain(&row[i]);
		}
	}
}

static SQLITE_NOINLINE enum hash_outcome hashAddGroup(struct cursor_hash *hash, const struct hash_key *key, sqlite3 *db)
{
	hash->takes_rows = hash->waiting_groups != HASH_TRIAL_GROUPS || hash->repeats >= HASH_LEAST_REPEATS;
	if (!hash->takes_rows || !hashTableAdmits(&hash->table, key)) {
		return HASH_PASSED;
	}
	hash->group = hashTableInsert(&hash->table, key, hashAccumulatorCount(hash));
	if (hash->group == NULL) {
		return HASH_NO_MEMORY;
	}
	Mem *accumulators = hashAccumulators(hash, hash->group);
	for (int i = 0; i < hashAccumulatorCount(hash); i++) {
		accumulators[i] = (Mem){ .flags = MEM_Null, .db = db };
	}
	hash->waiting_groups++;
	return HASH_ADDED;
}

static SQLITE_NOINLINE enum hash_outcome hashGroup(VdbeCursor *sorter, Mem *registers, const u32 *layout)
{
	assert(sorter->eCurType == CURTYPE_SORTER);
	struct cursor_hash *hash = sorter->pHash != NULL ? sorter->pHash : hashOpen(sorter, (const struct group_layout *)layout);
	if (hash == NULL) {
		return HASH_NO_MEMORY;
	}
	assert(hash->group == NULL && hash->step == HASH_PASSED && hash->meter == hashMemory->meter());
	/* The step can't be told that there is no slot for a value, and a new group may take one before it. */
	const u32 entries = hash->layout.distinct_functions > 0 ? hash->layout.distinct_functions + 1 : 0;
	hash->takes_rows = hash->takes_rows && hashTableHasRoom(&hash->table, entries, 0);
	if (!hash->takes_rows) {
		return HASH_PASSED;
	}
	Mem *row = &registers[hash->layout.row];
	hashMakeRowPlain(row, hash->layout.columns);
	struct hash_key key = { .scope = HASH_SCOPE_OF_GROUPS, .values = row, .count = sorter->pKeyInfo->nKeyField };
	const int rc = hashKeyPrepare(&hash->table, &key, hash->collations);
	if (rc != SQLITE_OK) {
		return hashUnprepared(rc);
	}
	hash->group = hashTableFind(&hash->table, &key);
	const enum hash_outcome outcome = hash->group != NULL ? HASH_FOUND : hashAddGroup(hash, &key, row->db);
	if (hash->group != NULL) {
		hash->step = outcome;
		hash->repeats += outcome == HASH_FOUND;
		hashSwapAccumulators(hash, registers);
		/* Other bare columns wait for the group's first row to leave the sorter. */
		sqlite3VdbeMemSetInt64(&registers[hash->layout.used], outcome == HASH_FOUND || hash->layout.bare == 0);
		hash->meter_before_step = *hash->meter;
	}
	return outcome;
}

/* During the scan, the value can go nowhere else. If it is too much, the table takes no further row. */
static SQLITE_NOINLINE enum hash_outcome hashSeenInGroup(VdbeCursor *sorter, Mem *value, int function)
{
	struct cursor_hash *hash = sorter->pHash;
	if (hash == NULL || hash->group == NULL) {
		return HASH_PASSED;
	}
	/* An address within the group's accumulator for that function */
	struct hash_key key = { .scope = (u64)(uptr)((Mem *)hash->group - 1 - function), .values = value, .count = 1 };
	if (hashKeyPrepare(&hash->table, &key, NULL) != SQLITE_OK) {
		return HASH_NO_MEMORY;
	}
	if (hashTableFind(&hash->table, &key) != NULL) {
		return HASH_FOUND;
	}
	if (hash->step == HASH_PASSED) {
		return HASH_PASSED;
	}
	/* The table counts its own memory. */
	hash->meter_before_step -= *hash->meter;
	const bool is_added = hashTableInsert(&hash->table, &key, 0) != NULL;
	hash->meter_before_step += *hash->meter;
	return is_added ? HASH_ADDED : HASH_NO_MEMORY;
}

static SQLITE_NOINLINE enum hash_outcome hashStepped(VdbeCursor *sorter, Mem *registers)
{
	struct cursor_hash *hash = sorter->pHash;
	const enum hash_outcome outcome = hash != NULL ? hash->step : HASH_PASSED;
	if (outcome != HASH_PASSED) {
		/* A step can also free what no step of this table has allocated, such as a value from the last run of a subquery. */
		const i64 growth = MAX(*hash->meter - hash->meter_before_step, -hash->allocated_by_steps);
		hash->allocated_by_steps += growth;
		hash->table.size += growth;
		hashSwapAccumulators(hash, registers);
		sqlite3VdbeMemSetInt64(&registers[hash->layout.used], 0);
		hash->group = NULL;
		hash->step = HASH_PASSED;
	}
	return outcome;
}

static SQLITE_NOINLINE enum hash_outcome hashResume(VdbeCursor *sorter, Mem *registers, int first_value)
{
	struct cursor_hash *hash = sorter->pHash;
	if (hash == NULL) {
		return HASH_PASSED;
	}
	if (hash->waiting_groups == 0) {
		hashClose(sorter);
		return HASH_PASSED;
	}
	struct hash_key key = { .scope = HASH_SCOPE_OF_GROUPS, .values = &registers[first_value], .count = sorter->pKeyInfo->nKeyField };
	const int rc = hashKeyPrepare(&hash->table, &key, hash->collations);
	hash->group = rc == SQLITE_OK ? hashTableFind(&hash->table, &key) : NULL;
	if (hash->group == NULL) {
		return rc == SQLITE_OK ? HASH_PASSED : hashUnprepared(rc);
	}
	for (int i = 0; i < hashAccumulatorCount(hash); i++) {
		sqlite3VdbeMemMove(hashRegisterOf(&hash->layout, registers, i), &hashAccumulators(hash, hash->group)[i]);
	}
	/* The rest of the statement may need the memory. */
	if (--hash->waiting_groups == 0 && hash->layout.distinct_functions == 0) {
		hashClose(sorter);
	}
	return HASH_FOUND;
}

#endif
