#ifndef DQLITE4J_BTREE_TRACES_IMPL_H
#define DQLITE4J_BTREE_TRACES_IMPL_H

/* Implements btree_traces.h, and the hooks of the edit traced-reads. SQLite calls those for reads only while commits are pending. */

#include "btree_traces.h"

#include "btree_keys_impl.h"
#include "btree_marks_impl.h"
#include "btree_unseen_impl.h"

/* The marks that a statement may look at. That takes about as long as a commit. */
enum { MOST_EFFORT = 500 * 1000 };

/* Visits the pending marks of a cursor's b-tree, apart from those of the commits on which the statement depends already. */
struct mark_walk {
	struct tracer *tracer;
	Pgno root;
	bool by_hash;
	u32 hash;
	const struct trace *trace;
	const struct trace *rest;
	u32 at; /* 1 + the next mark, or 0 */
};

static bool traceBeginWalk(struct mark_walk *walk, sqlite3 *db, const VdbeCursor *of)
{
	if (of->eCurType != CURTYPE_BTREE || of->uc.pCursor->pBtree != db->aDb[0].pBt) {
		return false;
	}
	const BtCursor *cursor = of->uc.pCursor;
	const Table *counters = db->aDb[0].pSchema->pSeqTab;
	*walk = (struct mark_walk){ .tracer = db->pTracer, .root = cursor->pgnoRoot, .rest = db->pPendingTraces };
	/* AUTOINCREMENT opens its counters with this hint. */
	return counters == NULL || counters->tnum != cursor->pgnoRoot || (cursor->hints & BTREE_BULKLOAD) == 0;
}

static void traceRaise(uint64_t *commit, uint64_t number)
{
	*commit = MAX(*commit, number);
}

static bool traceEnterNext(struct mark_walk *walk)
{
	const struct trace *trace = walk->trace = walk->rest;
	if (trace == NULL) {
		return false;
	}
	walk->rest = trace->next;
	walk->at = 0;
	if (trace->number <= walk->tracer->depends_on || (trace->roots & traceBit(walk->root)) == 0) {
		return true;
	}
	if (walk->tracer->effort > MOST_EFFORT || traceHasWholeTree(trace, walk->root)) {
		walk->tracer->depends_on = trace->number;
	} else {
		walk->at = walk->by_hash ? trace->buckets[walk->hash % TRACE_BUCKETS] : trace->count;
	}
	return true;
}

static const struct trace_mark *traceNextMark(struct mark_walk *walk)
{
	while (walk->at != 0 || traceEnterNext(walk)) {
		if (walk->at != 0) {
			const struct trace_mark *mark = &walk->trace->marks[walk->at - 1];
			walk->at = walk->by_hash ? mark->next : walk->at - 1;
			walk->tracer->effort++;
			if (mark->root == walk->root && (!walk->by_hash || mark->hash == walk->hash)) {
				return mark;
			}
		}
	}
	return NULL;
}

/* The next one that may have come or gone */
static const struct trace_mark *traceNextMoved(struct mark_walk *walk)
{
	const struct trace_mark *mark;
	do {
		mark = traceNextMark(walk);
	} while (mark != NULL && mark->kind == MARK_REWRITTEN && !walk->trace->has_undone);
	return mark;
}

static void traceWalkByRowid(struct mark_walk *walk, i64 rowid)
{
	walk->by_hash = true;
	walk->hash = traceHashRowid(walk->root, rowid);
}

static void traceWalkByKey(struct mark_walk *walk, const BtCursor *cursor, const UnpackedRecord *key)
{
	walk->by_hash = (key->aMem[0].flags & MEM_Zero) == 0;
	walk->hash = walk->by_hash ? traceHashValue(cursor, &key->aMem[0]) : 0;
}

/* Returns the order of an entry's mark and a key, or `if_equal`. */
static int traceCompare(const struct trace *trace, const struct trace_mark *mark, const UnpackedRecord *key, int if_equal)
{
	UnpackedRecord copy = *key;
	copy.default_rc = (i8)if_equal;
	return sqlite3VdbeRecordCompare(mark->size, trace->records + mark->place, &copy);
}

static void traceReadAll(sqlite3 *db)
{
	for (const struct trace *trace = db->pPendingTraces; trace != NULL; trace = trace->next) {
		traceRaise(&db->pTracer->depends_on, trace->number);
	}
}

static void traceMeetAll(struct mark_walk *walk)
{
	while (traceNextMoved(walk) != NULL) {
		traceRaise(&walk->tracer->depends_on, walk->trace->number);
		walk->at = 0;
	}
}

/* The result depends on how many rows the b-tree has. */
static void traceReadTree(sqlite3 *db, const VdbeCursor *cursor)
{
	struct mark_walk walk;
	if (traceBeginWalk(&walk, db, cursor)) {
		traceMeetAll(&walk);
	}
}

/* A DELETE of all rows counts them without a cursor. */
static int traceClearTree(Btree *btree, int root, i64 *count)
{
	struct tracer *tracer = tracerOf(btree);
	if (tracer == NULL) {
		return sqlite3BtreeClearTable(btree, root, count);
	}
	traceMeetAll(&(struct mark_walk){ .tracer = tracer, .root = (Pgno)root, .rest = btree->db->pPendingTraces });
	traceMarkTree(&tracer->own, (Pgno)root);
	tracer->is_marked = true;
	const int rc = sqlite3BtreeClearTable(btree, root, count);
	tracer->is_marked = false;
	return rc;
}

static void traceFindRow(sqlite3 *db, const VdbeCursor *cursor, i64 rowid)
{
	struct mark_walk walk;
	if (traceBeginWalk(&walk, db, cursor)) {
		cursor->uc.pCursor->scan.direction = 0;
		traceWalkByRowid(&walk, rowid);
		for (const struct trace_mark *mark; (mark = traceNextMoved(&walk)) != NULL;) {
			traceRaise(&walk.tracer->depends_on, mark->place == rowid ? walk.trace->number : 0);
		}
	}
}

static void traceFindEntry(sqlite3 *db, const VdbeOp *op, const VdbeCursor *cursor, const UnpackedRecord *key)
{
	struct mark_walk walk;
	if (!traceBeginWalk(&walk, db, cursor)) {
		return;
	}
	cursor->uc.pCursor->scan.direction = 0;
	for (int i = 0; op->opcode == OP_NoConflict && i < key->nField; i++) {
		if ((key->aMem[i].flags & MEM_Null) != 0) {
			return;
		}
	}
	traceWalkByKey(&walk, cursor->uc.pCursor, key);
	for (const struct trace_mark *mark; (mark = traceNextMoved(&walk)) != NULL;) {
		traceRaise(&walk.tracer->depends_on, traceCompare(walk.trace, mark, key, 0) == 0 ? walk.trace->number : 0);
	}
}

static void traceReadValues(sqlite3 *db, const VdbeOp *op, const VdbeCursor *cursor)
{
	struct mark_walk walk;
	if (cursor->isTable && traceBeginWalk(&walk, db, cursor)) {
		struct tracer *tracer = walk.tracer;
		const i64 rowid = sqlite3BtreeIntegerKey(cursor->uc.pCursor);
		traceWalkByRowid(&walk, rowid);
		tracer->row_changer = tracer->row_spread = 0;
		for (const struct trace_mark *mark; (mark = traceNextMark(&walk)) != NULL;) {
			tracer->row_changer = mark->place == rowid ? walk.trace->number : tracer->row_changer;
			tracer->row_spread += mark->place == rowid ? mark->spread : 0;
		}
		const bool is_unseen = op->opcode == OP_Column && (op->p5 & OPFLAG_UNSEEN) != 0;
		traceRaise(is_unseen ? &tracer->follows : &tracer->depends_on, tracer->row_changer);
	}
}

/* The caller frees it. The values point into the trace. */
static UnpackedRecord *traceUnpackBarrier(const BtCursor *cursor)
{
	const struct trace_mark *barrier = cursor->scan.barrier;
	UnpackedRecord *key = sqlite3VdbeAllocUnpackedRecord(cursor->pKeyInfo);
	if (key != NULL) {
		key->nField = cursor->pKeyInfo->nKeyField;
		sqlite3VdbeRecordUnpack(barrier->size, cursor->scan.trace->records + barrier->place, key);
	}
	return key;
}

static int traceOrderOfRowids(i64 first, i64 second)
{
	return (first > second) - (first < second);
}

/* A scan begins at an end of the b-tree, or where an opcode such as SeekGE puts it: at a rowid, or at a key, which may also end it. */
static void traceBeginScan(sqlite3 *db, const VdbeCursor *of, int opcode, i64 rowid, const UnpackedRecord *key)
{
	struct mark_walk walk;
	if (!traceBeginWalk(&walk, db, of)) {
		return;
	}
	BtCursor *cursor = of->uc.pCursor;
	const int direction = opcode == OP_Last || opcode == OP_SeekLT || opcode == OP_SeekLE ? -1 : 1;
	const int if_equal = opcode == OP_SeekGT || opcode == OP_SeekLT ? -direction : direction;
	const bool only_equal = key != NULL && sqlite3BtreeCursorHasHint(cursor, BTREE_SEEK_EQ);
	cursor->scan = (struct traced_scan){ .direction = direction };
	if (only_equal) {
		traceWalkByKey(&walk, cursor, key);
	}
	UnpackedRecord *nearest = NULL;
	for (const struct trace_mark *mark; (mark = traceNextMoved(&walk)) != NULL;) {
		const int order = key != NULL ? traceCompare(walk.trace, mark, key, 0) : traceOrderOfRowids(mark->place, rowid);
		const bool is_ahead = opcode == OP_Rewind || opcode == OP_Last || (order != 0 ? order : if_equal) * (i64)direction > 0;
		if (only_equal ? order != 0 : !is_ahead) {
			continue;
		}
		cursor->scan.newest = walk.trace->number;
		const struct trace_mark *barrier = cursor->scan.barrier;
		if (barrier == NULL ||
		    (nearest != NULL ? traceCompare(walk.trace, mark, nearest, 0) : traceOrderOfRowids(mark->place, barrier->place)) * (i64)direction < 0) {
			cursor->scan.trace = walk.trace;
			cursor->scan.barrier = mark;
			sqlite3DbFree(db, nearest);
			nearest = cursor->pKeyInfo != NULL ? traceUnpackBarrier(cursor) : NULL;
			if (cursor->pKeyInfo != NULL && nearest == NULL) {
				return traceReadTree(db, of);
			}
		}
	}
	sqlite3DbFree(db, nearest);
}

static bool traceHasReachedBarrier(sqlite3 *db, VdbeCursor *of)
{
	BtCursor *cursor = of->uc.pCursor;
	int order = 0;
	if (cursor->pKeyInfo == NULL) {
		order = traceOrderOfRowids(sqlite3BtreeIntegerKey(cursor), cursor->scan.barrier->place);
	} else {
		UnpackedRecord *barrier = traceUnpackBarrier(cursor);
		order = barrier != NULL && sqlite3VdbeIdxKeyCompare(db, of, barrier, &order) == SQLITE_OK ? order : 0;
		sqlite3DbFree(db, barrier);
	}
	return order * (i64)cursor->scan.direction >= 0;
}

/* After a scan has begun or moved on. A direction of 0 is that in which it has begun. */
static void traceStep(sqlite3 *db, VdbeCursor *of, int direction, int has_ended)
{
	struct mark_walk walk;
	if (!traceBeginWalk(&walk, db, of)) {
		return;
	}
	const struct traced_scan *scan = &of->uc.pCursor->scan;
	if (direction != 0 && direction != scan->direction) {
		traceReadTree(db, of);
	} else if (scan->barrier != NULL && scan->newest > walk.tracer->depends_on && (has_ended || traceHasReachedBarrier(db, of))) {
		walk.tracer->depends_on = scan->newest;
	}
}

void btree_traces_open(sqlite3 *db, struct tracer *tracer)
{
	db->pTracer = tracer;
	sqlite3BtreePager(db->aDb[0].pBt)->pTraced = db;
}

void btree_traces_show(sqlite3 *db, const struct trace *oldest)
{
	db->pPendingTraces = oldest;
	db->pTracer->effort = 0;
	db->pTracer->row_changer = 0;
}

bool btree_traces_may_meet(sqlite3_stmt *stmt, const struct trace *trace)
{
	const Vdbe *program = (const Vdbe *)stmt;
	bool may_meet = trace->covers_all;
	for (int i = 0; i < program->nOp && !may_meet; i++) {
		const VdbeOp *op = &program->aOp[i];
		const bool opens = (op->opcode == OP_OpenRead || op->opcode == OP_ReopenIdx) && op->p3 == 0;
		const bool is_outdated = op->opcode == OP_Transaction && op->p1 == 0 && op->p3 != trace->schema;
		const bool is_unknown = rowsOpensUnknownTables(op) || (op->opcode == OP_ReadCookie && op->p3 == BTREE_DATA_VERSION);
		may_meet = is_unknown || is_outdated || (opens && (trace->roots & traceBit((Pgno)op->p2)) != 0);
	}
	return may_meet;
}

#endif
