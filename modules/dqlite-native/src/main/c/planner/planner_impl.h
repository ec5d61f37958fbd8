#ifndef DQLITE4J_PLANNER_IMPL_H
#define DQLITE4J_PLANNER_IMPL_H

/* The hooks of our edits of the planner. This file becomes a part of SQLite's amalgamation, after all of SQLite. */

/* LIMIT */
#include "pattern_bounds_impl.h"
#include "plan_assumptions_impl.h"
#include "kept_plans_impl.h"
#include "limit_costs_impl.h"

/* Hashes */
#include "hash_costs_impl.h"
#include "hash_programs_impl.h"
#include "hashed_lists_impl.h"

/* Statistics, each file on those before it */
#include "column_summary_impl.h"
#include "answer_classes_impl.h"
#include "term_estimates_impl.h"
#include "loop_estimates_impl.h"

/* The work for each row */
#include "near_rows_impl.h"
#include "stored_times_impl.h"

/* The switch for tests */
#include "planner_edits_impl.h"

#endif
