#ifndef DQLITE4J_KEPT_PLANS_H
#define DQLITE4J_KEPT_PLANS_H

/*
 * A prepared statement keeps its plans when its parameters change.
 *
 * If the planner has looked at a parameter, SQLite compiles the statement again after each binding, even of the same value. Here
 * the planner notes what it has assumed instead: that the value is in some class. Before a statement runs, its values are
 * classified. If they fit neither its program nor a spare one, it is compiled again, and the old program becomes a spare.
 *
 *   the planner looks at         class                                            in the program
 *   LIMIT and OFFSET             their magnitude                                  read when it runs
 *   a column with common values  the magnitude of the rows that the values have   read when it runs
 *   a partial index              whether the value is the one in its condition    relies on the class
 *   a pattern                    whether it has a prefix                          a GLOB computes its bounds when it runs
 *
 * The rules:
 *
 * 1. A program is right for all values of its classes. If SQLite builds a value into it, the class has only that value.
 * 2. A spare is not in the connection's list of statements, so nothing expires it. It ends with the program that is in use: when
 *    that has expired, or has met another schema.
 * 3. An assumption has no pointer into the schema, which may be gone before the program learns of that.
 *
 * This header is a part of sqliteInt.h.
 */

typedef struct PlanAssumption PlanAssumption;

/* A field of Vdbe */
typedef struct KeptPlans {
	PlanAssumption *assumptions;
	/* the one that was used last, which has the next */
	Vdbe *spare;
	/* whether the only reason to compile the statement again is that its values fit no program */
	u8 isMisfit;
} KeptPlans;

static int keptPlansAreUsed(const sqlite3 *db);

/* Returns about the sum of a LIMIT and an OFFSET, which may be NULL, or -1 if there is no limit or it is unknown. */
static i64 keptPlansAssumeRows(Parse *parse, const Expr *limit, const Expr *offset);

/* The comparison is an equality or a list of IN on the first column of an index with samples. */
static void keptPlansAssumeFrequency(Parse *parse, Index *index, const Expr *comparison);

static void keptPlansAssumeComparison(const Parse *parse, int parameter, const sqlite3_value *constant);

/* The call is a LIKE or GLOB whose pattern is this parameter. */
static void keptPlansAssumePattern(Parse *parse, Expr *call, int parameter);

/* Replaces the bounds of the call's prefix with expressions of its parameter, and returns whether it has. */
static int keptPlansComputeBounds(Parse *parse, Expr *call, Expr **lower, Expr **upper);

/* Makes a blob of a computed bound in the second pass over a range, as OP_String does with a constant one. */
static void keptPlansCastBound(Vdbe *program, u32 passCounter, int bound);

static void keptPlansRegisterFunctions(void);

/* Gives the statement a program that fits its values, and returns whether there is one. */
static int keptPlansChoose(Vdbe *statement);

/* Takes the program that compiling again has replaced, and keeps or finalizes it. */
static void keptPlansRetire(Vdbe *statement, Vdbe *old);

static void keptPlansClear(Vdbe *statement);

#endif
