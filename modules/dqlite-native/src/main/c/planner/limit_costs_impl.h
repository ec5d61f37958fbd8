#ifndef DQLITE4J_LIMIT_COSTS_IMPL_H
#define DQLITE4J_LIMIT_COSTS_IMPL_H

/* Implements limit_costs.h. */

enum {
	/* The leader only renews a figure that is off by a factor of two. */
	LIMIT_CAUTION = 10,
	/* wherePathSolver multiplies all rows by the runs of a subquery, up to this. */
	MOST_COUNTED_RUNS = 48,
};

/* Returns how many rows or groups end the loop, or -1 if it must read everything. */
static i64 limitWantedRows(WhereInfo *info)
{
	const Select *select = info->pSelect;
	if ((info->wctrlFlags & (WHERE_ORDERBY_MIN | WHERE_ORDERBY_MAX)) != 0) {
		return info->pOrderBy != NULL ? 1 : -1;
	}
	if (select == NULL || select->pLimit == NULL || select->pWin != NULL) {
		return -1;
	}
	int streams;
	if (select->pGroupBy != NULL) {
		streams = info->pOrderBy != NULL && select->pHaving == NULL &&
			  (select->pOrderBy == NULL || (info->wctrlFlags & WHERE_SORTBYGROUP) != 0);
	} else {
		streams = (select->selFlags & SF_Aggregate) == 0 && info->pOrderBy == select->pOrderBy;
	}
	return streams ? keptPlansAssumeRows(info->pParse, select->pLimit->pLeft, select->pLimit->pRight) : -1;
}

static void limitCostsBegin(WhereInfo *info)
{
	if (!PLANNER_USES(info->pParse->db, PLANNER_LIMIT_COSTS) || info->pParse->nErr > 0 ||
	    (info->pOrderBy == NULL && info->nLevel < 2)) {
		return;
	}
	for (int i = 0; i < info->nLevel; i++) {
		if ((info->a[i].pWLoop->wsFlags & WHERE_VIRTUALTABLE) != 0) {
			return;
		}
	}
	const i64 wanted = limitWantedRows(info);
	if (wanted > 0) {
		LimitCosts *limit = &info->limit;
		limit->wanted = sqlite3LogEst((u64)wanted) + LIMIT_CAUTION;
		limit->expected = info->nRowOut - MIN(info->pParse->nQueryLoop, MOST_COUNTED_RUNS);
		limit->endsEarly = limit->wanted < limit->expected;
		limit->countsGroups = info->pSelect->pGroupBy != NULL ||
				      ((info->wctrlFlags & WHERE_WANT_DISTINCT) != 0 && info->eDistinct != WHERE_DISTINCT_UNIQUE);
	}
}

static void limitCostsNoteEstimate(WhereTerm *term, const Index *index, tRowcnt rows)
{
	const tRowcnt values = (term->eOperator & WO_IN) != 0 ? (tRowcnt)term->pExpr->x.pList->nExpr : 1;
	term->isCommon = rows > values * index->aAvgEq[0];
}

/* Returns NULL for a loop over the table itself, an automatic index, or the indexes of an OR. */
static Index *limitIndexOf(const WhereLoop *loop)
{
	return (loop->wsFlags & (WHERE_IPK | WHERE_AUTO_INDEX | WHERE_MULTI_OR)) == 0 ? loop->u.btree.pIndex : NULL;
}

/* Which rows tie */

static int limitOrdersByColumn(const WhereInfo *info, const WhereLoop *loop, int position, int orderedTerms)
{
	const Index *index = limitIndexOf(loop);
	const int cursor = info->pTabList->a[loop->iTab].iCursor;
	const int column = index == NULL || index->aiColumn[position] == index->pTable->iPKey ? XN_ROWID : index->aiColumn[position];
	for (int i = 0; i < orderedTerms; i++) {
		Expr *term = sqlite3ExprSkipCollateAndLikely(info->pOrderBy->a[i].pExpr);
		if (column == XN_EXPR ? sqlite3ExprCompareSkip(term, index->aColExpr->a[position].pExpr, cursor) == 0 :
					(term->op == TK_COLUMN || term->op == TK_AGG_COLUMN) && term->iTable == cursor && term->iColumn == column) {
			return 1;
		}
	}
	return 0;
}

/* Returns the rows of an index that are equal in its first columns. Those of its commonest value may be the first in the order. */
static LogEst limitRowsOfPrefix(const Index *index, int columns, int isAnyValue)
{
	LogEst rows = columns > index->nKeyCol ? 0 : index->aiRowLogEst[columns];
	for (int i = 0; isAnyValue && columns == 1 && i < index->nSample; i++) {
		rows = MAX(rows, sqlite3LogEst(index->aSample[i].anEq[0]));
	}
	return rows;
}

/* Returns the share of a loop's rows that are equal in the first terms of the order. */
static LogEst limitShareOfTies(const WhereInfo *info, const WhereLoop *loop, int orderedTerms)
{
	const Index *index = limitIndexOf(loop);
	if (index == NULL) {
		const int isOrdered = (loop->wsFlags & WHERE_IPK) != 0 && limitOrdersByColumn(info, loop, 0, orderedTerms);
		return isOrdered ? -info->pTabList->a[loop->iTab].pSTab->nRowLogEst : 0;
	}
	const int equal = loop->u.btree.nEq;
	int columns = equal;
	while (columns < index->nColumn && limitOrdersByColumn(info, loop, columns, orderedTerms)) {
		columns++;
	}
	return columns > equal ? limitRowsOfPrefix(index, columns, 1) - limitRowsOfPrefix(index, equal, 0) : 0;
}

/* Returns the position of the first loop with more than one row, which gives the order. */
static int limitDrivingLoop(WhereLoop *const *loops, int length)
{
	int driving = 0;
	while (driving < length - 1 && (loops[driving]->wsFlags & WHERE_ONEROW) != 0) {
		driving++;
	}
	return driving;
}

/* The number of ordered terms is negative while further loops may still complete the order. */
static LogEst limitShareOfPath(const WhereInfo *info, const WhereLoop *driving, int orderedTerms)
{
	const LimitCosts *limit = &info->limit;
	const int terms = info->pOrderBy != NULL ? info->pOrderBy->nExpr : 0;
	LogEst share = limit->wanted - limit->expected;
	if (orderedTerms < 0) {
		orderedTerms = terms;
	}
	if (orderedTerms < terms && info->pSelect->pGroupBy != NULL) {
		return 0;
	}
	if (orderedTerms < terms || limit->countsGroups) {
		const LogEst ties = limitShareOfTies(info, driving, orderedTerms);
		share = sqlite3LogEstAdd(share, ties + (limit->countsGroups ? limit->wanted : 0));
	}
	return MIN(share, 0);
}

/* Which bets are made */

static int limitSearchedColumns(const WhereLoop *loop)
{
	return (loop->wsFlags & (WHERE_AUTO_INDEX | WHERE_MULTI_OR)) != 0 ? 0 :
	       (loop->wsFlags & WHERE_IPK) != 0				    ? (loop->wsFlags & WHERE_CONSTRAINT) != 0 :
									      loop->u.btree.nEq + ((loop->wsFlags & WHERE_COLUMN_RANGE) != 0);
}

static int limitSearchedColumn(const WhereLoop *loop, int position)
{
	const Index *index = limitIndexOf(loop);
	return index != NULL ? index->aiColumn[position] : XN_ROWID;
}

static int limitSearches(const WhereLoop *loop, int column)
{
	for (int i = loop->nSkip; i < limitSearchedColumns(loop); i++) {
		if (limitSearchedColumn(loop, i) == column) {
			return 1;
		}
	}
	return 0;
}

static int limitIsPartial(const WhereLoop *loop)
{
	return limitIndexOf(loop) != NULL && limitIndexOf(loop)->pPartIdxWhere != NULL;
}

/* Returns whether a loop gives up a search whose rows are guessed, which the first plan has for the same table at this level. */
static int limitGivesUpGuess(const WhereInfo *info, int level, const WhereLoop *loop)
{
	const WhereLoop *first = info->a[level].pWLoop;
	if ((first->wsFlags & WHERE_MULTI_OR) != 0) {
		return (loop->wsFlags & (WHERE_MULTI_OR | WHERE_COLUMN_RANGE)) == 0;
	}
	int hasOneParent = 1;
	for (int i = 0; i < level; i++) {
		hasOneParent &= (info->a[i].pWLoop->wsFlags & WHERE_ONEROW) != 0;
	}
	for (int i = first->nSkip; i < limitSearchedColumns(first); i++) {
		const WhereTerm *term = first->aLTerm[i];
		/* The children of many parents have their average. One parent may have none, unless there are only a few parents. */
		const int isKnown = term->prereqRight == 0 ? term->isCommon :
							     !hasOneParent || (limitIndexOf(first) != NULL && limitIndexOf(first)->nSample > 0);
		if (!isKnown && !limitSearches(loop, limitSearchedColumn(first, i))) {
			return 1;
		}
	}
	return limitIsPartial(first) && !limitIsPartial(loop);
}

static int limitIsSafeBet(const WhereInfo *info, WhereLoop *const *loops, int length, int driving)
{
	for (int i = driving + 1; i < length; i++) {
		if ((loops[i]->wsFlags & (WHERE_CONSTRAINT | WHERE_AUTO_INDEX | WHERE_MULTI_OR)) == 0) {
			return 0;
		}
	}
	const WhereLoop *outermost = info->a[0].pWLoop;
	if (outermost->iTab != loops[driving]->iTab && (outermost->wsFlags & (WHERE_COLUMN_RANGE | WHERE_MULTI_OR)) != 0) {
		return 0;
	}
	int level = 0;
	while (info->a[level].pWLoop->iTab != loops[driving]->iTab) {
		level++;
	}
	return !limitGivesUpGuess(info, level, loops[driving]);
}

/* For state IN (?, ?) ORDER BY made and an index on both, SQLite sorts, but leaves each value when it has enough of its rows. */
static int limitEndsEachValue(WhereInfo *info, WherePath *path, WhereLoop *loop)
{
	Bitmask reversed = 0;
	return info->nLevel == 1 && !info->limit.countsGroups && (loop->wsFlags & (WHERE_COLUMN_IN | WHERE_IPK)) == WHERE_COLUMN_IN &&
	       wherePathSatisfiesOrderBy(info, info->pOrderBy, path, WHERE_ORDERBY_LIMIT, 0, loop, &reversed) == info->pOrderBy->nExpr;
}

static LogEst limitCostOfPath(WhereInfo *info, WherePath *path, int length, WhereLoop *next, int orderedTerms, LogEst whole)
{
	WhereLoop *loops[BMS];
	assert(info->limit.endsEarly && length < BMS);
	memcpy(loops, path->aLoop, sizeof *loops * (size_t)length);
	loops[length++] = next;
	if (orderedTerms == 0 && info->pOrderBy != NULL && limitEndsEachValue(info, path, next)) {
		orderedTerms = info->pOrderBy->nExpr;
	}
	const int driving = limitDrivingLoop(loops, length);
	const LogEst share = limitShareOfPath(info, loops[driving], orderedTerms);
	if (share == 0 || !limitIsSafeBet(info, loops, length, driving)) {
		return whole;
	}
	LogEst cost = whole + share;
	for (int i = 0; i < length; i++) {
		if (loops[i]->rSetup > 0) {
			cost = sqlite3LogEstAdd(cost, loops[i]->rSetup);
		}
	}
	return MIN(cost, whole);
}

static void limitCostsNoteChoice(WhereInfo *info, const WherePath *path)
{
	if (info->limit.endsEarly) {
		info->limit.share = limitShareOfPath(info, path->aLoop[limitDrivingLoop(path->aLoop, info->nLevel)], path->isOrdered);
	}
}

#endif
