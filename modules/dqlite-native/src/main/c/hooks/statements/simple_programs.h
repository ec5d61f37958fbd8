#ifndef DQLITE4J_SIMPLE_PROGRAMS_H
#define DQLITE4J_SIMPLE_PROGRAMS_H

#include <sqlite3.h>

#include "statement_pace.h"

/*
 * Finds out whether the program of a statement may run on the thread of Raft. No step of it may take long, and none may call a
 * virtual table, which can write during a query. A write must also have no loop, because it can't be broken off without
 * its transaction.
 */
enum program_cost program_examine(sqlite3_stmt *stmt);

#endif
