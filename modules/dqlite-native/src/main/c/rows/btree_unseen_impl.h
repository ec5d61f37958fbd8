#ifndef DQLITE4J_BTREE_UNSEEN_IMPL_H
#define DQLITE4J_BTREE_UNSEEN_IMPL_H

/*
 * A part of btree_traces_impl.h: the updates whose answer is the same whatever the pending commits have made of the values of their row.
 *
 * UPDATE counter SET n = n + 1 WHERE id = 1 counts one row for any n. The values that it reads are unseen: they only go into that row, and
 * whoever reads it meets the same mark. That holds if nothing can fail on them, so no constraint, index or trigger may use the new values,
 * and each is a constant, or its own column plus or minus a constant.
 *
 * The sum may pass through dqlite_convert, which refuses what is beyond the range of the column's type. The marks say by how much the
 * pending commits have moved the row's integers. If the function also accepts the sum that much lower and higher, it would have accepted
 * it on each state of the row, because a range has no gaps.
 */

static int traceNoteColumn(Walker *walker, Expr *node)
{
	walker->eCode &= node->op != TK_COLUMN;
	return WRC_Continue;
}

/* Whether it has neither a column nor a query */
static bool traceIsConstant(Expr *value)
{
	Walker walker = { .xExprCallback = traceNoteColumn, .xSelectCallback = sqlite3SelectWalkFail, .eCode = true };
	sqlite3WalkExpr(&walker, value);
	return walker.eCode != false;
}

static bool traceOnlyAdds(Expr *value, int column)
{
	if (value->op == TK_FUNCTION && sqlite3StrICmp(value->u.zToken, "dqlite_convert") == 0 && value->x.pList != NULL) {
		for (int i = 1; i < value->x.pList->nExpr; i++) {
			if (!traceIsConstant(value->x.pList->a[i].pExpr)) {
				return false;
			}
		}
		value = value->x.pList->a[0].pExpr;
	}
	return (value->op == TK_PLUS || value->op == TK_MINUS) && value->pLeft->op == TK_COLUMN && value->pLeft->iColumn == column &&
	       traceIsConstant(value->pRight);
}

/* `changed` has the place of each column in `values`, or -1, and `indexes` says which indexes change. */
static bool traceMayFailOnValues(const Table *table, const ExprList *values, int *changed, const int *indexes)
{
	/* A generated column counts as changed, but has no place. */
	if (!HasRowid(table) || (table->tabFlags & (TF_HasGenerated | TF_Strict)) != 0) {
		return true;
	}
	bool may_fail = false;
	for (const Index *index = table->pIndex; index != NULL; index = index->pNext) {
		may_fail |= *indexes++ != 0;
	}
	for (int i = 0; table->pCheck != NULL && i < table->pCheck->nExpr; i++) {
		may_fail |= sqlite3ExprReferencesUpdatedColumn(table->pCheck->a[i].pExpr, changed, false);
	}
	for (int i = 0; i < table->nCol; i++) {
		Expr *value = changed[i] >= 0 ? values->a[changed[i]].pExpr : NULL;
		may_fail |= value != NULL && !traceIsConstant(value) && !traceOnlyAdds(value, i);
	}
	return may_fail;
}

/* The caller knows that it has no trigger, foreign key, FROM or conflict clause. `from` is the first instruction after the WHERE. */
static void traceCodeUnseenValues(Parse *parse, const Table *table, int cursor, int from, const ExprList *values, int *changed, const int *indexes)
{
	if (parse->pToplevel != NULL || parse->nErr > 0 || parse->db->mallocFailed || traceMayFailOnValues(table, values, changed, indexes)) {
		return;
	}
	const int end = sqlite3VdbeCurrentAddr(parse->pVdbe);
	VdbeOp *ops = sqlite3VdbeGetOp(parse->pVdbe, 0);
	for (int at = from; at < end; at++) {
		ops[at].p5 |= ops[at].opcode == OP_Column && ops[at].p1 == cursor ? OPFLAG_UNSEEN : 0;
		for (int call = at + 1; (ops[at].opcode == OP_Add || ops[at].opcode == OP_Subtract) && call < end; call++) {
			ops[call].p5 |= ops[call].opcode == OP_Function && ops[call].p2 == ops[at].p3 ? OPFLAG_UNSEEN : 0;
		}
	}
}

static bool traceAcceptsSum(sqlite3_context *call, i64 sum, i64 distance)
{
	Mem *real = call->argv[0];
	Mem other;
	sqlite3VdbeMemInit(&other, real->db, MEM_Int);
	other.u.i = sum;
	if (sqlite3AddInt64(&other.u.i, distance)) {
		return false;
	}
	call->argv[0] = &other;
	call->pFunc->xSFunc(call, call->argc, call->argv);
	call->argv[0] = real;
	const bool accepts = call->isError <= 0;
	call->isError = 0;
	sqlite3VdbeMemRelease(&other);
	sqlite3VdbeMemSetNull(call->pOut);
	return accepts;
}

/* Before the function gets the real sum */
static void traceTryOtherSums(sqlite3 *db, sqlite3_context *call)
{
	struct tracer *tracer = db->pTracer;
	const Mem *sum = call->argv[0];
	if (tracer->row_changer > tracer->depends_on &&
	    ((sum->flags & MEM_Int) == 0 || tracer->row_spread >= ANY_SPREAD || !traceAcceptsSum(call, sum->u.i, (i64)tracer->row_spread) ||
	     !traceAcceptsSum(call, sum->u.i, -(i64)tracer->row_spread))) {
		tracer->depends_on = tracer->row_changer;
	}
}

#endif
