#ifndef DQLITE4J_TERM_ESTIMATES_IMPL_H
#define DQLITE4J_TERM_ESTIMATES_IMPL_H

/*
 * Reads a condition as a question about a column.
 *
 * The driver wraps columns and values in calls, as in dqlite_convert(made, 'utc', -1, NULL) >= date(?, '-7 days'). No function is
 * called here, because it might fail, take long or need Java. An estimate only needs to know roughly what each one does to a key.
 */

/* A pattern is not compared with the values, since the summary has none. */
#define SHARE_OF_A_PATTERN (1.0 / 20)

/* The values of a longer list count as average ones. */
#define MOST_LISTED_VALUES 16

static const char *const functions_that_keep_keys[] = {
	"dqlite_convert", "dqlite_shift", "dqlite_number", "dqlite_decimal", "dqlite_real", "dqlite_lower", "dqlite_upper",
	"lower",	  "upper",	  "rtrim",
};

static bool isCall(const Expr *expr, const char *name, int least_arguments)
{
	return expr->op == TK_FUNCTION && sqlite3StrICmp(expr->u.zToken, name) == 0 &&
	       (expr->x.pList != NULL ? expr->x.pList->nExpr : 0) >= least_arguments;
}

static const Expr *listItem(const Expr *expr, int index)
{
	return expr->x.pList->a[index >= 0 ? index : expr->x.pList->nExpr + index].pExpr;
}

static bool isText(const Expr *expr, const char *text)
{
	return expr->op == TK_STRING && strcmp(expr->u.zToken, text) == 0;
}

/* Returns the operand that has about the same key as the expression, or NULL. */
static const Expr *operandWithSameKey(const Expr *expr)
{
	if (expr->op == TK_COLLATE || expr->op == TK_UPLUS || (expr->op == TK_COLUMN && ExprHasProperty(expr, EP_FixedCol))) {
		return expr->pLeft;
	}
	/* The ELSE of CASE typeof(day) WHEN 'text' THEN substr(day, 1, 10) ELSE day END */
	if (expr->op == TK_CASE && expr->pLeft != NULL && isCall(expr->pLeft, "typeof", 1)) {
		return listItem(expr, -1);
	}
	if (isCall(expr, "coalesce", 2) && isCall(listItem(expr, 0), "dqlite_quick_date", 2)) {
		return listItem(expr, 1);
	}
	if (isCall(expr, "dqlite_convert", 2) && isText(listItem(expr, 1), "time")) {
		return NULL;
	}
	for (int i = 0; i < ArraySize(functions_that_keep_keys); i++) {
		if (isCall(expr, functions_that_keep_keys[i], 1)) {
			return listItem(expr, 0);
		}
	}
	return NULL;
}

static struct operand operandOf(const Expr *expr);

static bool constantOf(const Expr *expr, double *key)
{
	const struct operand operand = operandOf(expr);
	*key = operand.constant;
	return operand.is_known && operand.parameter == 0 && !operand.is_clock && *key < FIRST_HASHED_KEY;
}

static struct operand constantOperand(double key)
{
	return (struct operand){ .constant = key, .is_known = true };
}

static struct operand operandPlus(struct operand operand, const Expr *amount, double unit)
{
	double key;
	operand.is_known &= constantOf(amount, &key);
	operand.constant = operand.is_known ? keyOfNumber(operand.constant + key * unit) : 0;
	return operand;
}

/* The modifier of date() is '-7 days' or -7 || ' days'. */
static struct operand operandPlusDays(struct operand operand, const Expr *modifier)
{
	if (modifier->op == TK_CONCAT && isText(modifier->pRight, " days")) {
		return operandPlus(operand, modifier->pLeft, SECONDS_OF_A_DAY);
	}
	operand.is_known &= modifier->op == TK_STRING && sqlite3_strglob("* days", modifier->u.zToken) == 0;
	operand.constant += operand.is_known ? sqlite3Atoi(modifier->u.zToken) * SECONDS_OF_A_DAY : 0;
	return operand;
}

/* On average, date_trunc takes half of its unit away. */
static struct operand operandTruncated(struct operand operand, const Expr *unit)
{
	const double days = isText(unit, "day") ? 1 : isText(unit, "week") ? 7 : isText(unit, "month") ? 30 : isText(unit, "year") ? 365 : 0;
	operand.is_known &= days > 0;
	operand.constant -= days * SECONDS_OF_A_DAY / 2;
	return operand;
}

static struct operand operandOfCall(const Expr *call)
{
	double from, length;
	if (isCall(call, "dqlite_now", 0)) {
		return (struct operand){ .is_clock = true, .is_known = true };
	}
	if (isCall(call, "coalesce", 2) || isCall(call, "ifnull", 2)) {
		struct operand first = operandOf(listItem(call, listItem(call, 0)->op == TK_SELECT ? 1 : 0));
		first.is_clock |= first.parameter > 0 && isCall(listItem(call, 1), "dqlite_now", 0);
		return first;
	}
	if (isCall(call, "iif", 3) || isCall(call, "min", 2) || isCall(call, "max", 2)) {
		return operandOf(listItem(call, -1));
	}
	if (isCall(call, "substr", 3) && constantOf(listItem(call, 1), &from) && from == 1 && constantOf(listItem(call, 2), &length) && length >= 10) {
		return operandOf(listItem(call, 0));
	}
	if (isCall(call, "dqlite_quick_truncate", 3)) {
		return operandTruncated(operandOf(listItem(call, 0)), listItem(call, 2));
	}
	if (isCall(call, "date", 2)) {
		return operandPlusDays(operandOf(listItem(call, 0)), listItem(call, 1));
	}
	if (isCall(call, "dqlite_add_interval", 5)) {
		const struct operand months = operandPlus(operandOf(listItem(call, 0)), listItem(call, 2), 30.44 * SECONDS_OF_A_DAY);
		return operandPlus(operandPlus(months, listItem(call, 3), SECONDS_OF_A_DAY), listItem(call, 4), 1e-6);
	}
	if (isCall(call, "dqlite_add", 3) || isCall(call, "dqlite_subtract", 3)) {
		return operandPlus(operandOf(listItem(call, 0)), listItem(call, 2), isCall(call, "dqlite_add", 3) ? 1 : -1);
	}
	return (struct operand){ 0 };
}

static struct operand operandOfBlob(const char *literal)
{
	char bytes[100];
	int length = 0;
	for (const char *digit = literal + 2; length < (int)sizeof bytes && sqlite3Isxdigit(digit[0]) && sqlite3Isxdigit(digit[1]); digit += 2) {
		bytes[length++] = (char)(sqlite3HexToInt(digit[0]) << 4 | sqlite3HexToInt(digit[1]));
	}
	return constantOperand(keyOfBytes(bytes, length, false));
}

static struct operand operandOf(const Expr *expr)
{
	for (const Expr *inner; (inner = operandWithSameKey(expr)) != NULL;) {
		expr = inner;
	}
	if (ExprHasProperty(expr, EP_IntValue)) {
		return constantOperand(expr->u.iValue);
	}
	switch (expr->op) {
	case TK_INTEGER:
	case TK_FLOAT:
	case TK_STRING:
		return constantOperand(keyOfBytes(expr->u.zToken, sqlite3Strlen30(expr->u.zToken), true));
	case TK_BLOB:
		return operandOfBlob(expr->u.zToken);
	case TK_TRUEFALSE:
		return constantOperand(sqlite3ExprTruthValue(expr));
	case TK_VARIABLE:
		return (struct operand){ .parameter = expr->iColumn, .is_known = true };
	case TK_UMINUS:
		return operandPlus(constantOperand(0), expr->pLeft, -1);
	case TK_PLUS:
	case TK_MINUS:
		return operandPlus(operandOf(expr->pLeft), expr->pRight, expr->op == TK_PLUS ? 1 : -1);
	case TK_CAST:
	case TK_CONCAT:
		return operandOf(expr->pLeft);
	case TK_CASE:
		return operandOf(listItem(expr, -1));
	case TK_FUNCTION:
		return operandOfCall(expr);
	default:
		return (struct operand){ 0 };
	}
}

/* A column of the tables that are being planned */
struct tested_column {
	const struct column_summary *summary; /* NULL if there is no such column, or nothing is known of it */
	int cursor;
	bool is_cut_to_days;
};

static struct tested_column testedColumn(const WhereInfo *where, const Expr *expr)
{
	struct tested_column column = { 0 };
	for (const Expr *inner; (inner = operandWithSameKey(expr)) != NULL; expr = inner) {
		column.is_cut_to_days |= isCall(expr, "dqlite_convert", 2) && isText(listItem(expr, 1), "date");
	}
	for (int i = 0; expr->op == TK_COLUMN && i < where->nLevel; i++) {
		const SrcItem *item = &where->pTabList->a[i];
		if (item->iCursor == expr->iTable) {
			column.cursor = item->iCursor;
			column.summary = summaryOf(item->pSTab, expr->iColumn);
		}
	}
	return column;
}

/* Whether a value is the same for all rows of these tables. It may be that of an outer query. */
static bool isFixed(WhereInfo *where, const Expr *expr)
{
	return sqlite3WhereExprUsage(&where->sMaskSet, (Expr *)expr) == 0;
}

static struct estimate estimateOfColumn(const struct tested_column *column, int kind, double share)
{
	return (struct estimate){ .kind = column->summary != NULL ? kind : ESTIMATE_NONE,
				  .cursor = column->cursor,
				  .question.summary = column->summary,
				  .share = possibleShare(share) };
}

static bool testSameColumn(const struct estimate *a, const struct estimate *b)
{
	return a->question.summary != NULL && a->question.summary == b->question.summary && a->cursor == b->cursor;
}

/* The driver tests a time twice, once for the index. So of two bounds on one side, only the narrower counts. */
static void narrowBound(struct bound *bound, const struct bound *other, int direction, const Vdbe *values)
{
	double key, other_key;
	if (!other->exists) {
		return;
	}
	const bool is_known = bound->exists && operandKey(&bound->value, values, &key);
	if (operandKey(&other->value, values, &other_key) ? !is_known || (other_key - key) * direction > 0 : !bound->value.is_known) {
		*bound = *other;
	}
}

static void narrowRange(const Parse *parse, struct question *range, const struct question *other)
{
	range->summary = other->summary;
	range->is_range = true;
	narrowBound(&range->low, &other->low, 1, parse->pReprepare);
	narrowBound(&range->high, &other->high, -1, parse->pReprepare);
}

static double estimatedShare(Parse *parse, const struct estimate *estimate)
{
	return estimate->kind == ESTIMATE_RANGE ? assumedAnswer(parse, &estimate->question) : estimate->share;
}

static struct estimate estimateOfComparison(WhereInfo *where, const struct tested_column *column, int op, const Expr *value)
{
	struct estimate estimate = estimateOfColumn(column, ESTIMATE_RANGE, 1);
	if (column->summary == NULL || !isFixed(where, value)) {
		return estimateOfColumn(column, ESTIMATE_NONE, 1);
	}
	struct question *question = &estimate.question;
	const struct bound bound = { .value = operandOf(value), .exists = true, .is_inclusive = op != TK_LT && op != TK_GT };
	question->is_range = op != TK_EQ || column->is_cut_to_days;
	if (op != TK_LT && op != TK_LE) {
		question->low = bound;
		question->low.value.constant += column->is_cut_to_days && op == TK_GT ? SECONDS_OF_A_DAY - 1 : 0;
	}
	if (op != TK_GT && op != TK_GE && question->is_range) {
		question->high = bound;
		question->high.value.constant += column->is_cut_to_days && op != TK_LT ? SECONDS_OF_A_DAY - 1 : 0;
	}
	return question->is_range ? estimate : estimateOfColumn(column, ESTIMATE_SHARE, assumedAnswer(where->pParse, question));
}

static struct estimate estimateOfOperator(WhereInfo *where, int op, const Expr *left, const Expr *right)
{
	const struct tested_column one = testedColumn(where, left);
	const struct tested_column other = testedColumn(where, right);
	if (other.summary == NULL) {
		return estimateOfComparison(where, &one, op, right);
	}
	if (one.summary == NULL) {
		return estimateOfComparison(where, &other, op == TK_LT ? TK_GT : op == TK_GT ? TK_LT : op == TK_LE ? TK_GE : op == TK_GE ? TK_LE : op, left);
	}
	if (op != TK_EQ || one.cursor == other.cursor || one.is_cut_to_days || other.is_cut_to_days) {
		return (struct estimate){ .kind = ESTIMATE_NONE };
	}
	const double values = MAX(one.summary->figures[SUMMARY_DISTINCT], other.summary->figures[SUMMARY_DISTINCT]);
	return (struct estimate){ .kind = ESTIMATE_JOIN, .share = possibleShare(summaryNotNull(one.summary) * summaryNotNull(other.summary) / values) };
}

static struct estimate estimateOfList(WhereInfo *where, const Expr *in)
{
	const struct tested_column column = testedColumn(where, in->pLeft);
	if (column.summary == NULL || column.is_cut_to_days || !ExprUseXList(in) || in->x.pList == NULL ||
	    sqlite3WhereExprListUsage(&where->sMaskSet, in->x.pList) != 0) {
		return estimateOfColumn(&column, ESTIMATE_NONE, 1);
	}
	const int count = in->x.pList->nExpr;
	double share = count > MOST_LISTED_VALUES ? count * summaryAverageShare(column.summary) : 0;
	for (int i = 0; count <= MOST_LISTED_VALUES && i < count; i++) {
		share += estimateOfComparison(where, &column, TK_EQ, listItem(in, i)).share;
	}
	return estimateOfColumn(&column, ESTIMATE_SHARE, share);
}

static bool estimateIsOfValues(const struct estimate *estimate)
{
	return estimate->kind == ESTIMATE_SHARE || estimate->kind == ESTIMATE_RANGE;
}

/* A NULL passes neither a comparison nor its opposite. */
static struct estimate estimateOfOpposite(Parse *parse, struct estimate estimate, bool passes_null)
{
	const struct column_summary *summary = estimate.question.summary;
	if (!estimateIsOfValues(&estimate)) {
		estimate.kind = ESTIMATE_NONE;
		return estimate;
	}
	const double rest = (summary != NULL && !passes_null ? summaryNotNull(summary) : 1) - estimatedShare(parse, &estimate);
	estimate.share = MAX(rest, LEAST_SHARE_OF_A_RANGE);
	estimate.kind = ESTIMATE_SHARE;
	return estimate;
}

/* Conditions on different columns are taken to be independent. */
static struct estimate estimateOfBoth(Parse *parse, struct estimate a, struct estimate b)
{
	if (!estimateIsOfValues(&a) || !estimateIsOfValues(&b)) {
		return estimateIsOfValues(&a) ? a : estimateIsOfValues(&b) ? b : (struct estimate){ .kind = ESTIMATE_NONE };
	}
	if (!testSameColumn(&a, &b)) {
		return (struct estimate){ .kind = ESTIMATE_SHARE, .share = possibleShare(estimatedShare(parse, &a) * estimatedShare(parse, &b)) };
	}
	if (a.kind == ESTIMATE_RANGE && b.kind == ESTIMATE_RANGE) {
		narrowRange(parse, &a.question, &b.question);
		return a;
	}
	return estimatedShare(parse, &a) < estimatedShare(parse, &b) ? a : b;
}

/* The result counts as a test of the first column, so that made > ? OR made = ? AND id > ? is not counted beside made >= ?. */
static struct estimate estimateOfEither(Parse *parse, struct estimate a, struct estimate b)
{
	if (!estimateIsOfValues(&a) || !estimateIsOfValues(&b)) {
		return (struct estimate){ .kind = ESTIMATE_NONE };
	}
	const double one = estimatedShare(parse, &a);
	const double other = estimatedShare(parse, &b);
	a.share = possibleShare(one + other - (testSameColumn(&a, &b) ? 0 : one * other));
	a.kind = ESTIMATE_SHARE;
	return a;
}

static struct estimate estimateOfNull(const WhereInfo *where, const Expr *value)
{
	const struct tested_column column = testedColumn(where, value);
	const double *figures = column.summary != NULL ? column.summary->figures : NULL;
	return estimateOfColumn(&column, ESTIMATE_SHARE, figures != NULL ? MAX(figures[SUMMARY_NULLS], LEAST_SHARE_OF_A_RANGE) : 1);
}

static struct estimate estimateOfPattern(WhereInfo *where, const Expr *call)
{
	const struct tested_column column = testedColumn(where, listItem(call, 1));
	if (column.summary == NULL || !isFixed(where, listItem(call, 0))) {
		return estimateOfColumn(&column, ESTIMATE_NONE, 1);
	}
	return estimateOfColumn(&column, ESTIMATE_SHARE, MAX(SHARE_OF_A_PATTERN, summaryAverageShare(column.summary)));
}

static struct estimate estimateOfBoolean(const WhereInfo *where, const Expr *value)
{
	const struct tested_column column = testedColumn(where, value);
	return estimateOfColumn(&column, ESTIMATE_SHARE, column.summary != NULL ? summaryShareOf(column.summary, 1) : 1);
}

static struct estimate estimateOf(WhereInfo *where, const Expr *condition)
{
	Parse *parse = where->pParse;
	const Expr *left = condition->pLeft;
	const Expr *right = condition->pRight;
	switch (condition->op) {
	case TK_EQ:
	case TK_LT:
	case TK_LE:
	case TK_GT:
	case TK_GE:
		return estimateOfOperator(where, condition->op, left, right);
	case TK_IS:
		return estimateOfOperator(where, TK_EQ, left, right);
	case TK_NE:
	case TK_ISNOT:
		return estimateOfOpposite(parse, estimateOfOperator(where, TK_EQ, left, right), condition->op == TK_ISNOT);
	case TK_BETWEEN: {
		const struct estimate low = estimateOfOperator(where, TK_GE, left, listItem(condition, 0));
		return estimateOfBoth(parse, low, estimateOfOperator(where, TK_LE, left, listItem(condition, 1)));
	}
	case TK_IN:
		return estimateOfList(where, condition);
	case TK_ISNULL:
		return estimateOfNull(where, left);
	case TK_NOTNULL:
		return estimateOfOpposite(parse, estimateOfNull(where, left), true);
	case TK_NOT:
		return estimateOfOpposite(parse, estimateOf(where, left), left->op == TK_ISNULL || left->op == TK_NOTNULL);
	case TK_TRUTH: {
		const struct estimate is_true = estimateOf(where, left);
		const struct estimate tested = sqlite3ExprTruthValue(right) ? is_true : estimateOfOpposite(parse, is_true, false);
		return condition->op2 == TK_ISNOT ? estimateOfOpposite(parse, tested, true) : tested;
	}
	case TK_AND:
		return estimateOfBoth(parse, estimateOf(where, left), estimateOf(where, right));
	case TK_OR:
		return estimateOfEither(parse, estimateOf(where, left), estimateOf(where, right));
	default:
		return isCall(condition, "glob", 2) || isCall(condition, "like", 2) ? estimateOfPattern(where, condition)
										    : estimateOfBoolean(where, condition);
	}
}

/* A term with likelihood() keeps that figure, but its column is still told. */
static const struct estimate *termEstimate(WhereTerm *term)
{
	WhereInfo *where = term->pWC->pWInfo;
	if (term->estimate.kind == ESTIMATE_NOT_MADE) {
		/* After a failure, parts of the expression may be missing. */
		const bool is_whole = where->pParse->nErr == 0 && !where->pParse->db->mallocFailed;
		if (is_whole && (term->wtFlags & TERM_VNULL) != 0) {
			term->estimate = estimateOfOpposite(where->pParse, estimateOfNull(where, term->pExpr->pLeft), true);
		} else if (is_whole) {
			term->estimate = estimateOf(where, term->pExpr);
		}
		if (!is_whole || term->truthProb <= 0) {
			term->estimate.kind = ESTIMATE_NONE;
		}
	}
	return &term->estimate;
}

#endif
