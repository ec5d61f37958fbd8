#ifndef DQLITE4J_KEPT_PLANS_IMPL_H
#define DQLITE4J_KEPT_PLANS_IMPL_H

/* Implements the part of kept_plans.h that chooses among the programs of a statement. */

enum {
	MOST_SPARE_PROGRAMS = 7,
	/* of all spares of a statement, which then take about 100 kB */
	MOST_SPARE_STEPS = 3000,
};

static int keptPlansAreUsed(const sqlite3 *db)
{
	/* The classes of texts are those of their bytes. */
	return PLANNER_USES(db, PLANNER_KEPT_PLANS) && ENC(db) == SQLITE_UTF8;
}

static void keptPlansDeleteSpares(Vdbe **first)
{
	Vdbe *spare = *first;
	*first = NULL;
	if (spare != NULL) {
		sqlite3VdbeDelete(spare);
	}
}

static void keptPlansClear(Vdbe *statement)
{
	/* SQLite also pretends to delete a statement, to measure it. */
	if (statement->db->pnBytesFreed == NULL) {
		planAssumptionsDelete(statement->db, statement->kept.assumptions);
		keptPlansDeleteSpares(&statement->kept.spare);
	}
}

/* The spare has just been swapped with the statement, so it has the list of the others. */
static void keptPlansPutFirst(Vdbe *statement, Vdbe *spare)
{
	assert(statement->kept.spare == NULL && spare->eVdbeState == VDBE_READY_STATE);
	statement->kept.spare = spare;
	spare->kept.isMisfit = 0;
}

static int keptPlansChoose(Vdbe *statement)
{
	statement->kept.isMisfit = 0;
	if (statement->eVdbeState == VDBE_RUN_STATE || statement->expired || (statement->prepFlags & SQLITE_PREPARE_SAVESQL) == 0) {
		return 1;
	}
	if (statement->eVdbeState == VDBE_HALT_STATE || statement->rc != SQLITE_OK) {
		sqlite3_reset((sqlite3_stmt *)statement);
	}
	if (planAssumptionsHold(statement->kept.assumptions, statement)) {
		return 1;
	}
	if (statement->explain) {
		return 0;
	}
	for (Vdbe **link = &statement->kept.spare; *link != NULL; link = &(*link)->kept.spare) {
		Vdbe *spare = *link;
		if (planAssumptionsHold(spare->kept.assumptions, statement)) {
			*link = spare->kept.spare;
			spare->kept.spare = NULL;
			sqlite3VdbeSwap(spare, statement);
			statement->aCounter[SQLITE_STMTSTATUS_REPREPARE]--;
			sqlite3TransferBindings((sqlite3_stmt *)spare, (sqlite3_stmt *)statement);
			keptPlansPutFirst(statement, spare);
			return 1;
		}
	}
	statement->kept.isMisfit = 1;
	return 0;
}

static void keptPlansLeaveConnection(Vdbe *spare)
{
	*spare->ppVPrev = spare->pVNext;
	if (spare->pVNext != NULL) {
		spare->pVNext->ppVPrev = spare->ppVPrev;
	}
	spare->pVNext = NULL;
	spare->ppVPrev = &spare->pVNext;
}

static void keptPlansTrim(Vdbe *statement)
{
	Vdbe **link = &statement->kept.spare;
	for (int programs = 0, steps = 0; *link != NULL && programs < MOST_SPARE_PROGRAMS; programs++) {
		steps += (*link)->nOp;
		if (steps > MOST_SPARE_STEPS) {
			break;
		}
		link = &(*link)->kept.spare;
	}
	keptPlansDeleteSpares(link);
}

static void keptPlansRetire(Vdbe *statement, Vdbe *old)
{
	if (!old->kept.isMisfit || old->expired || old->explain) {
		sqlite3VdbeFinalize(old);
	} else if (planAssumptionsHaveOneValue(old->kept.assumptions)) {
		statement->kept.spare = old->kept.spare;
		old->kept.spare = NULL;
		sqlite3VdbeFinalize(old);
	} else {
		keptPlansLeaveConnection(old);
		keptPlansPutFirst(statement, old);
		keptPlansTrim(statement);
	}
}

#endif
