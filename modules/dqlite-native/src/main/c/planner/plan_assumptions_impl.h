#ifndef DQLITE4J_PLAN_ASSUMPTIONS_IMPL_H
#define DQLITE4J_PLAN_ASSUMPTIONS_IMPL_H

/* Implements the part of kept_plans.h that notes what the planner assumes of parameters, and classifies their values. */

/* Returns the class of a statement's values. The statement is NULL while it is compiled for the first time, without any. */
typedef int PlanClassifier(const PlanAssumption *assumption, Vdbe *statement);

struct PlanAssumption {
	PlanAssumption *next;
	PlanClassifier *classify;
	int assumed;
	/* whether the class has only one value, so that a spare is unlikely to be used again */
	u8 hasOneValue;
	/* Each classifier uses some of these. */
	i64 constantRows;
	sqlite3_value *constant;
	char *indexName;
	KeyInfo *key;
	char affinity;
	PatternUse pattern;
	void *detail;
	int count;
	int parameters[];
};

enum {
	/* A class of limits spans a factor of 8, and one of frequencies a factor of 4. These are values of LogEst. */
	LIMIT_CLASS_WIDTH = 30,
	FREQUENCY_CLASS_WIDTH = 20,
	/* A statement that has no values yet is planned for a page. */
	USUAL_LIMIT = 20,
	NO_LIMIT = -1,
};

static void planAssumptionsDelete(sqlite3 *db, PlanAssumption *first)
{
	while (first != NULL) {
		PlanAssumption *next = first->next;
		sqlite3ValueFree(first->constant);
		sqlite3DbFree(db, first->indexName);
		sqlite3DbFree(db, first->detail);
		sqlite3KeyInfoUnref(first->key);
		sqlite3DbFree(db, first);
		first = next;
	}
}

static int planAssumptionsHold(const PlanAssumption *first, Vdbe *statement)
{
	while (first != NULL && first->classify(first, statement) == first->assumed) {
		first = first->next;
	}
	return first == NULL;
}

static int planAssumptionsHaveOneValue(const PlanAssumption *first)
{
	while (first != NULL && !first->hasOneValue) {
		first = first->next;
	}
	return first != NULL;
}

/* If an allocation fails here or in the caller, so does the compilation. */
static PlanAssumption *planAssumptionNew(const Parse *parse, PlanClassifier *classify, int mostParameters)
{
	PlanAssumption *assumption = sqlite3DbMallocZero(parse->db, sizeof *assumption + sizeof(int) * (size_t)mostParameters);
	if (assumption != NULL) {
		assumption->classify = classify;
	}
	return assumption;
}

/* Takes the assumption, and returns the class of the values for which the statement is compiled. */
static int planAssume(const Parse *parse, PlanAssumption *assumption)
{
	if (parse->db->mallocFailed) {
		planAssumptionsDelete(parse->db, assumption);
		return -1;
	}
	const int assumed = assumption->classify(assumption, parse->pReprepare);
	if (keptPlansAreUsed(parse->db)) {
		assumption->assumed = assumed;
		assumption->next = parse->pVdbe->kept.assumptions;
		parse->pVdbe->kept.assumptions = assumption;
	} else {
		for (int i = 0; i < assumption->count; i++) {
			sqlite3VdbeSetVarmask(parse->pVdbe, assumption->parameters[i]);
		}
		planAssumptionsDelete(parse->db, assumption);
	}
	return assumed;
}

static const Mem *planValue(const PlanAssumption *assumption, const Vdbe *statement, int position)
{
	assert(position < assumption->count && assumption->parameters[position] <= statement->nVar);
	return &statement->aVar[assumption->parameters[position] - 1];
}

/* LIMIT and OFFSET. Without constant rows, the first parameter is the limit. */

static int planClassifyRows(const PlanAssumption *assumption, Vdbe *statement)
{
	i64 rows = assumption->constantRows;
	for (int i = 0; statement != NULL && i < assumption->count; i++) {
		const Mem *value = planValue(assumption, statement, i);
		if ((value->flags & MEM_Int) != 0 && value->u.i > 0) {
			rows += MIN(value->u.i, 0x7fffffff);
		} else if (rows == 0) {
			return NO_LIMIT;
		}
	}
	return sqlite3LogEst((u64)(rows > 0 ? rows : USUAL_LIMIT)) / LIMIT_CLASS_WIDTH;
}

/* The driver writes coalesce(n, -1) for what may be NULL, and for what the planners of other engines must not see. */
static const Expr *planCountOf(const Expr *term)
{
	const int isCoalesce = term != NULL && term->op == TK_FUNCTION && sqlite3StrICmp(term->u.zToken, "coalesce") == 0;
	return isCoalesce && term->x.pList != NULL ? term->x.pList->a[0].pExpr : term;
}

static i64 keptPlansAssumeRows(Parse *parse, const Expr *limit, const Expr *offset)
{
	const Expr *terms[] = { planCountOf(limit), planCountOf(offset) };
	int parameters[ArraySize(terms)];
	int count = 0;
	i64 rows = 0;
	int offsetRows = 0;
	for (int i = 0; i < ArraySize(terms) && terms[i] != NULL; i++) {
		int constant;
		if (terms[i]->op == TK_VARIABLE && (parse->db->flags & SQLITE_EnableQPSG) == 0) {
			parameters[count++] = terms[i]->iColumn;
		} else if (!sqlite3ExprIsInteger(terms[i], &constant, NULL) || (i == 0 && constant <= 0)) {
			return NO_LIMIT;
		} else if (i == 0) {
			rows = constant;
		} else {
			offsetRows = MAX(constant, 0);
		}
	}
	if (count == 0) {
		return rows + offsetRows;
	}
	PlanAssumption *assumption = planAssumptionNew(parse, planClassifyRows, count);
	if (assumption == NULL) {
		return NO_LIMIT;
	}
	assumption->constantRows = rows;
	assumption->count = count;
	memcpy(assumption->parameters, parameters, sizeof(int) * (size_t)count);
	const int magnitude = planAssume(parse, assumption);
	/* The middle of the class, so that the plan does not depend on which value came first. */
	return magnitude < 0 ? NO_LIMIT : offsetRows + (i64)sqlite3LogEstToInt((LogEst)(magnitude * LIMIT_CLASS_WIDTH + LIMIT_CLASS_WIDTH / 2));
}

/* Common values */

/* Returns 0 if the value is no sample. That is also the result of a failed allocation, and only costs a worse plan. */
static tRowcnt planRowsOfSample(const PlanAssumption *assumption, const Index *index, const Mem *value)
{
	Mem converted;
	sqlite3VdbeMemInit(&converted, value->db, MEM_Null);
	sqlite3VdbeMemShallowCopy(&converted, value, MEM_Ephem);
	converted.db = NULL;
	sqlite3ValueApplyAffinity(&converted, (u8)assumption->affinity, SQLITE_UTF8);
	UnpackedRecord probe = { .pKeyInfo = assumption->key, .aMem = &converted, .nField = 1 };
	tRowcnt rows = 0;
	for (int low = 0, high = index->nSample; low < high;) {
		const int middle = (low + high) / 2;
		const IndexSample *sample = &index->aSample[middle];
		const int order = sqlite3VdbeRecordCompare(sample->n, sample->p, &probe);
		if (order == 0) {
			rows = sample->anEq[0];
			break;
		}
		if (order < 0) {
			low = middle + 1;
		} else {
			high = middle;
		}
	}
	sqlite3VdbeMemRelease(&converted);
	return rows;
}

static int planClassifyFrequency(const PlanAssumption *assumption, Vdbe *statement)
{
	const Index *index = statement != NULL ? sqlite3FindIndex(statement->db, assumption->indexName, NULL) : NULL;
	tRowcnt rows = 0;
	for (int i = 0; index != NULL && i < assumption->count; i++) {
		rows += planRowsOfSample(assumption, index, planValue(assumption, statement, i));
	}
	return rows == 0 ? 0 : 1 + sqlite3LogEst(rows) / FREQUENCY_CLASS_WIDTH;
}

static void keptPlansAssumeFrequency(Parse *parse, Index *index, const Expr *comparison)
{
	if (!keptPlansAreUsed(parse->db) || (parse->db->flags & SQLITE_EnableQPSG) != 0) {
		return;
	}
	const ExprList *list = comparison->op == TK_IN ? comparison->x.pList : NULL;
	const int values = list != NULL ? list->nExpr : 1;
	PlanAssumption *assumption = planAssumptionNew(parse, planClassifyFrequency, values);
	for (int i = 0; assumption != NULL && i < values; i++) {
		const Expr *value = sqlite3ExprSkipCollate(list != NULL ? list->a[i].pExpr : comparison->pRight);
		if (value != NULL && value->op == TK_VARIABLE) {
			assumption->parameters[assumption->count++] = value->iColumn;
		}
	}
	if (assumption != NULL && assumption->count > 0) {
		assumption->indexName = sqlite3DbStrDup(parse->db, index->zName);
		assumption->affinity = sqlite3IndexColumnAffinity(parse->db, index, 0);
		assumption->key = sqlite3KeyInfoOfIndex(parse, index);
	}
	if (assumption != NULL && assumption->key != NULL) {
		planAssume(parse, assumption);
	} else {
		planAssumptionsDelete(parse->db, assumption);
	}
}

/* One value, as in the condition of a partial index */

static int planClassifyEquality(const PlanAssumption *assumption, Vdbe *statement)
{
	return statement != NULL && (planValue(assumption, statement, 0)->flags & MEM_Null) == 0 &&
	       sqlite3MemCompare(planValue(assumption, statement, 0), assumption->constant, NULL) == 0;
}

static void planAssumeEquality(const Parse *parse, int parameter, const sqlite3_value *constant, u8 hasOneValue)
{
	PlanAssumption *assumption = planAssumptionNew(parse, planClassifyEquality, 1);
	if (assumption == NULL) {
		return;
	}
	assumption->parameters[assumption->count++] = parameter;
	assumption->hasOneValue = hasOneValue;
	assumption->constant = sqlite3_value_dup(constant);
	if (assumption->constant == NULL) {
		sqlite3OomFault(parse->db);
	}
	planAssume(parse, assumption);
}

static void keptPlansAssumeComparison(const Parse *parse, int parameter, const sqlite3_value *constant)
{
	planAssumeEquality(parse, parameter, constant, 0);
}

/* Patterns */

static int planClassifyPattern(const PlanAssumption *assumption, Vdbe *statement)
{
	return statement != NULL ? patternPrefixOf(&assumption->pattern, planValue(assumption, statement, 0)) : PREFIX_NONE;
}

static void keptPlansAssumePattern(Parse *parse, Expr *call, int parameter)
{
	PlanAssumption *assumption = planAssumptionNew(parse, planClassifyPattern, 1);
	if (assumption == NULL) {
		return;
	}
	assumption->parameters[assumption->count++] = parameter;
	assumption->pattern = patternUseOf(parse->db, call);
	if (planAssume(parse, assumption) == PREFIX_BUILT_IN) {
		planAssumeEquality(parse, parameter, &parse->pReprepare->aVar[parameter - 1], 1);
	}
}

#endif
