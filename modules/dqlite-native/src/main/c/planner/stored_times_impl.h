#ifndef DQLITE4J_STORED_TIMES_IMPL_H
#define DQLITE4J_STORED_TIMES_IMPL_H

/* Implements stored_times.h. */

#include "stored_times.h"

static stored_time_spelling *storedTimeSpelling;

void stored_times_ask(stored_time_spelling *spell)
{
	storedTimeSpelling = spell;
}

static inline int storedTimeIsNoNumber(const Mem *value)
{
	const char *text = value->z;
	return value->n > 4 && value->enc == SQLITE_UTF8 && text[4] == '-' && sqlite3Isdigit(text[0]) && sqlite3Isdigit(text[1]) &&
	       sqlite3Isdigit(text[2]) && sqlite3Isdigit(text[3]);
}

/* The call is the last step of the program. */
static void storedTimesNoteCall(Parse *parse, const Expr *call)
{
	int digits;
	if (storedTimeSpelling != NULL && !parse->db->mallocFailed && ENC(parse->db) == SQLITE_UTF8 && isCall(call, "dqlite_convert", 4) &&
	    (isText(listItem(call, 1), "utc") || isText(listItem(call, 1), "wall")) &&
	    sqlite3ExprIsInteger(listItem(call, 2), &digits, NULL) && digits < 0) {
		const VdbeOp *step = sqlite3VdbeGetLastOp(parse->pVdbe);
		assert(step->p4type == P4_FUNCCTX);
		step->p4.pCtx->spellsTime = 1;
	}
}

/* Returns whether it has given the answer. The first call finds no room in its register, which the function then allocates. */
static inline int storedTimeAnswer(sqlite3_context *call)
{
	const Mem *time = call->argv[0];
	Mem *answer = call->pOut;
	/* Its text may be borrowed from the last answer. */
	if ((time->flags & MEM_AffMask) != MEM_Str || answer->szMalloc <= COMPARED_TIME_LENGTH || VdbeMemDynamic(answer) ||
	    time->z == answer->zMalloc || !storedTimeSpelling(time->z, time->n, answer->zMalloc)) {
		return 0;
	}
	answer->z = answer->zMalloc;
	answer->z[COMPARED_TIME_LENGTH] = '\0';
	answer->n = COMPARED_TIME_LENGTH;
	answer->enc = SQLITE_UTF8;
	answer->flags = MEM_Str | MEM_Term;
	return 1;
}

#endif
