#ifndef DQLITE4J_HASH_PROGRAMS_IMPL_H
#define DQLITE4J_HASH_PROGRAMS_IMPL_H

/* Decides where the opcodes of hashed_groups.h can be used, and adds them to the program. */

#include "hash_opcodes_impl.h"

/* In UTF-16, a collation sees a converted text, and different bytes can convert to the same. */
static bool hashIsAllowed(const Parse *parse)
{
	return PLANNER_USES(parse->db, PLANNER_HASHED_GROUPS) && ENC(parse->db) == SQLITE_UTF8 && parse->nErr == 0;
}

static bool hashPicksRow(const struct AggInfo_func *function)
{
	return (function->pFunc->funcFlags & SQLITE_FUNC_NEEDCOLL) != 0;
}

static bool hashCanHold(Parse *parse, const AggInfo *info, const struct AggInfo_func *function)
{
	/* Only SQLite's aggregates and ours are known to keep their state where the meter counts it. */
	if ((function->pFunc->funcFlags & SQLITE_FUNC_BUILTIN) == 0 && strncmp(function->pFunc->zName, "dqlite_", 7) != 0) {
		return false;
	}
	/* ORDER BY needs a b-tree for each group. */
	if (function->iOBTab >= 0) {
		return false;
	}
	if (function->iDistinct < 0) {
		return true;
	}
	/* When min(DISTINCT) skips a row, the row before decides about the bare columns, so it must be of the same group. */
	const ExprList *arguments = function->pFExpr->x.pList;
	return arguments != NULL && arguments->nExpr == 1 && sqlite3IsBinary(sqlite3ExprNNCollSeq(parse, arguments->a[0].pExpr)) &&
	       !(hashPicksRow(function) && info->nAccumulator > 0);
}

static bool hashCanGroup(Parse *parse, const AggInfo *info)
{
	bool can = hashIsAllowed(parse);
	for (int i = 0; can && i < info->nFunc; i++) {
		can = hashCanHold(parse, info, &info->aFunc[i]);
	}
	return can;
}

/* Whether the bare columns come from the row that min() or max() picks, rather than from the first */
static bool hashKeepsBareColumns(const AggInfo *info)
{
	for (int i = 0; i < info->nFunc; i++) {
		if (hashPicksRow(&info->aFunc[i])) {
			return true;
		}
	}
	return false;
}

/* MakeRecord and SorterInsert follow. */
static void hashCodeScan(Parse *parse, AggInfo *info, struct hashed_grouping *grouping, int distinctness, int row, int columns, int used)
{
	/* If the scan is ordered for DISTINCT, the step compares each row with the one before. */
	bool can = distinctness != WHERE_DISTINCT_ORDERED && hashCanGroup(parse, info);
	for (int i = 0; i < info->nColumn; i++) {
		can = can && info->aCol[i].iSorterColumn < columns;
	}
	struct group_layout *layout = can ? sqlite3DbMallocRawNN(parse->db, sizeof *layout) : NULL;
	if (layout == NULL) {
		return;
	}
	*layout = (struct group_layout){
		.length = sizeof *layout / sizeof(u32) - 1,
		.row = row,
		.columns = columns,
		.used = used,
		.first_bare = info->iFirstReg,
		.bare = hashKeepsBareColumns(info) ? info->nAccumulator : 0,
		.first_function = info->iFirstReg + info->nColumn,
		.functions = info->nFunc,
	};
	for (int i = 0; i < info->nFunc; i++) {
		layout->distinct_functions += info->aFunc[i].iDistinct >= 0;
	}
	grouping->row = row;
	grouping->group_opcode = sqlite3VdbeAddOp4(parse->pVdbe, OP_HashGroup, info->sortingIdx, 0, 0, (char *)layout, P4_INTARRAY);
}

static bool hashNeedsSortedColumn(const AggInfo *info, int column)
{
	for (int i = 0; i < info->nColumn; i++) {
		if (info->aCol[i].iSorterColumn == column) {
			return true;
		}
	}
	return false;
}

static void hashCodeBeforeStep(Parse *parse, AggInfo *info, struct hashed_grouping *grouping, int key, int used)
{
	Vdbe *v = parse->pVdbe;
	if (grouping->row == 0) {
		return;
	}
	const int not_resumed = sqlite3VdbeMakeLabel(parse);
	grouping->resumed = sqlite3VdbeMakeLabel(parse);
	sqlite3VdbeAddOp2(v, OP_If, used, not_resumed);
	sqlite3VdbeAddOp3(v, OP_HashResume, info->sortingIdx, not_resumed, key);
	info->directMode = 1;
	for (int i = 0, bare = hashKeepsBareColumns(info) ? 0 : info->nAccumulator; i < bare; i++) {
		sqlite3ExprCode(parse, info->aCol[i].pCExpr, AggInfoColumnReg(info, i));
	}
	info->directMode = 0;
	sqlite3VdbeGoto(v, grouping->resumed);

	sqlite3VdbeResolveLabel(v, not_resumed);
	for (int column = 0; column < (int)info->nSortingColumn; column++) {
		if (hashNeedsSortedColumn(info, column)) {
			sqlite3VdbeAddOp3(v, OP_Column, info->sortingIdxPTab, column, grouping->row + column);
		}
	}
	sqlite3VdbeJumpHere(v, grouping->group_opcode);
	/* The step runs in the middle of the scan, whose temporary registers are thus still in use. */
	sqlite3ClearTempRegCache(parse);
	info->iHashedRow = grouping->row;
}

static void hashCodeAfterStep(Parse *parse, AggInfo *info, const struct hashed_grouping *grouping)
{
	Vdbe *v = parse->pVdbe;
	if (grouping->row == 0) {
		return;
	}
	const int sort = grouping->group_opcode + 1;
	assert(parse->db->mallocFailed || sqlite3VdbeGetOp(v, sort + 1)->opcode == OP_SorterInsert);
	info->iHashedRow = 0;
	sqlite3VdbeAddOp4Int(v, OP_HashStepped, info->sortingIdx, sort + 2, 0, sort);
	sqlite3VdbeResolveLabel(v, grouping->resumed);
}

static void hashCodeSortedColumn(Parse *parse, const AggInfo *info, int column, int target)
{
	if (info->iHashedRow == 0) {
		sqlite3VdbeAddOp3(parse->pVdbe, OP_Column, info->sortingIdxPTab, column, target);
		return;
	}
	sqlite3VdbeAddOp2(parse->pVdbe, OP_Copy, info->iHashedRow + column, target);
	/* Otherwise SQLite may merge it with a later copy, even one that a jump leads to. */
	sqlite3VdbeChangeP5(parse->pVdbe, 1);
}

/* These two return the address of their opcode for hashCodeAdded, or 0 if there is none. */
static int hashCodeSeen(Parse *parse, int cursor, int repeated, const ExprList *values, int first)
{
	if (!hashIsAllowed(parse)) {
		return 0;
	}
	const int opcode = sqlite3VdbeAddOp4Int(parse->pVdbe, OP_HashSeen, cursor, repeated, first, 0);
	sqlite3VdbeChangeP5(parse->pVdbe, (u16)values->nExpr);
	return opcode;
}

static int hashCodeSeenInGroup(Parse *parse, const AggInfo *info, int function, int distinctness, int repeated, int value)
{
	if (info->iHashedRow == 0 || distinctness == WHERE_DISTINCT_UNIQUE) {
		return 0;
	}
	const int opcode = sqlite3VdbeAddOp4Int(parse->pVdbe, OP_HashSeenInGroup, info->sortingIdx, repeated, value, 0);
	sqlite3VdbeChangeP5(parse->pVdbe, (u16)function);
	return opcode;
}

/* A key that the opcode has added goes on here. */
static void hashCodeAdded(Parse *parse, int opcode)
{
	if (opcode != 0 && !parse->db->mallocFailed) {
		sqlite3VdbeGetOp(parse->pVdbe, opcode)->p4.i = sqlite3VdbeCurrentAddr(parse->pVdbe);
	}
}

#endif
