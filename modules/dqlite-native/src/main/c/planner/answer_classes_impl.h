#ifndef DQLITE4J_ANSWER_CLASSES_IMPL_H
#define DQLITE4J_ANSWER_CLASSES_IMPL_H

/*
 * An answer that depends on a parameter or on the clock is an assumption of its program (kept_plans.h). Its class is the
 * magnitude of the share, so a statement keeps its plan while a window of time moves on, or one rare value follows another.
 */

/* A LogEst: a class spans a factor of 4. */
#define SHARE_CLASS_WIDTH 20

/* Each one is checked before each run. The planner does not look at the parameters of further questions. */
#define MOST_ASSUMED_ANSWERS 32

static LogEst shareAsLogEst(double share)
{
	return (LogEst)(sqlite3LogEst((u64)(possibleShare(share) * 0x1p50)) - 500);
}

static int classifyAnswer(const PlanAssumption *assumption, Vdbe *statement)
{
	return -shareAsLogEst(questionAnswer(assumption->detail, statement)) / SHARE_CLASS_WIDTH;
}

/* The middle of the class, so that the plan does not depend on which value came first */
static double shareOfClass(int magnitude)
{
	return 0.5 / (double)((u64)1 << 2 * MAX(magnitude, 0));
}

static bool boundsAreSame(const struct bound *a, const struct bound *b)
{
	return a->exists == b->exists && a->is_inclusive == b->is_inclusive && a->value.is_known == b->value.is_known &&
	       a->value.parameter == b->value.parameter && a->value.is_clock == b->value.is_clock && a->value.constant == b->value.constant;
}

static bool questionsAreSame(const struct question *a, const struct question *b)
{
	return a->is_range == b->is_range && boundsAreSame(&a->low, &b->low) && boundsAreSame(&a->high, &b->high) &&
	       a->summary->count == b->summary->count &&
	       memcmp(a->summary->figures, b->summary->figures, (size_t)a->summary->count * sizeof(double)) == 0;
}

static bool boundCanChange(const struct bound *bound)
{
	return bound->exists && bound->value.is_known && (bound->value.parameter > 0 || bound->value.is_clock);
}

static bool answerCanChange(const struct question *question)
{
	return (boundCanChange(&question->low) || boundCanChange(&question->high)) &&
	       (question->is_range ? summaryHasOrder(question->summary) : summaryCommonValues(question->summary) > 0);
}

/* Answers a question for the planner. */
static double assumedAnswer(Parse *parse, const struct question *question)
{
	sqlite3 *db = parse->db;
	if (!answerCanChange(question) || parse->pVdbe == NULL || (db->flags & SQLITE_EnableQPSG) != 0) {
		return questionAnswer(question, NULL);
	}
	int count = 0;
	for (const PlanAssumption *earlier = parse->pVdbe->kept.assumptions; earlier != NULL; earlier = earlier->next) {
		if (earlier->classify == classifyAnswer && questionsAreSame(earlier->detail, question)) {
			return shareOfClass(earlier->assumed);
		}
		count += earlier->classify == classifyAnswer;
	}
	PlanAssumption *assumption = count < MOST_ASSUMED_ANSWERS ? planAssumptionNew(parse, classifyAnswer, 2) : NULL;
	if (assumption == NULL) {
		return questionAnswer(question, NULL);
	}
	const int parameters[] = { question->low.value.parameter, question->high.value.parameter };
	for (int i = 0; i < ArraySize(parameters); i++) {
		if (parameters[i] > 0) {
			assumption->parameters[assumption->count++] = parameters[i];
		}
	}
	/* The summary is copied too, because a program may outlive its schema. */
	const size_t size = summarySize(question->summary->count);
	struct question *copy = assumption->detail = sqlite3DbMallocRawNN(db, sizeof *copy + size);
	if (copy != NULL) {
		*copy = *question;
		copy->summary = memcpy(copy + 1, question->summary, size);
	}
	return shareOfClass(planAssume(parse, assumption));
}

#endif
