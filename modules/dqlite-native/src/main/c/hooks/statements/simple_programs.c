#include "simple_programs.h"

#include <limits.h>
#include <stdint.h>
#include <string.h>

static const char slow_steps[] = " VOpen VBegin VCreate VDestroy VUpdate VRename VCheck Count Clear Destroy Vacuum IncrVacuum"
				 " Checkpoint AutoCommit Savepoint IntegrityCk ParseSchema SqlExec LoadAnalysis ";

/* OpenPseudo reveals a recursive query. */
static const char loops[] = " Next Prev SorterNext RowSetRead OpenPseudo ";

static const char calls[] = " Function PureFunc AggStep ";

/* Their time and their result grow no faster than their arguments, or have a limit, as for decimals. None is written in Java. */
static const char cheap_functions[] = " abs avg coalesce count current_date current_time current_timestamp date datetime ifnull"
				      " json_array json_object julianday last_insert_rowid length lower max min nullif octet_length"
				      " quote random round sign strftime substr substring sum time total typeof unixepoch upper"
				      " dqlite_add_interval dqlite_microseconds"
				      " iif dqlite_add dqlite_avg dqlite_bigint dqlite_convert dqlite_decimal dqlite_divide dqlite_divisor"
				      " dqlite_fail dqlite_fit dqlite_glob dqlite_lower dqlite_modulo dqlite_multiply dqlite_now"
				      " dqlite_number dqlite_round dqlite_shift dqlite_subtract dqlite_sum dqlite_upper"
				      " dqlite_is_recheck dqlite_session_zone dqlite_statement_time dqlite_transaction_time ";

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

static bool has_only_simple_steps(sqlite3_stmt *program, bool may_loop)
{
	enum { ADDRESS, OPCODE, CURSOR, TARGET, FUNCTION = 5 };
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
		if (opcode == NULL || lists(slow_steps, opcode) || (!may_loop && !is_short && lists(loops, opcode)) ||
		    (lists(calls, opcode) && !lists(cheap_functions, sqlite3_column_text(program, FUNCTION)))) {
			return false;
		}
	}
	return rv == SQLITE_DONE;
}

bool program_is_simple(sqlite3_stmt *stmt)
{
	const char *sql = sqlite3_sql(stmt);
	/* EXPLAIN would run a pragma, and resets what changes() returns. */
	if (sqlite3_strlike("%pragma%", sql, 0) == 0 || sqlite3_strlike("%changes%(%", sql, 0) == 0) {
		return false;
	}
	char *explain = sqlite3_mprintf("EXPLAIN %s", sql);
	sqlite3_stmt *program = NULL;
	const bool simple = explain != NULL &&
			    sqlite3_prepare_v2(sqlite3_db_handle(stmt), explain, -1, &program, NULL) == SQLITE_OK &&
			    has_only_simple_steps(program, sqlite3_stmt_readonly(stmt));
	sqlite3_finalize(program);
	sqlite3_free(explain);
	return simple;
}
