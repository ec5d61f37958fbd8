#include "sql_functions.h"

#include "conversions.h"
#include "decimal_functions.h"
#include "decimal_sums.h"
#include "digests.h"
#include "double_aggregates.h"
#include "function_calls.h"
#include "json_containment.h"
#include "json_shortcuts.h"
#include "regex_matcher.h"
#include "session_functions.h"
#include "text_functions.h"
#include "time_functions.h"
#include "time_shortcuts.h"

/* An index may store their answers, so none of them ever changes. */
enum { FLAGS = SQLITE_UTF8 | SQLITE_DETERMINISTIC | SQLITE_INNOCUOUS };

struct function {
	const char *name;
	int arguments;
	int required; /* how many of the first arguments make the result NULL if they are */
	void (*call)(sqlite3_context *context, sqlite3_value **arguments);
};

static const struct function functions[] = {
	{ "dqlite_decimal", 2, 2, sql_decimal },
	{ "dqlite_add", 4, 4, sql_add },
	{ "dqlite_subtract", 4, 4, sql_subtract },
	{ "dqlite_multiply", 4, 4, sql_multiply },
	{ "dqlite_divide", 4, 4, sql_divide },
	{ "dqlite_modulo", 4, 4, sql_modulo },
	{ "dqlite_round", 3, 3, sql_round },
	{ "dqlite_number", 1, 1, sql_number },
	{ "dqlite_fit", 5, 4, sql_fit },
	{ "dqlite_divisor", 1, 1, sql_divisor },
	{ "dqlite_root", 1, 1, sql_root },
	{ "dqlite_bigint", 1, 1, sql_bigint },
	{ "dqlite_lower", 1, 1, sql_lower },
	{ "dqlite_upper", 1, 1, sql_upper },
	{ "dqlite_spellings", 2, 2, sql_spellings },
	{ "dqlite_first_spelling", 2, 2, sql_first_spelling },
	{ "dqlite_last_spelling", 2, 2, sql_last_spelling },
	{ "dqlite_glob", 2, 2, sql_glob },
	{ "dqlite_regexp_match", 2, 2, sql_regexp_match },
	{ "dqlite_regexp_split", 2, 2, sql_regexp_split },
	{ "dqlite_regexp_replace", 4, 4, sql_regexp_replace },
	{ "dqlite_regexp_like", 2, 2, sql_regexp_like },
	{ "dqlite_initcap", 2, 2, sql_initcap },
	{ "dqlite_reverse", 1, 1, sql_reverse },
	{ "dqlite_json_contains", 2, 2, sql_json_contains },
	{ "dqlite_md5", 1, 1, sql_md5 },
	{ "dqlite_sha256", 1, 1, sql_sha256 },
	{ "dqlite_convert", 4, 3, sql_convert },
	{ "dqlite_shift", 3, 3, sql_shift },
	{ "dqlite_microseconds", 2, 2, sql_microseconds },
	{ "dqlite_add_interval", 6, 5, sql_add_interval },
};

/*
 * A shortcut has the answer of a longer expression for the usual values, and is NULL for all others. The driver writes
 * coalesce(shortcut, expression). No schema may call one, so it can learn more values in any release.
 */
static const struct {
	const char *name;
	int arguments;
	void (*call)(sqlite3_context *context, int count, sqlite3_value **arguments);
} shortcuts[] = {
	{ "dqlite_quick_field", 3, quick_field },
	{ "dqlite_quick_format", 3, quick_format },
	{ "dqlite_quick_truncate", 4, quick_truncate },
	{ "dqlite_quick_date", 2, quick_date },
	{ "dqlite_quick_days", 2, quick_days },
	{ "dqlite_quick_has_zone", 1, quick_has_zone },
	{ "dqlite_quick_json_part", -1, quick_json_part },
	{ "dqlite_quick_json_text", -1, quick_json_text },
	{ "dqlite_quick_json_has", 2, quick_json_has },
};

static void call(sqlite3_context *context, int count, sqlite3_value **arguments)
{
	(void)count;
	const struct function *function = sqlite3_user_data(context);
	for (int i = 0; i < function->required; i++) {
		if (sqlite3_value_type(arguments[i]) == SQLITE_NULL) {
			return;
		}
	}
	function->call(context, arguments);
}

static void fail(sqlite3_context *context, int count, sqlite3_value **arguments)
{
	(void)count;
	sqlite3_str *message = sqlite3_str_new(NULL);
	sqlite3_str_appendf(message, "[%s] %s", sqlite3_value_text(arguments[0]), sqlite3_value_text(arguments[1]));
	call_fails(context, message);
}

static int register_sum(sqlite3 *conn, const char *name, void (*last)(sqlite3_context *), void (*current)(sqlite3_context *))
{
	int rv = SQLITE_OK;
	for (int arguments = 1; arguments <= 2 && rv == SQLITE_OK; arguments++) {
		rv = sqlite3_create_window_function(conn, name, arguments, FLAGS, NULL, sum_add, last, current,
						    sum_remove, NULL);
	}
	return rv;
}

int sql_functions_register(sqlite3 *conn)
{
	int rv = sqlite3_create_function(conn, "dqlite_fail", 2, FLAGS, NULL, fail, NULL, NULL);
	for (size_t i = 0; i < sizeof functions / sizeof *functions && rv == SQLITE_OK; i++) {
		rv = sqlite3_create_function(conn, functions[i].name, functions[i].arguments, FLAGS,
					     (void *)&functions[i], call, NULL, NULL);
	}
	for (size_t i = 0; i < sizeof shortcuts / sizeof *shortcuts && rv == SQLITE_OK; i++) {
		rv = sqlite3_create_function(conn, shortcuts[i].name, shortcuts[i].arguments,
					     SQLITE_UTF8 | SQLITE_DETERMINISTIC | SQLITE_DIRECTONLY, NULL, shortcuts[i].call, NULL, NULL);
	}
	rv = rv == SQLITE_OK ? register_sum(conn, "dqlite_sum", sum_last, sum_current) : rv;
	rv = rv == SQLITE_OK ? register_sum(conn, "dqlite_avg", average_last, average_current) : rv;
	rv = rv == SQLITE_OK ? decimal_variances_register(conn, FLAGS) : rv;
	rv = rv == SQLITE_OK ? double_aggregates_register(conn, FLAGS) : rv;
	return rv == SQLITE_OK ? session_functions_register(conn) : rv;
}
