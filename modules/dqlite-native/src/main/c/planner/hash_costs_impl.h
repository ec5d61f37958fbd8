#ifndef DQLITE4J_HASH_COSTS_IMPL_H
#define DQLITE4J_HASH_COSTS_IMPL_H

/*
 * Tells the planner that a GROUP BY with few groups needs no ordered scan. Otherwise it reads a whole table in the order of an index,
 * or joins in a worse order, to spare a sort that the hash spares anyway.
 */

#include "hash_programs_impl.h"

/* All of these are LogEst. SQLite counts 3 for a row of a table's scan. */
enum {
	HASH_MOST_PLANNED_GROUPS = 160, /* 65,536 */
	HASH_FEWEST_PLANNED_ROWS = 33,  /* 10 in each group. With fewer, an index that follows the table's order is faster. */
	HASH_COST_OF_ROW = 16,          /* 3 */
	HASH_DEARER_LOOKUPS = 16,       /* Rows in the order of an index take at least three times what SQLite expects. */
};

/* Another plan may deliver the rows of a group in another order, and the groups of these take little memory. */
static bool hashIsSmallInAnyOrder(const struct AggInfo_func *function)
{
	static const char *const names[] = { "avg", "count", "dqlite_avg", "dqlite_sum", "max", "min", "sum", "total" };
	for (int i = 0; function->iDistinct < 0 && i < ArraySize(names); i++) {
		if (strcmp(function->pFunc->zName, names[i]) == 0) {
			return true;
		}
	}
	return false;
}

/* At most how many values a column has, for a table with statistics */
static LogEst hashValuesOf(const Table *table, int column)
{
	LogEst values = table->nRowLogEst;
	for (const Index *index = table->pIndex; index != NULL; index = index->pNext) {
		if (column >= 0 && index->aiColumn[0] == column && index->hasStat1 && index->pPartIdxWhere == NULL) {
			values = MIN(values, index->aiRowLogEst[0] - index->aiRowLogEst[1]);
		}
	}
	return MAX(values, 0);
}

/* Returns 0 unless each term is a column that the hash takes, and the statistics promise few groups of many rows. */
static LogEst hashFewGroups(Parse *parse, const Select *select)
{
	const ExprList *terms = select->pGroupBy;
	int groups = 1;
	int known_terms = 0;
	for (int from = 0; from < select->pSrc->nSrc; from++) {
		const SrcItem *source = &select->pSrc->a[from];
		const Table *table = source->pSTab;
		const int terms_before = known_terms;
		int values = 0;
		for (int i = 0; i < terms->nExpr && (table->tabFlags & TF_HasStat1) != 0; i++) {
			const Expr *term = sqlite3ExprSkipCollate(terms->a[i].pExpr);
			if ((term->op == TK_COLUMN || term->op == TK_AGG_COLUMN) && term->iTable == source->iCursor &&
			    sqlite3IsBinary(sqlite3ExprNNCollSeq(parse, terms->a[i].pExpr))) {
				values += hashValuesOf(table, term->iColumn);
				known_terms++;
			}
		}
		if (known_terms > terms_before && values + HASH_FEWEST_PLANNED_ROWS > table->nRowLogEst) {
			return 0;
		}
		groups += values;
	}
	return known_terms == terms->nExpr && groups <= HASH_MOST_PLANNED_GROUPS ? (LogEst)groups : 0;
}

/* An ordered scan returns the first groups early, and a LIMIT or the query around a co-routine may want no more. */
static void hashPlanGroups(Parse *parse, Select *select, const AggInfo *info, const SelectDest *destination, bool is_sorted_later)
{
	const bool may_end_early = !is_sorted_later && (select->pLimit != NULL || select->iLimit != 0 || destination->eDest == SRT_Coroutine);
	bool is_planned = !may_end_early && hashCanGroup(parse, info);
	for (int i = 0; is_planned && i < info->nFunc; i++) {
		is_planned = hashIsSmallInAnyOrder(&info->aFunc[i]);
	}
	select->nHashedGroups = is_planned ? hashFewGroups(parse, select) : 0;
}

/* Only the Select of a GROUP BY has the field set. */
static LogEst hashPlannedGroups(const WhereInfo *where)
{
	const bool groups = (where->wctrlFlags & (WHERE_GROUPBY | WHERE_DISTINCTBY)) != 0 && where->pSelect->pGroupBy != NULL;
	return groups ? where->pSelect->nHashedGroups : 0;
}

/* SQLite costs a DISTINCT without an order as a sort, to find an index that brings equal rows together. Its rows are never sorted. */
static bool hashFindsDistinctRows(const WhereInfo *where)
{
	return (where->wctrlFlags & WHERE_DISTINCTBY) != 0 && where->pSelect->pGroupBy == NULL && where->pSelect->pOrderBy == NULL &&
	       hashIsAllowed(where->pParse);
}

static LogEst hashCostOfSorting(const WhereInfo *where, LogEst rows, LogEst cost_of_sort)
{
	if (hashFindsDistinctRows(where)) {
		return MIN(cost_of_sort, rows + HASH_COST_OF_ROW);
	}
	const LogEst groups = hashPlannedGroups(where);
	return groups == 0 ? cost_of_sort : MIN(cost_of_sort, sqlite3LogEstAdd(rows + HASH_COST_OF_ROW, groups + estLog(groups)));
}

static LogEst hashCostOfLookups(const WhereInfo *where, LogEst cost)
{
	return hashPlannedGroups(where) == 0 ? cost : cost + HASH_DEARER_LOOKUPS;
}

#endif
