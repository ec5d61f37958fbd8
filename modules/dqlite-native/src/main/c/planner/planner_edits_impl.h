#ifndef DQLITE4J_PLANNER_EDITS_IMPL_H
#define DQLITE4J_PLANNER_EDITS_IMPL_H

/* Implements planner_edits.h. */

static const char *const plannerEditNames[PLANNER_EDITS] = {
	[PLANNER_LIMIT_COSTS] = "limit_costs",
	[PLANNER_KEPT_PLANS] = "kept_plans",
	[PLANNER_HASHED_GROUPS] = "hashed_groups",
	[PLANNER_COLUMN_STATISTICS] = "column_statistics",
};

/* Returns PLANNER_EDITS if there is none. */
static int plannerEditNamed(const char *name, size_t length)
{
	int edit = 0;
	while (edit < PLANNER_EDITS && (strlen(plannerEditNames[edit]) != length || memcmp(plannerEditNames[edit], name, length) != 0)) {
		edit++;
	}
	return edit;
}

static void plannerListEdits(sqlite3_context *context, int count, sqlite3_value **arguments)
{
	sqlite3 *db = sqlite3_context_db_handle(context);
	sqlite3_str names;
	UNUSED_PARAMETER2(count, arguments);
	sqlite3StrAccumInit(&names, NULL, NULL, 0, SQLITE_MAX_LENGTH);
	for (int edit = 0; edit < PLANNER_EDITS; edit++) {
		if (PLANNER_USES(db, edit)) {
			sqlite3_str_appendf(&names, "%s%s", names.nChar > 0 ? "," : "", plannerEditNames[edit]);
		}
	}
	sqlite3ResultStrAccum(context, &names);
}

static void plannerChooseEdits(sqlite3_context *context, int count, sqlite3_value **arguments)
{
	sqlite3 *db = sqlite3_context_db_handle(context);
	const char *name = (const char *)sqlite3_value_text(arguments[0]);
	u32 off = ~0u;
	while (name != NULL && *name != '\0') {
		const size_t length = strcspn(name, ",");
		const int edit = plannerEditNamed(name, length);
		if (edit == PLANNER_EDITS) {
			sqlite3_result_error(context, "no such edit of the planner", -1);
			return;
		}
		off &= ~(1u << edit);
		name += length + (name[length] == ',');
	}
	db->mPlannerEditsOff = off;
	/* This statement runs to its end, and the others are compiled again. */
	sqlite3ExpirePreparedStatements(db, 1);
	plannerListEdits(context, count, arguments);
}

static int plannerRegisterSwitch(sqlite3 *db)
{
	const int flags = SQLITE_UTF8 | SQLITE_DIRECTONLY;
	const int rc = sqlite3CreateFunc(db, "dqlite_planner_edits", 0, flags, NULL, plannerListEdits, NULL, NULL, NULL, NULL, NULL);
	return rc != SQLITE_OK ? rc : sqlite3CreateFunc(db, "dqlite_planner_edits", 1, flags, NULL, plannerChooseEdits, NULL, NULL, NULL, NULL, NULL);
}

#endif
