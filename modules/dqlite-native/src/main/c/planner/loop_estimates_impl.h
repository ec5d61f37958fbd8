#ifndef DQLITE4J_LOOP_ESTIMATES_IMPL_H
#define DQLITE4J_LOOP_ESTIMATES_IMPL_H

/*
 * The hooks that give a loop of the planner its number of rows. Those that return false have left that to SQLite.
 * A LogEst is 10 * log2 of a number.
 */

/* Finding the terms on one column takes quadratic time. */
#define MOST_ESTIMATED_TERMS 100

/* A table with fewer rows says too little about the rows to come to choose between its indexes. */
#define LEAST_ROWS_FOR_AN_INDEX 100

/* The LogEst of 1,000, which the leader says of each small table */
#define SMALL_TABLE 99

/* SQLite charges 3 for a row that it finds through an index, as for one of a scan. That is right only if it is near the last one. */
#define COST_OF_A_JUMP 9

/* What a page costs that the connection's cache lacks, and about how many rows that cache holds */
#define COST_OF_A_MISS 36
#define CACHED_ROWS 25000

/* The rows of each of so few values lie close together. */
#define FEW_VALUES 16

/* The LogEst of 100 */
#define DOUBTED_ROWS 66

/* The LogEst of 1/128. A value with this share has been seen often enough to be sure of it. */
#define COMMON_SHARE (-70)

static const SrcItem *summarizedItem(const WhereClause *clause, const WhereLoop *loop)
{
	const WhereInfo *where = clause->pWInfo;
	const SrcItem *item = &where->pTabList->a[loop->iTab];
	return item->pSTab->pSummaries != NULL && PLANNER_USES(where->pParse->db, PLANNER_COLUMN_STATISTICS) ? item : NULL;
}

/* A small table is said to have more rows than it has. Reading it costs as if it had grown, but a join expects only its true rows. */
static LogEst trueRows(const Table *table, LogEst said)
{
	const LogEst rows = sqlite3LogEstFromDouble(table->pSummaries->figures[SUMMARY_ROWS]);
	return said <= SMALL_TABLE ? MIN(rows, said) : said;
}

static bool loopSearchesBy(const WhereLoop *loop, const WhereClause *clause, const WhereTerm *term)
{
	for (int i = 0; i < loop->nLTerm; i++) {
		const WhereTerm *used = loop->aLTerm[i];
		if (used != NULL && (used == term || (used->pWC == clause && used->iParent == term - clause->a))) {
			return true;
		}
	}
	return false;
}

static bool isFilterOf(const WhereLoop *loop, const WhereTerm *term)
{
	return (term->prereqAll & ~(loop->prereq | loop->maskSelf)) == 0 && (term->prereqAll & loop->maskSelf) != 0 &&
	       (term->wtFlags & TERM_VIRTUAL) == 0;
}

/* The terms on one column are seldom independent. Together they keep what their common range, or the narrowest other one, keeps. */
struct column_terms {
	struct question range;
	double share;
};

static void columnTermsAdd(Parse *parse, struct column_terms *terms, const struct estimate *estimate)
{
	if (estimate->kind == ESTIMATE_RANGE) {
		narrowRange(parse, &terms->range, &estimate->question);
	} else if (estimate->kind == ESTIMATE_SHARE) {
		terms->share = MIN(terms->share, estimate->share);
	}
}

static double columnTermsShare(Parse *parse, const struct column_terms *terms)
{
	const double of_range = terms->range.is_range ? assumedAnswer(parse, &terms->range) : 1;
	return MIN(of_range, terms->share);
}

/* Returns what the terms on the column of this one keep of the rows that the loop finds. The first that it does not search by stands for all. */
static double columnFilterShare(WhereClause *clause, const WhereLoop *loop, WhereTerm *term)
{
	Parse *parse = clause->pWInfo->pParse;
	struct column_terms searched = { .share = 1 };
	for (int i = 0; i < loop->nLTerm; i++) {
		const struct estimate *used = loop->aLTerm[i] != NULL ? termEstimate(loop->aLTerm[i]) : NULL;
		if (used != NULL && testSameColumn(used, &term->estimate)) {
			if (!estimateIsOfValues(used)) {
				return 1;
			}
			columnTermsAdd(parse, &searched, used);
		}
	}
	struct column_terms all = searched;
	for (WhereTerm *other = clause->a; other < clause->a + clause->nBase; other++) {
		if (isFilterOf(loop, other) && testSameColumn(termEstimate(other), &term->estimate) && !loopSearchesBy(loop, clause, other)) {
			if (other->truthProb <= 0 || (other < term && estimateIsOfValues(&other->estimate))) {
				return 1;
			}
			columnTermsAdd(parse, &all, &other->estimate);
		}
	}
	/* estimateRange has counted all bounds. */
	if (searched.range.is_range) {
		searched.range = all.range;
	}
	return columnTermsShare(parse, &all) / columnTermsShare(parse, &searched);
}

static bool isSearchedForOneValue(const SrcItem *item, const WhereLoop *loop, const struct column_summary *summary, int cursor)
{
	for (int i = loop->nSkip; summary != NULL && cursor == item->iCursor && i < loop->u.btree.nEq; i++) {
		if (loop->wsFlags & WHERE_IPK ? summary->column == item->pSTab->iPKey
					      : (loop->wsFlags & WHERE_INDEXED) != 0 && summary->column == loop->u.btree.pIndex->aiColumn[i]) {
			return true;
		}
	}
	return false;
}

/* With a = c AND b = c, a loop may search for a by the second term. The first one is then true of all that it finds. */
static bool isImplied(const SrcItem *item, const WhereLoop *loop, const WhereTerm *term)
{
	if (term->estimate.kind != ESTIMATE_JOIN || term->pExpr->pRight == NULL) {
		return (term->eOperator & (WO_EQ | WO_IS | WO_IN)) != 0 &&
		       isSearchedForOneValue(item, loop, term->estimate.question.summary, term->estimate.cursor);
	}
	const struct tested_column left = testedColumn(term->pWC->pWInfo, term->pExpr->pLeft);
	const struct tested_column right = testedColumn(term->pWC->pWInfo, term->pExpr->pRight);
	return isSearchedForOneValue(item, loop, left.summary, left.cursor) || isSearchedForOneValue(item, loop, right.summary, right.cursor);
}

static bool estimateFilter(WhereClause *clause, WhereLoop *loop, WhereTerm *term)
{
	const SrcItem *item = summarizedItem(clause, loop);
	/* An outer join keeps rows that fail its conditions, and has NULLs that its table has not. */
	if (item == NULL || (item->fg.jointype & (JT_LEFT | JT_RIGHT | JT_LTORJ)) != 0 || clause->nBase > MOST_ESTIMATED_TERMS ||
	    termEstimate(term)->kind == ESTIMATE_NONE) {
		return false;
	}
	const struct estimate *estimate = &term->estimate;
	const double share = isImplied(item, loop, term)	       ? 1
			     : estimate->question.summary != NULL ? columnFilterShare(clause, loop, term)
								  : estimate->share;
	int rows = loop->nOut + MIN(shareAsLogEst(share), -1);
	/* A search is expected to find something, and the second column of a key is not independent of the first. */
	if (loop->prereq == 0 || estimate->kind == ESTIMATE_JOIN) {
		rows = MAX(rows, MIN(loop->nOut - 1, 0));
	}
	loop->nOut = (LogEst)MAX(rows, -200);
	clause->pWInfo->hasEstimates = true;
	return true;
}

/* Returns the estimate of a term by which a loop searches its index, or NULL. A join may have lent it the term of another table. */
static const struct estimate *searchEstimate(const WhereLoop *loop, WhereTerm *term)
{
	const SrcItem *item = summarizedItem(term->pWC, loop);
	if (item == NULL || item->pSTab->pSummaries->figures[SUMMARY_ROWS] < LEAST_ROWS_FOR_AN_INDEX || loop->u.btree.pIndex->pPartIdxWhere != NULL) {
		return NULL;
	}
	const struct estimate *estimate = termEstimate(term);
	return estimate->kind == ESTIMATE_JOIN || (estimateIsOfValues(estimate) && estimate->cursor == item->iCursor) ? estimate : NULL;
}

static bool estimateRange(WhereLoop *loop, WhereTerm *lower, WhereTerm *upper)
{
	WhereTerm *const terms[] = { lower, upper };
	const WhereTerm *first = lower != NULL ? lower : upper;
	WhereClause *clause = first->pWC;
	WhereInfo *where = clause->pWInfo;
	struct column_terms searched = { .share = 1 };
	for (int i = 0; i < ArraySize(terms); i++) {
		if (terms[i] != NULL) {
			const struct estimate *estimate = searchEstimate(loop, terms[i]);
			if (estimate == NULL) {
				return false;
			}
			columnTermsAdd(where->pParse, &searched, estimate);
		}
	}
	/* Each question has its classes. So the column's other bounds count too, and a search by one of two is merely said to cost double. */
	for (int i = 0; clause->nBase <= MOST_ESTIMATED_TERMS && i < clause->nBase; i++) {
		const struct estimate *other = termEstimate(&clause->a[i]);
		if (other->kind == ESTIMATE_RANGE && testSameColumn(other, &first->estimate) && isFilterOf(loop, &clause->a[i])) {
			columnTermsAdd(where->pParse, &searched, other);
		}
	}
	const bool lacks_bound = (lower == NULL && searched.range.low.exists) || (upper == NULL && searched.range.high.exists);
	const int share = shareAsLogEst(columnTermsShare(where->pParse, &searched));
	/* As in SQLite, a range has two rows at least, and each bound saves a little. */
	const int rows = MAX(loop->nOut + share, 10) + (lacks_bound ? 10 : 0);
	loop->nOut = (LogEst)MIN(rows, loop->nOut - (lower != NULL) - (upper != NULL));
	where->hasEstimates = true;
	return true;
}

/* The loop gets the rows for one value. The term has as many values as the LogEst listed says. */
static bool estimateEquality(WhereLoop *loop, WhereTerm *term, int listed)
{
	const SrcItem *item = summarizedItem(term->pWC, loop);
	const Index *index = loop->u.btree.pIndex;
	const int columns = loop->u.btree.nEq;
	if (item == NULL) {
		return false;
	}
	if (columns >= index->nColumn || (IsUniqueIndex(index) && columns >= index->nKeyCol && (loop->wsFlags & WHERE_COLUMN_NULL) == 0)) {
		loop->nOut = 0;
		return true;
	}
	/* The figures of an index know how its columns depend on each other. */
	if (index->hasStat1 && columns > 1) {
		const int rows = loop->nOut + index->aiRowLogEst[columns] - index->aiRowLogEst[columns - 1] + (term->eOperator & WO_ISNULL ? 10 : 0);
		loop->nOut = (LogEst)MAX(rows, 0);
		return true;
	}
	const struct estimate *estimate = searchEstimate(loop, term);
	if (estimate == NULL || estimate->kind == ESTIMATE_RANGE) {
		return false;
	}
	if (estimate->kind == ESTIMATE_SHARE) {
		const bool is_common = shareAsLogEst(estimate->share) - listed >= COMMON_SHARE;
		/* They also count an ordinary value better, and its samples are exact. */
		if (index->hasStat1 && (!is_common || index->nSample > 0)) {
			return false;
		}
		term->isCommon = is_common;
	}
	/* A common value may have become rare, so its index must still win against a scan. That of a join must also win against it. */
	const double most = estimate->kind == ESTIMATE_JOIN && index->hasStat1 ? 0.25 : 0.5;
	const int rows = (columns == 1 ? trueRows(item->pSTab, loop->nOut) : loop->nOut) + shareAsLogEst(MIN(estimate->share, most)) - listed;
	loop->nOut = (LogEst)MAX(rows, 0);
	term->pWC->pWInfo->hasEstimates = true;
	return true;
}

/* Whether a loop takes the rows of many values of its index's first column, one value after the other */
static bool visitsManyValues(const WhereLoop *loop, const struct column_summary *first)
{
	if (loop->nSkip > 0 || first->figures[SUMMARY_DISTINCT] <= FEW_VALUES) {
		return false;
	}
	return loop->u.btree.nEq == 0 || loop->aLTerm[0]->estimate.kind == ESTIMATE_JOIN;
}

static double costOfMisses(const Table *table)
{
	return COST_OF_A_MISS * (1 - CACHED_ROWS / MAX(table->pSummaries->figures[SUMMARY_ROWS], CACHED_ROWS));
}

/* Returns the column of an outer loop whose values a loop looks up in a key, or NULL. */
static const struct column_summary *lookedUpColumn(const WhereInfo *where, const WhereLoop *loop)
{
	WhereTerm *term = (loop->wsFlags & WHERE_ONEROW) != 0 && loop->nSkip == 0 ? loop->aLTerm[0] : NULL;
	if (term == NULL || term->pExpr->pRight == NULL || termEstimate(term)->kind != ESTIMATE_JOIN) {
		return NULL;
	}
	return testedColumn(where, term->pExpr->pRight).summary;
}

/* The rows of a loop come in the order of this column. Each that is far from the last one has this cost. */
static void chargeJumps(WhereLoop *loop, const struct column_summary *order, double cost)
{
	if (cost > 1) {
		const int jumps = loop->nOut + shareAsLogEst(order->figures[SUMMARY_SCATTER]);
		loop->rRun = sqlite3LogEstAdd(loop->rRun, (LogEst)(jumps + sqlite3LogEstFromDouble(cost)));
	}
}

/* The table is said to have these rows. The loop has its cost, and the rows that it finds before any filter. */
static void estimateReading(WhereClause *clause, WhereLoop *loop, LogEst said)
{
	const SrcItem *item = summarizedItem(clause, loop);
	if (item == NULL || (loop->wsFlags & WHERE_VIRTUALTABLE) != 0) {
		return;
	}
	const Index *index = (loop->wsFlags & (WHERE_INDEXED | WHERE_IDX_ONLY | WHERE_ONEROW)) == WHERE_INDEXED ? loop->u.btree.pIndex : NULL;
	const struct column_summary *first = index != NULL && index->aiColumn[0] >= 0 ? summaryOf(item->pSTab, index->aiColumn[0]) : NULL;
	const struct column_summary *looked_up = lookedUpColumn(clause->pWInfo, loop);
	if (first != NULL && visitsManyValues(loop, first)) {
		chargeJumps(loop, first, COST_OF_A_JUMP + costOfMisses(item->pSTab));
	} else if (looked_up != NULL) {
		/* SQLite has charged the search itself. */
		chargeJumps(loop, looked_up, costOfMisses(item->pSTab));
	}
	const LogEst rows = trueRows(item->pSTab, said);
	if (rows < said) {
		loop->nOut = loop->u.btree.nEq == 0 ? (LogEst)MAX(loop->nOut + rows - said, 0) : MIN(loop->nOut, rows);
		clause->pWInfo->hasEstimates = true;
	}
}

/* SQLite expects 20 rows from each search of an automatic index, whatever else the statement asks of its table. */
static void estimateAutomaticIndex(WhereClause *clause, WhereLoop *loop, Bitmask before)
{
	WhereTerm *term = loop->aLTerm[0];
	const SrcItem *item = summarizedItem(clause, loop);
	if (item == NULL || (termEstimate(term)->kind != ESTIMATE_JOIN && term->estimate.kind != ESTIMATE_SHARE)) {
		return;
	}
	const LogEst rows = item->pSTab->nRowLogEst;
	loop->nOut = (LogEst)MAX(trueRows(item->pSTab, rows) + shareAsLogEst(term->estimate.share), 0);
	loop->prereq = before | term->prereqRight;
	loop->wsFlags = 0;
	whereLoopOutputAdjust(clause, loop, rows);
	clause->pWInfo->hasEstimates = true;
}

/*
 * Returns how often a loop runs behind a path. If the path were wrongly expected to have a row or two, a large table would be read
 * completely for each of its rows. So a loop that does not search by the path's rows, or builds an index to do so, expects more.
 */
static LogEst estimateRepeats(const WhereInfo *where, const WherePath *path, int length, const WhereLoop *loop)
{
	if (!where->hasEstimates || path->nRow >= DOUBTED_ROWS || (loop->wsFlags & WHERE_ONEROW) != 0 ||
	    where->pTabList->a[loop->iTab].pSTab->nRowLogEst <= SMALL_TABLE) {
		return path->nRow;
	}
	for (int i = 0; (loop->wsFlags & WHERE_AUTO_INDEX) == 0 && i < loop->nLTerm; i++) {
		if (loop->aLTerm[i] != NULL && (loop->aLTerm[i]->prereqAll & path->maskLoop) != 0) {
			return path->nRow;
		}
	}
	for (int i = 0; i < length; i++) {
		if ((path->aLoop[i]->wsFlags & WHERE_ONEROW) == 0 && path->aLoop[i]->nOut < where->pTabList->a[path->aLoop[i]->iTab].pSTab->nRowLogEst) {
			return DOUBTED_ROWS;
		}
	}
	return path->nRow;
}

/* The same doubt goes to those who read the result: an outer query, and the subqueries that run for each row. */
static void estimatesFinish(WhereInfo *where)
{
	if (where->hasEstimates && where->nLevel > 0 && (where->a[0].pWLoop->wsFlags & WHERE_ONEROW) == 0) {
		where->nRowOut = MAX(where->nRowOut, DOUBTED_ROWS - 20);
	}
}

#endif
