#ifndef DQLITE4J_BTREE_MARKS_IMPL_H
#define DQLITE4J_BTREE_MARKS_IMPL_H

/* A part of btree_traces_impl.h: the marks that a transaction leaves. Changes that are rolled back keep theirs. */

enum {
	MOST_MARKS = 4096,
	MOST_RECORD_BYTES = 128 * 1024,
	LARGEST_RECORD = 1024,
	FIRST_MARKS = 16,
	MARKS_WITH_SPREAD = 64,
	ANY_SPREAD = INT32_MAX,
	RECORD_SLACK = 32, /* SQLite may read a few bytes beyond a record. */
};

enum mark_kind {
	MARK_PUT,
	MARK_REMOVED,
	MARK_REWRITTEN, /* It was there before, and still is. An entry of an index is then the same, and a row may have other values. */
};

struct trace_mark {
	i64 place; /* the rowid, or the offset of the entry's record */
	Pgno root;
	u32 hash;
	u32 spread; /* the largest difference between an integer of the rewritten row and its old value, or ANY_SPREAD */
	u16 size;   /* of that record */
	u16 next;   /* in its bucket */
	u8 kind;
};

bool trace_is_empty(const struct trace *trace)
{
	return trace->roots == 0 && !trace->covers_all;
}

void trace_clear(struct trace *trace)
{
	if (!trace_is_empty(trace) || trace->has_undone) {
		free(trace->marks);
		free(trace->records);
		*trace = (struct trace){ 0 };
	}
}

static u64 traceBit(Pgno root)
{
	return (u64)1 << root % 64;
}

static bool traceHasWholeTree(const struct trace *trace, Pgno root)
{
	for (u32 i = 0; i < trace->whole_tree_count; i++) {
		if (trace->whole_trees[i] == root) {
			return true;
		}
	}
	return false;
}

static u32 traceHashRowid(Pgno root, i64 rowid)
{
	return (u32)rowsMix(root, (u64)rowid);
}

/* Any search in an index has a value for its first column. All texts are alike under a collation that we don't know. */
static u32 traceHashValue(const BtCursor *cursor, const Mem *first)
{
	const CollSeq *collation = cursor->pKeyInfo->aColl[0];
	const bool is_number = (first->flags & (MEM_Int | MEM_IntReal | MEM_Real)) != 0;
	const bool is_known_text = cursor->pKeyInfo->enc == SQLITE_UTF8 && rowsIsKnownCollation(collation);
	const bool has_hash = (first->flags & MEM_Null) == 0 && (is_number || (first->flags & MEM_Str) == 0 || is_known_text);
	return (u32)(has_hash ? rowsMixValue(cursor->pgnoRoot, first, collation) : cursor->pgnoRoot);
}

static void traceMarkTree(struct trace *trace, Pgno root)
{
	trace->roots |= traceBit(root);
	if (traceHasWholeTree(trace, root)) {
		return;
	}
	if (trace->whole_tree_count < MOST_WHOLE_TREES) {
		trace->whole_trees[trace->whole_tree_count++] = root;
	} else {
		trace->covers_all = true;
	}
}

static bool traceMakeRoom(struct trace *trace, u32 size)
{
	if (trace->count == MOST_MARKS || size > LARGEST_RECORD || trace->records_size + size > MOST_RECORD_BYTES) {
		return false;
	}
	if (trace->count == 0 || (trace->count >= FIRST_MARKS && IsPowerOfTwo(trace->count))) {
		struct trace_mark *marks = realloc(trace->marks, MAX(FIRST_MARKS, 2 * trace->count) * sizeof *marks);
		if (marks == NULL) {
			return false;
		}
		trace->marks = marks;
	}
	if (size > 0 && trace->records_size + size + RECORD_SLACK > trace->records_capacity) {
		const u32 capacity = 2 * (trace->records_size + size + RECORD_SLACK);
		char *records = realloc(trace->records, capacity);
		if (records == NULL) {
			return false;
		}
		trace->records = records;
		trace->records_capacity = capacity;
	}
	return true;
}

/* An UPDATE removes the entries of the columns that it sets, and often puts the same ones back. */
static bool traceMarkPutBack(struct trace *trace, const struct trace_mark *put, const void *record)
{
	const u16 last = trace->buckets[put->hash % TRACE_BUCKETS];
	struct trace_mark *removed = last != 0 ? &trace->marks[last - 1] : NULL;
	for (int tries = 8; removed != NULL && tries > 0; tries--, removed = removed->next != 0 ? &trace->marks[removed->next - 1] : NULL) {
		if (removed->kind == MARK_REMOVED && removed->root == put->root && removed->size == put->size &&
		    (record != NULL ? memcmp(trace->records + removed->place, record, put->size) == 0 : removed->place == put->place)) {
			removed->kind = MARK_REWRITTEN;
			return true;
		}
	}
	return false;
}

/* A row has a rowid, and an entry a record. Returns the new mark, if there is one. */
static struct trace_mark *traceMark(struct trace *trace, const BtCursor *cursor, enum mark_kind kind, i64 rowid, const void *record, u32 size)
{
	const Pgno root = cursor->pgnoRoot;
	trace->covers_all |= root == SCHEMA_ROOT;
	trace->schema = cursor->pBtree->db->aDb[0].pSchema->schema_cookie;
	trace->roots |= traceBit(root);
	if (!traceMakeRoom(trace, size)) {
		traceMarkTree(trace, root);
		return NULL;
	}
	struct trace_mark mark = { .place = record != NULL ? trace->records_size : rowid, .root = root, .spread = ANY_SPREAD, .size = (u16)size, .kind = (u8)kind };
	if (record != NULL) {
		const Mem first = rowsColumn(record, size, 0);
		mark.hash = traceHashValue(cursor, &first);
	} else {
		mark.hash = traceHashRowid(root, rowid);
	}
	if (kind == MARK_PUT && traceMarkPutBack(trace, &mark, record)) {
		return NULL;
	}
	if (record != NULL) {
		memcpy(trace->records + trace->records_size, record, size);
		trace->records_size += size;
	}
	mark.next = trace->buckets[mark.hash % TRACE_BUCKETS];
	trace->marks[trace->count++] = mark;
	trace->buckets[mark.hash % TRACE_BUCKETS] = (u16)trace->count;
	return &trace->marks[trace->count - 1];
}

/* For btree_unseen_impl.h. The cursor is at the old row. */
static u32 traceSpread(BtCursor *cursor, const BtreePayload *row)
{
	getCellInfo(cursor);
	u32 old_size;
	const void *old = sqlite3BtreePayloadFetch(cursor, &old_size);
	struct record_reader before = rowsReadRecord(old, old_size);
	struct record_reader after = rowsReadRecord(row->pData, (u32)row->nData);
	u64 spread = 0;
	while (after.type_at < after.header) {
		const Mem from = rowsNextColumn(&before);
		const Mem to = rowsNextColumn(&after);
		if ((to.flags & MEM_Int) != 0) {
			const u64 distance = (from.flags & MEM_Int) != 0 ? (u64)MAX(from.u.i, to.u.i) - (u64)MIN(from.u.i, to.u.i) : ANY_SPREAD;
			spread = MAX(spread, distance);
		}
	}
	return (u32)MIN(spread, ANY_SPREAD);
}

/* Returns NULL unless this is the main database of a connection with a tracer. */
static struct tracer *tracerOf(const Btree *btree)
{
	return btree == btree->db->aDb[0].pBt ? btree->db->pTracer : NULL;
}

SQLITE_PRIVATE int sqlite3BtreeInsert(BtCursor *cursor, const BtreePayload *row, int flags, int seek_result)
{
	struct tracer *tracer = tracerOf(cursor->pBtree);
	if (tracer == NULL) {
		return btreeInsertUnmarked(cursor, row, flags, seek_result);
	}
	if ((flags & BTREE_PREFORMAT) != 0) {
		traceMarkTree(&tracer->own, cursor->pgnoRoot);
	} else if (cursor->pKeyInfo != NULL) {
		traceMark(&tracer->own, cursor, MARK_PUT, 0, row->pKey, (u32)row->nKey);
	} else {
		const bool is_there = cursor->eState == CURSOR_VALID && (cursor->curFlags & BTCF_ValidNKey) != 0 && cursor->info.nKey == row->nKey;
		struct trace_mark *mark = traceMark(&tracer->own, cursor, is_there ? MARK_REWRITTEN : MARK_PUT, row->nKey, NULL, 0);
		if (mark != NULL && is_there && tracer->own.count <= MARKS_WITH_SPREAD) {
			mark->spread = traceSpread(cursor, row);
		}
	}
	tracer->is_marked = true;
	const int rc = btreeInsertUnmarked(cursor, row, flags, seek_result);
	tracer->is_marked = false;
	return rc;
}

static int traceMarkRemoval(struct trace *trace, BtCursor *cursor)
{
	int rc = restoreCursorPosition(cursor);
	if (rc != SQLITE_OK || cursor->eState != CURSOR_VALID) {
		return rc;
	}
	if (cursor->pKeyInfo == NULL) {
		traceMark(trace, cursor, MARK_REMOVED, sqlite3BtreeIntegerKey(cursor), NULL, 0);
	} else if (trace->count == MOST_MARKS || sqlite3BtreePayloadSize(cursor) > LARGEST_RECORD) {
		traceMarkTree(trace, cursor->pgnoRoot);
	} else {
		Mem entry;
		rc = rowsReadEntry(cursor->pBtree->db, cursor, &entry);
		if (rc == SQLITE_OK) {
			traceMark(trace, cursor, MARK_REMOVED, 0, entry.z, (u32)entry.n);
		}
		sqlite3VdbeMemRelease(&entry);
	}
	return rc;
}

SQLITE_PRIVATE int sqlite3BtreeDelete(BtCursor *cursor, u8 flags)
{
	struct tracer *tracer = tracerOf(cursor->pBtree);
	if (tracer == NULL) {
		return btreeDeleteUnmarked(cursor, flags);
	}
	const bool was_lost = cursor->eState >= CURSOR_REQUIRESEEK;
	int rc = traceMarkRemoval(&tracer->own, cursor);
	if (rc != SQLITE_OK || (was_lost && cursor->eState != CURSOR_VALID)) {
		return rc;
	}
	tracer->is_marked = true;
	rc = btreeDeleteUnmarked(cursor, flags);
	tracer->is_marked = false;
	return rc;
}

/* Each change of a page passes here. */
static void traceWritePage(sqlite3 *db)
{
	db->pTracer->own.covers_all |= !db->pTracer->is_marked;
}

static void traceUndo(Btree *btree)
{
	struct tracer *tracer = tracerOf(btree);
	if (tracer != NULL) {
		tracer->own.has_undone = true;
	}
}

#endif
