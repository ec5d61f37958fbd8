#include "simple_programs.h"

#include <limits.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

static const char slow_steps[] = " VOpen VBegin VCreate VDestroy VUpdate VRename VCheck Count Clear Destroy Vacuum IncrVacuum"
				 " Checkpoint AutoCommit Savepoint IntegrityCk ParseSchema SqlExec LoadAnalysis ";

/* OpenPseudo reveals a recursive query. */
static const char loops[] = " Next Prev SorterNext RowSetRead OpenPseudo ";

static const char calls[] = " Function PureFunc AggStep ";

/* Their time and their result grow no faster than their arguments, or have a limit, as for decimals. None is written in Java. */
static const char cheap_functions[] = " abs avg coalesce count current_date current_time current_timestamp date datetime ifnull"
				      " ceil char concat floor hex unicode dqlite_md5 dqlite_reverse dqlite_sha256"
				      " json_array json_object julianday last_insert_rowid length lower max min nullif octet_length"
				      " quote random round sign strftime substr substring sum time total typeof unixepoch upper"
				      " dqlite_add_interval dqlite_microseconds"
				      " dqlite_quick_field dqlite_quick_format dqlite_quick_has_zone dqlite_quick_truncate"
				      " dqlite_quick_date dqlite_quick_days dqlite_quick_json_has dqlite_quick_json_part dqlite_quick_json_text"
				      " iif dqlite_add dqlite_avg dqlite_bigint dqlite_convert dqlite_decimal dqlite_divide dqlite_divisor"
				      " dqlite_fail dqlite_fit dqlite_glob dqlite_lower dqlite_modulo dqlite_multiply dqlite_now"
				      " dqlite_number dqlite_round dqlite_shift dqlite_subtract dqlite_sum dqlite_upper"
				      " dqlite_is_recheck dqlite_session_zone dqlite_statement_time dqlite_transaction_time ";

/*
 * Their time grows with the product of their arguments, as that of a search for a pattern. So they are cheap if only one argument can
 * be large, or if all are small. None changes anything, and none is written in Java.
 */
static const char searches[] = " glob instr like ltrim replace rtrim trim -> ->> json json_array_length json_extract json_quote json_type"
			       " json_valid dqlite_first_spelling dqlite_json_contains dqlite_last_spelling dqlite_regexp_like"
			       " dqlite_spellings ";

/* A name ends at a bracket: EXPLAIN adds the number of a function's arguments. */
static bool lists(const char *list, const unsigned char *name)
{
	if (name == NULL) {
		return false;
	}
	char word[32];
	sqlite3_snprintf(sizeof word, word, " %.*s ", (int)strcspn((const char *)name, "("), name);
	return strstr(list, word) != NULL;
}

enum { ADDRESS, OPCODE, CURSOR, CONSTANTS = CURSOR, TARGET, FUNCTION = 5 };

/*
 * Whether a step calls a function with constants of the schema for all but one argument, as an index or a CHECK does. SQLite also counts
 * parameters as constants, but those are only in the text of the statement.
 */
static bool has_one_variable_argument(sqlite3_stmt *step, const char *sql)
{
	const char *function = (const char *)sqlite3_column_text(step, FUNCTION);
	const int name_length = (int)strcspn(function, "(");
	char in_text[40];
	sqlite3_snprintf(sizeof in_text, in_text, "%%%.*s%%", name_length, function);
	/* A function that takes any number has a negative one here. */
	const int arguments = function[name_length] == '(' ? atoi(function + name_length + 1) : -1;
	return arguments >= 0 && arguments - __builtin_popcount((unsigned)sqlite3_column_int(step, CONSTANTS)) <= 1 &&
	       sqlite3_strlike(in_text, sql, 0) != 0;
}

static enum program_cost cost_of_call(sqlite3_stmt *step, sqlite3_stmt *stmt)
{
	const unsigned char *function = sqlite3_column_text(step, FUNCTION);
	if (lists(cheap_functions, function)) {
		return PROGRAM_SIMPLE;
	}
	if (!lists(searches, function)) {
		return PROGRAM_COSTLY;
	}
	if (sqlite3_stmt_readonly(stmt)) {
		return PROGRAM_SEARCHES;
	}
	return has_one_variable_argument(step, sqlite3_sql(stmt)) ? PROGRAM_SIMPLE : PROGRAM_COSTLY;
}

static enum program_cost cost_of_steps(sqlite3_stmt *program, sqlite3_stmt *stmt)
{
	const bool may_loop = sqlite3_stmt_readonly(stmt);
	enum program_cost cost = PROGRAM_SIMPLE;
	/* Loops over temporary tables do not count: their rows come from the text of the statement or from another loop. */
	uint64_t temporary_cursors = 0;
	/* Nor does the loop in the prologue, to which the first step jumps. It finds the counter of AUTOINCREMENT in sqlite_sequence. */
	int prologue = 0;
	/* Nor does that over the rows of RETURNING, which the write has collected. Its table is only opened in the prologue. */
	bool follows_result = false;
	int rv;
	while ((rv = sqlite3_step(program)) == SQLITE_ROW) {
		const unsigned char *opcode = sqlite3_column_text(program, OPCODE);
		const int cursor = sqlite3_column_int(program, CURSOR);
		const uint64_t bit = cursor >= 0 && cursor < 64 ? (uint64_t)1 << cursor : 0;
		const int address = sqlite3_column_int(program, ADDRESS);
		if (address == 0) {
			/* Each trigger has a program and cursors of its own, but no prologue. */
			temporary_cursors = 0;
			prologue = prologue == 0 ? sqlite3_column_int(program, TARGET) : INT_MAX;
		}
		if (lists(" OpenEphemeral ", opcode)) {
			temporary_cursors |= bit;
		}
		const bool is_short = lists(" Next ", opcode) && ((temporary_cursors & bit) != 0 || address >= prologue || follows_result);
		follows_result = lists(" ResultRow ", opcode);
		if (opcode == NULL || lists(slow_steps, opcode) || (!may_loop && !is_short && lists(loops, opcode))) {
			return PROGRAM_COSTLY;
		}
		const enum program_cost of_call = lists(calls, opcode) ? cost_of_call(program, stmt) : PROGRAM_SIMPLE;
		cost = of_call > cost ? of_call : cost;
	}
	return rv == SQLITE_DONE ? cost : PROGRAM_COSTLY;
}

enum program_cost program_examine(sqlite3_stmt *stmt)
{
	const char *sql = sqlite3_sql(stmt);
	/* EXPLAIN would run a pragma, and resets what changes() returns. */
	if (sqlite3_strlike("%pragma%", sql, 0) == 0 || sqlite3_strlike("%changes%(%", sql, 0) == 0) {
		return PROGRAM_COSTLY;
	}
	char *explain = sqlite3_mprintf("EXPLAIN %s", sql);
	sqlite3_stmt *program = NULL;
	const bool compiled = explain != NULL && sqlite3_prepare_v2(sqlite3_db_handle(stmt), explain, -1, &program, NULL) == SQLITE_OK;
	const enum program_cost cost = compiled ? cost_of_steps(program, stmt) : PROGRAM_COSTLY;
	sqlite3_finalize(program);
	sqlite3_free(explain);
	return cost;
}
