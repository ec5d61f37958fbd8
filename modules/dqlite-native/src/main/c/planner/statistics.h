#ifndef DQLITE4J_STATISTICS_H
#define DQLITE4J_STATISTICS_H

/*
 * Tells the planner which share of a table's rows a condition keeps (docs/project/decisions/statistics.md).
 *
 *   column_summary_impl.h   loads what the leader has stored about a column, and answers questions with it
 *   answer_classes_impl.h   gives a statement another plan if its parameters change an answer by much
 *   term_estimates_impl.h   finds the question that a condition asks
 *   loop_estimates_impl.h   turns the answers into the rows of the planner's loops
 *
 * Nothing here decides which rows a statement finds. So a wrong figure, or a condition that is misread, can only cost time.
 *
 * This header is a part of sqliteInt.h.
 */

struct WhereClause;
struct WhereLoop;
struct WherePath;
struct WhereTerm;

/* The key of a value that is known before a statement runs: that of a parameter or of the clock, plus a constant. */
struct operand {
	double constant;
	int parameter; /* its number, or 0 */
	bool is_clock; /* with a parameter: only if that is NULL */
	bool is_known;
};

struct bound {
	struct operand value;
	bool exists;
	bool is_inclusive;
};

/* How many rows have a value within these bounds? One about a single value only has the lower bound. */
struct question {
	const struct column_summary *summary;
	struct bound low;
	struct bound high;
	bool is_range;
};

/* What is known of a condition. It is a field of WhereTerm, and begins as zeros. */
struct estimate {
	enum { ESTIMATE_NOT_MADE, ESTIMATE_NONE, ESTIMATE_SHARE, ESTIMATE_RANGE, ESTIMATE_JOIN } kind;
	int cursor;		  /* with question.summary, the one column that it tests, if there is one */
	struct question question; /* its bounds only for a range, which is answered together with the others on its column */
	double share;		  /* for the last kinds but a range */
};

static int summariesRegisterKey(sqlite3 *db);
static int summariesLoad(sqlite3 *db, int database);
static void summariesFree(sqlite3 *db, Table *table);
static void summariesDelete(Parse *parse, const char *database, const Table *table);

static void estimateReading(struct WhereClause *clause, struct WhereLoop *loop, LogEst said);
static bool estimateFilter(struct WhereClause *clause, struct WhereLoop *loop, struct WhereTerm *term);
static bool estimateRange(struct WhereLoop *loop, struct WhereTerm *lower, struct WhereTerm *upper);
static bool estimateEquality(struct WhereLoop *loop, struct WhereTerm *term, int listed);
static void estimateAutomaticIndex(struct WhereClause *clause, struct WhereLoop *loop, Bitmask before);
static LogEst estimateRepeats(const WhereInfo *where, const struct WherePath *path, int length, const struct WhereLoop *loop);
static void estimatesFinish(WhereInfo *where);

#endif
