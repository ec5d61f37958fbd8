#ifndef DQLITE4J_PLANNER_EDITS_H
#define DQLITE4J_PLANNER_EDITS_H

/*
 * Our edits of SQLite's planner. None may change an answer, and tests show that by running a query with and without each:
 *
 *   SELECT dqlite_planner_edits()                 the names of those that this connection uses, with commas
 *   SELECT dqlite_planner_edits('hashed_groups')  from now on it uses only these. An unknown name is an error
 *
 * This header is a part of sqliteInt.h, so each hook can ask PLANNER_USES.
 */

/* Their names are in planner_edits_impl.h. */
enum planner_edit {
	PLANNER_LIMIT_COSTS,
	PLANNER_KEPT_PLANS,
	PLANNER_HASHED_GROUPS,
	PLANNER_COLUMN_STATISTICS,
	PLANNER_EDITS
};

#define PLANNER_USES(db, edit) (((db)->mPlannerEditsOff & (1u << (edit))) == 0)

static int plannerRegisterSwitch(sqlite3 *db);

#endif
