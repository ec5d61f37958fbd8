#ifndef DQLITE4J_HASHED_LISTS_IMPL_H
#define DQLITE4J_HASHED_LISTS_IMPL_H

/*
 * IN fills a b-tree with its list or subquery, and searches that for each row. Once there have been enough searches to pay for it,
 * the b-tree is copied to a hash table. It stays complete, for loops, for comparisons with NULL, and in case the table finds no room.
 */

#include "hash_programs_impl.h"

enum { HASH_FEWEST_SEARCHES = 32, HASH_COPIES_FOR_A_SEARCH = 2 };

/* Found or NotFound follows. */
static void hashCodeSearch(Parse *parse, int kind_of_btree)
{
	if (kind_of_btree == IN_INDEX_EPH && hashIsAllowed(parse)) {
		sqlite3VdbeAddOp0(parse->pVdbe, OP_HashSearch);
	}
}

static int hashCopyEntry(struct cursor_hash *hash, BtCursor *btree, Mem *record, UnpackedRecord *values)
{
	int rc = sqlite3VdbeMemFromBtreeZeroOffset(btree, sqlite3BtreePayloadSize(btree), record);
	if (rc != SQLITE_OK) {
		return rc;
	}
	sqlite3VdbeRecordUnpack(record->n, record->z, values);
	struct hash_key key = { .values = values->aMem, .count = values->pKeyInfo->nKeyField };
	assert(values->nField == key.count);
	rc = hashKeyPrepare(&hash->table, &key, hash->collations);
	if (rc == SQLITE_OK && hashTableFind(&hash->table, &key) == NULL && hashTableAdmits(&hash->table, &key)) {
		rc = hashTableInsert(&hash->table, &key, 0) != NULL ? SQLITE_OK : SQLITE_NOMEM_BKPT;
	}
	sqlite3VdbeMemRelease(record);
	return rc == SQLITE_MISMATCH ? SQLITE_OK : rc;
}

static SQLITE_NOINLINE int hashCopyIfItPays(VdbeCursor *cursor)
{
	sqlite3 *db = cursor->pKeyInfo->db;
	BtCursor *btree = cursor->uc.pCursor;
	int is_empty;
	int rc = sqlite3BtreeFirst(btree, &is_empty);
	cursor->cacheStatus = CACHE_STALE;
	if (rc != SQLITE_OK || is_empty || sqlite3BtreeRowCountEst(btree) > cursor->seqCount * HASH_COPIES_FOR_A_SEARCH) {
		return rc;
	}
	struct cursor_hash *hash = cursor->pHash != NULL ? cursor->pHash : hashOpen(cursor, NULL);
	UnpackedRecord *values = hash != NULL ? sqlite3VdbeAllocUnpackedRecord(cursor->pKeyInfo) : NULL;
	if (values == NULL) {
		return SQLITE_NOMEM_BKPT;
	}
	Mem record;
	sqlite3VdbeMemInit(&record, db, MEM_Null);
	while (rc == SQLITE_OK && !hash->table.is_full) {
		rc = AtomicLoad(&db->u1.isInterrupted) ? SQLITE_INTERRUPT : hashCopyEntry(hash, btree, &record, values);
		rc = rc == SQLITE_OK ? sqlite3BtreeNext(btree, 0) : rc;
	}
	sqlite3DbFreeNN(db, values);
	hash->is_copy = rc == SQLITE_DONE && !hash->table.is_full;
	if (!hash->is_copy) {
		hashTableEmpty(&hash->table);
		hash->table.is_full = true;
	}
	return rc == SQLITE_DONE ? SQLITE_OK : rc;
}

/* The cursor's counter of OP_Sequence, which IN does not use, counts the searches since the b-tree was filled. */
static SQLITE_NOINLINE int hashSearch(VdbeCursor *btree, Mem *values, int count, int *is_found)
{
	assert(btree->eCurType == CURTYPE_BTREE && btree->isEphemeral && count == btree->pKeyInfo->nKeyField);
	struct cursor_hash *hash = btree->pHash;
	*is_found = -1;
	if (hash == NULL || !hash->is_copy) {
		const i64 searches = ++btree->seqCount;
		const bool tries = searches >= HASH_FEWEST_SEARCHES && IsPowerOfTwo(searches) && (hash == NULL || !hash->table.is_full);
		return tries ? hashCopyIfItPays(btree) : SQLITE_OK;
	}
	struct hash_key key = { .values = values, .count = count };
	const int rc = hashKeyPrepare(&hash->table, &key, hash->collations);
	if (rc == SQLITE_OK) {
		*is_found = hashTableFind(&hash->table, &key) != NULL;
	}
	return rc == SQLITE_MISMATCH ? SQLITE_OK : rc;
}

#endif
