#ifndef DQLITE4J_LIMIT_COSTS_H
#define DQLITE4J_LIMIT_COSTS_H

/*
 * The planner knows that a LIMIT ends a scan.
 *
 * SQLite first plans a query without its order, which tells how many rows to expect. It then plans it with the order, and costs
 * each path as if all rows were read. Here a path that delivers rows in order costs only the share of them that is wanted:
 *
 *   (limit + offset) / expected rows + the rows that tie in the part of the order that the path has / all of its rows
 *
 * What must be built before the first row, such as an automatic index, keeps its whole cost.
 *
 * That is a bet: if fewer rows match than expected, the path reads its whole table. So a path gets no discount if it gives up
 * a search of the first plan whose rows are only guessed, as for a range, or for a value that is not listed as common. Nor does
 * it if it scans a table in an inner loop, where a lost bet would cost the product of two tables.
 *
 * This header is a part of whereInt.h. All numbers are values of LogEst, so a share is at most 0.
 */

/* A field of WhereInfo */
typedef struct LimitCosts {
	/* whether the query wants fewer rows than it is expected to have */
	u8 endsEarly;
	/* whether the limit counts groups or distinct rows, of which rows that tie may give only one */
	u8 countsGroups;
	LogEst wanted;
	LogEst expected;
	/* of the path that was chosen */
	LogEst share;
} LimitCosts;

/* Called when the levels have the first plan. They keep it while the costs of paths are asked for. */
static void limitCostsBegin(WhereInfo *info);

/* Returns the cost of a path with one more loop, of which SQLite knows what all rows cost and how many terms are in order. */
static LogEst limitCostOfPath(WhereInfo *info, WherePath *path, int length, WhereLoop *next, int orderedTerms, LogEst whole);

static void limitCostsNoteChoice(WhereInfo *info, const WherePath *path);

/* Notes whether the rows that the samples of an index give for a term are those of a listed value. */
static void limitCostsNoteEstimate(WhereTerm *term, const Index *index, tRowcnt rows);

#endif
