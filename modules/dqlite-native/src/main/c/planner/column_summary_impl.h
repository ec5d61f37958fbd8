#ifndef DQLITE4J_COLUMN_SUMMARY_IMPL_H
#define DQLITE4J_COLUMN_SUMMARY_IMPL_H

/*
 * The summary of a column's values. It holds no value but only keys, which are doubles:
 *
 *   a number, or a text that is one     that number
 *   a text that begins with a date      about its seconds since 1970, whatever its spelling
 *   any other text or blob              a hash, from FIRST_HASHED_KEY on, that ignores blanks at the end and the case of ASCII
 *
 * The leader's ColumnSummary gets them from dqlite_statistics_key(x), and writes a row of sqlite_stat4 for each column. Its idx is
 * NULL, so every SQLite skips it. In format 1, neq is 'column 1', nlt is the column's name, and sample has big-endian doubles:
 * those of summary_figure, then a key and its share for each common value, and then the bounds of the histogram. Between two
 * neighbouring bounds lie equally many of the other rows. Keys that are hashes have no histogram.
 *
 * A change of the keys or the figures needs a new number of the format.
 */

#define FIRST_HASHED_KEY 0x1p112
#define MOST_SUMMARY_FIGURES 256
#define SECONDS_OF_A_DAY 86400.0

/* What SQLite assumes for a range of an index */
#define SHARE_OF_ONE_BOUND (1.0 / 4)
#define SHARE_OF_TWO_BOUNDS (1.0 / 64)

/* A sample misses narrow clusters of values, and the rows that came after it usually have the highest ones. */
#define LEAST_SHARE_OF_A_RANGE (1.0 / 10000)
#define LEAST_SHARE_BEYOND_THE_SAMPLE (1.0 / 500)

enum summary_figure {
	SUMMARY_ROWS,	  /* of the table */
	SUMMARY_NULLS,	  /* their share */
	SUMMARY_DISTINCT, /* the number of other values */
	SUMMARY_UNLISTED, /* the share of one value that is not common */
	SUMMARY_SCATTER,  /* 0 if the rows are stored in the order of the column or its reverse, and 1 if at random */
	SUMMARY_COMMON,	  /* the number of common values */
	SUMMARY_HEAD
};

struct column_summary {
	struct column_summary *next;
	int column;
	int count;
	double figures[];
};

static size_t summarySize(int count)
{
	return sizeof(struct column_summary) + (size_t)count * sizeof(double);
}

static int digitsValue(const char *text, int count)
{
	int value = 0;
	for (int i = 0; i < count; i++) {
		value = value * 10 + text[i] - '0';
	}
	return value;
}

/* The bounds that the driver writes for an index may end anywhere behind the date. Offsets are ignored. */
static bool keyOfTime(const char *text, double *key)
{
	static const double seconds_of_digit[] = { 36000, 3600, 0, 600, 60, 0, 10, 1, 0, 1e-1, 1e-2, 1e-3, 1e-4, 1e-5 };
	for (int i = 0; i < 10; i++) {
		if (i == 4 || i == 7 ? text[i] != '-' : !sqlite3Isdigit(text[i])) {
			return false;
		}
	}
	/* With years that begin in March, a leap day is the last one. The 400 years keep the number positive. */
	const int month = digitsValue(text + 5, 2);
	const int year = digitsValue(text, 4) + 400 - (month <= 2);
	const int days = year * 365 + year / 4 - year / 100 + year / 400 + (153 * ((month + 9) % 12) + 2) / 5 + digitsValue(text + 8, 2);
	*key = (days - 865566) * SECONDS_OF_A_DAY;
	if (text[10] == ' ' || text[10] == 'T') {
		for (int i = 0; i < ArraySize(seconds_of_digit); i++) {
			const char digit = text[11 + i];
			if (seconds_of_digit[i] == 0 ? digit != ':' && digit != '.' : !sqlite3Isdigit(digit)) {
				break;
			}
			*key += seconds_of_digit[i] * (digit - '0');
		}
	}
	return true;
}

static double keyOfNumber(double number)
{
	return MAX(-FIRST_HASHED_KEY / 2, MIN(number, FIRST_HASHED_KEY / 2));
}

/* Only the beginning of a long value counts. */
static double keyOfBytes(const char *bytes, int length, bool is_text)
{
	char text[101];
	double key;
	length = MIN(length, (int)sizeof text - 1);
	while (length > 0 && bytes[length - 1] == ' ') {
		length--;
	}
	u32 hash = 0;
	for (int i = 0; i < length; i++) {
		text[i] = bytes[i];
		hash = (hash + sqlite3UpperToLower[(u8)bytes[i]] + 1) * 0x9e3779b1u;
	}
	text[length] = '\0';
	if (is_text && (keyOfTime(text, &key) || sqlite3AtoF(text, &key) > 0)) {
		return keyOfNumber(key);
	}
	return FIRST_HASHED_KEY * (1 + hash / 0x1p32);
}

/* Returns false for NULL. The value is not converted, so nothing is allocated. */
static bool keyOfValue(const Mem *value, double *key)
{
	if (value->flags & MEM_Null) {
		return false;
	}
	if (value->flags & (MEM_Int | MEM_IntReal | MEM_Real)) {
		*key = keyOfNumber(value->flags & MEM_Real ? value->u.r : (double)value->u.i);
		return true;
	}
	if (value->flags & (MEM_Str | MEM_Blob)) {
		*key = keyOfBytes(value->z, value->n, (value->flags & MEM_Blob) == 0);
		return true;
	}
	return false;
}

static void summaryKeyFunction(sqlite3_context *context, int count, sqlite3_value **arguments)
{
	double key;
	UNUSED_PARAMETER(count);
	if (keyOfValue(arguments[0], &key)) {
		sqlite3_result_double(context, key);
	}
}

static int summariesRegisterKey(sqlite3 *db)
{
	return sqlite3CreateFunc(db, "dqlite_statistics_key", 1, SQLITE_UTF8 | SQLITE_DIRECTONLY, NULL, summaryKeyFunction, NULL, NULL, NULL,
				 NULL, NULL);
}

/* Other figures may be nonsense too, but lead to no more than a wrong share. */
static bool summaryIsUsable(const struct column_summary *summary)
{
	const double *figures = summary->figures;
	for (int i = 0; i < summary->count; i++) {
		if (!(figures[i] >= -2 * FIRST_HASHED_KEY && figures[i] <= 2 * FIRST_HASHED_KEY)) {
			return false;
		}
	}
	return figures[SUMMARY_ROWS] >= 1 && figures[SUMMARY_DISTINCT] >= 1 && figures[SUMMARY_COMMON] >= 0 &&
	       SUMMARY_HEAD + 2 * figures[SUMMARY_COMMON] <= summary->count;
}

/* The row has tbl, nlt and sample. One that can't be used is skipped. */
static int summaryLoad(sqlite3 *db, const char *database, sqlite3_stmt *row)
{
	const char *table_name = (const char *)sqlite3_column_text(row, 0);
	const char *column_name = (const char *)sqlite3_column_text(row, 1);
	const u8 *bytes = sqlite3_column_blob(row, 2);
	const int count = sqlite3_column_bytes(row, 2) / (int)sizeof(double);
	Table *table = table_name != NULL ? sqlite3FindTable(db, table_name, database) : NULL;
	if (table == NULL || !IsOrdinaryTable(table) || column_name == NULL || bytes == NULL || count < SUMMARY_HEAD ||
	    count > MOST_SUMMARY_FIGURES) {
		return SQLITE_OK;
	}
	struct column_summary *summary = sqlite3Malloc(summarySize(count));
	if (summary == NULL) {
		return SQLITE_NOMEM;
	}
	*summary = (struct column_summary){ .next = table->pSummaries, .column = sqlite3ColumnIndex(table, column_name), .count = count };
	for (int i = 0; i < count; i++, bytes += sizeof(double)) {
		const u64 bits = (u64)sqlite3Get4byte(bytes) << 32 | sqlite3Get4byte(bytes + 4);
		memcpy(&summary->figures[i], &bits, sizeof bits);
	}
	if (summary->column >= 0 && summaryIsUsable(summary)) {
		table->pSummaries = summary;
	} else {
		sqlite3_free(summary);
	}
	return SQLITE_OK;
}

static void summariesFree(sqlite3 *db, Table *table)
{
	for (struct column_summary *summary = table->pSummaries, *next; summary != NULL; summary = next) {
		next = summary->next;
		sqlite3DbFree(db, summary);
	}
}

static bool summariesHaveTheirTable(sqlite3 *db, const char *database)
{
	Table *table = sqlite3FindTable(db, "sqlite_stat4", database);
	return table != NULL && IsOrdinaryTable(table) && sqlite3ColumnIndex(table, "tbl") >= 0 && sqlite3ColumnIndex(table, "idx") >= 0;
}

static int summariesLoad(sqlite3 *db, int database)
{
	const Db *loaded = &db->aDb[database];
	for (HashElem *entry = sqliteHashFirst(&loaded->pSchema->tblHash); entry != NULL; entry = sqliteHashNext(entry)) {
		Table *table = sqliteHashData(entry);
		summariesFree(db, table);
		table->pSummaries = NULL;
	}
	if (!summariesHaveTheirTable(db, loaded->zDbSName)) {
		return SQLITE_OK;
	}
	sqlite3_stmt *rows = NULL;
	char *query = sqlite3MPrintf(db, "SELECT tbl, nlt, sample FROM %Q.sqlite_stat4 WHERE idx IS NULL AND neq = 'column 1'", loaded->zDbSName);
	int rc = query != NULL ? sqlite3_prepare(db, query, -1, &rows, NULL) : SQLITE_NOMEM;
	sqlite3DbFree(db, query);
	while (rc == SQLITE_OK && sqlite3_step(rows) == SQLITE_ROW) {
		rc = summaryLoad(db, loaded->zDbSName, rows);
	}
	const int ended = sqlite3_finalize(rows);
	return rc != SQLITE_OK ? rc : ended;
}

/* Adds that to the program of an ALTER TABLE. The leader then measures the table again. */
static void summariesDelete(Parse *parse, const char *database, const Table *table)
{
	if (summariesHaveTheirTable(parse->db, database)) {
		sqlite3NestedParse(parse, "DELETE FROM %Q.sqlite_stat4 WHERE tbl = %Q AND idx IS NULL", database, table->zName);
	}
}

static const struct column_summary *summaryOf(const Table *table, int column)
{
	const struct column_summary *summary = table->pSummaries;
	while (summary != NULL && summary->column != (column >= 0 ? column : table->iPKey)) {
		summary = summary->next;
	}
	return summary;
}

static int summaryCommonValues(const struct column_summary *summary)
{
	return (int)summary->figures[SUMMARY_COMMON];
}

static double summaryNotNull(const struct column_summary *summary)
{
	return 1 - summary->figures[SUMMARY_NULLS];
}

static double summaryAverageShare(const struct column_summary *summary)
{
	return summaryNotNull(summary) / summary->figures[SUMMARY_DISTINCT];
}

static double summaryShareOf(const struct column_summary *summary, double key)
{
	const double *common = summary->figures + SUMMARY_HEAD;
	for (int i = 0; i < summaryCommonValues(summary); i++, common += 2) {
		if (common[0] == key) {
			return common[1];
		}
	}
	return summary->figures[SUMMARY_UNLISTED];
}

static double summaryHighestKey(const struct column_summary *summary)
{
	const int common = summaryCommonValues(summary);
	double highest = summary->count > SUMMARY_HEAD + 2 * common ? summary->figures[summary->count - 1] : -FIRST_HASHED_KEY;
	for (int i = 0; i < common; i++) {
		highest = MAX(highest, summary->figures[SUMMARY_HEAD + 2 * i]);
	}
	return highest;
}

static bool summaryHasOrder(const struct column_summary *summary)
{
	const double highest = summaryHighestKey(summary);
	return summary->count > SUMMARY_HEAD + 2 * summaryCommonValues(summary) || (highest > -FIRST_HASHED_KEY && highest < FIRST_HASHED_KEY);
}

static double summaryShareBelow(const struct column_summary *summary, double key, bool or_equal)
{
	const double *figure = summary->figures + SUMMARY_HEAD;
	double below = 0;
	double others = summaryNotNull(summary);
	for (int i = 0; i < summaryCommonValues(summary); i++, figure += 2) {
		others -= figure[1];
		below += figure[0] < key || (or_equal && figure[0] == key) ? figure[1] : 0;
	}
	const int bounds = (int)(summary->figures + summary->count - figure);
	int passed = 0;
	while (passed < bounds && (figure[passed] < key || (or_equal && figure[passed] == key))) {
		passed++;
	}
	if (passed == 0 || passed == bounds) {
		return passed == 0 ? below : below + others;
	}
	const double within = (key - figure[passed - 1]) / (figure[passed] - figure[passed - 1]);
	return below + others * (passed - 1 + within) / (bounds - 1);
}

/* The program has the values of the parameters. It is NULL while a statement is compiled for the first time. */
static bool operandKey(const struct operand *operand, const Vdbe *bound, double *key)
{
	*key = 0;
	const bool is_bound = operand->parameter > 0 && bound != NULL && operand->parameter <= bound->nVar &&
			      keyOfValue(&bound->aVar[operand->parameter - 1], key);
	if (!is_bound && operand->is_clock) {
		*key = (double)time(NULL);
	}
	*key += operand->constant;
	return operand->is_known && (is_bound || operand->is_clock || operand->parameter == 0);
}

static double rangeShare(const struct question *range, const Vdbe *bound)
{
	const struct column_summary *summary = range->summary;
	double low = -FIRST_HASHED_KEY;
	double high = 2 * FIRST_HASHED_KEY;
	if (!summaryHasOrder(summary) || (range->low.exists && (!operandKey(&range->low.value, bound, &low) || low >= FIRST_HASHED_KEY)) ||
	    (range->high.exists && !operandKey(&range->high.value, bound, &high))) {
		return range->low.exists && range->high.exists ? SHARE_OF_TWO_BOUNDS : SHARE_OF_ONE_BOUND;
	}
	const double share = summaryShareBelow(summary, high, range->high.is_inclusive) - summaryShareBelow(summary, low, !range->low.is_inclusive);
	const double least = high > summaryHighestKey(summary) ? LEAST_SHARE_BEYOND_THE_SAMPLE : LEAST_SHARE_OF_A_RANGE;
	return MAX(share, MAX(least, summary->figures[SUMMARY_UNLISTED]));
}

/* Also for NaN, the result is above 0 and at most 1. */
static double possibleShare(double share)
{
	return share < 1e-12 ? 1e-12 : share < 1 ? share : 1;
}

static double questionAnswer(const struct question *question, const Vdbe *bound)
{
	double key;
	if (question->is_range) {
		return possibleShare(rangeShare(question, bound));
	}
	return possibleShare(operandKey(&question->low.value, bound, &key) ? summaryShareOf(question->summary, key)
									   : summaryAverageShare(question->summary));
}

#endif
