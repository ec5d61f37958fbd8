#ifndef DQLITE4J_HASHED_GROUPS_H
#define DQLITE4J_HASHED_GROUPS_H

/*
 * GROUP BY and DISTINCT put a hash table in front of their sorter or b-tree. It belongs to that cursor, and ends with it.
 * This header is a part of sqliteInt.h.
 *
 * DISTINCT looks into the table first. Keys that it has no room for go to the b-tree.
 *
 * GROUP BY keeps the accumulators of each group in the table, and sorts only the group's first row. The code that accumulates
 * a row, the "step", stands once in the program. It reads the row from registers, and both loops use it:
 *
 *   scan:    the row goes to the registers
 *            HashGroup    swaps the group's accumulators in, and goes to the step. Without a group, it goes on
 *   sort:    MakeRecord, SorterInsert
 *   next:    Next, to scan
 *
 *   output:  SorterData. If the key has changed, return the last group and reset the accumulators
 *            HashResume   at the first row of a group that is in the table, takes its accumulators and skips the step
 *            the row goes to the registers
 *   step:    AggStep …
 *            HashStepped  during the scan, swaps the accumulators out, and goes to "sort" for a new group, or else to "next"
 *            SorterNext, to output
 *
 * So the sorter orders the groups as ever, and a group's first row gives it its spelling. Three rules keep the order of its rows:
 *
 * 1. The sorter is stable, so the first row of a group comes out first.
 * 2. A table that has refused one group for lack of room refuses all new ones. Their rows are all sorted.
 * 3. Once the accumulators have outgrown their room, the table takes no more rows at all. The later rows of its groups are
 *    sorted, and reach the accumulators after HashResume.
 *
 * The values that an aggregate with DISTINCT has seen during the scan are in the same table, in a scope of their group.
 */

#include <stdbool.h>

struct VdbeCursor;
struct sqlite3_value;

/* What an opcode has done with a key or a row */
enum hash_outcome {
	HASH_PASSED, /* nothing: it is left to the sorter or the b-tree */
	HASH_FOUND,
	HASH_ADDED,
	HASH_NO_MEMORY,
};

/* For compiling one GROUP BY. All zero if it has no hash. */
struct hashed_grouping {
	int row;          /* the first register of the row */
	int group_opcode; /* the address of HashGroup */
	int resumed;      /* the label behind the step */
};

static void hashCodeScan(Parse *parse, AggInfo *info, struct hashed_grouping *grouping, int distinctness, int row, int columns, int used);
static void hashCodeBeforeStep(Parse *parse, AggInfo *info, struct hashed_grouping *grouping, int key, int used);
static void hashCodeAfterStep(Parse *parse, AggInfo *info, const struct hashed_grouping *grouping);
static void hashCodeSortedColumn(Parse *parse, const AggInfo *info, int column, int target);
static int hashCodeSeen(Parse *parse, int cursor, int repeated, const ExprList *values, int first);
static int hashCodeSeenInGroup(Parse *parse, const AggInfo *info, int function, int distinctness, int repeated, int value);
static void hashCodeAdded(Parse *parse, int opcode);

static enum hash_outcome hashSeen(struct VdbeCursor *btree, struct sqlite3_value *values, int count);
static enum hash_outcome hashGroup(struct VdbeCursor *sorter, struct sqlite3_value *registers, const u32 *layout);
static enum hash_outcome hashSeenInGroup(struct VdbeCursor *sorter, struct sqlite3_value *value, int function);
static enum hash_outcome hashStepped(struct VdbeCursor *sorter, struct sqlite3_value *registers);
static enum hash_outcome hashResume(struct VdbeCursor *sorter, struct sqlite3_value *registers, int key);
static void hashForget(struct VdbeCursor *btree);
static void hashClose(struct VdbeCursor *cursor);

/* hashed_lists_impl.h. The search answers -1 if it leaves the key to the b-tree. */
static void hashCodeSearch(Parse *parse, int kind_of_btree);
static int hashSearch(struct VdbeCursor *btree, struct sqlite3_value *values, int count, int *is_found);

/* hash_costs_impl.h */
static void hashPlanGroups(Parse *parse, Select *select, const AggInfo *info, const SelectDest *destination, bool is_sorted_later);
static LogEst hashCostOfSorting(const WhereInfo *where, LogEst rows, LogEst cost_of_sort);
static LogEst hashCostOfLookups(const WhereInfo *where, LogEst cost);

#endif
