#include "column_origins.h"

#include <stdbool.h>

#include "statement_text.h"

/* Some other statements take effect when they are compiled. */
static bool reads_or_writes_rows(const char *sql)
{
	static const char *const verbs[] = { "SELECT", "VALUES", "WITH", "INSERT", "REPLACE", "UPDATE", "DELETE" };
	for (size_t i = 0; i < sizeof verbs / sizeof *verbs; i++) {
		if (text_begins_with(sql, verbs[i])) {
			return true;
		}
	}
	return false;
}

static void append_name(sqlite3_str *json, char before, const char *name)
{
	sqlite3_str_appendf(json, "%c\"", before);
	for (; *name != '\0'; name++) {
		if (*name == '"' || *name == '\\' || (unsigned char)*name < ' ') {
			sqlite3_str_appendf(json, "\\u%04x", *name);
		} else {
			sqlite3_str_appendchar(json, 1, *name);
		}
	}
	sqlite3_str_appendchar(json, 1, '"');
}

/* A column that a recursive query takes from itself has a name and a table, but no database. */
static void append_origin(sqlite3_str *json, sqlite3_stmt *stmt, int i)
{
	const char *database = sqlite3_column_database_name(stmt, i);
	const char *table = sqlite3_column_table_name(stmt, i);
	const char *column = sqlite3_column_origin_name(stmt, i);
	if (database == NULL || table == NULL || column == NULL) {
		sqlite3_str_appendall(json, "null");
		return;
	}
	append_name(json, '[', database);
	append_name(json, ',', table);
	append_name(json, ',', column);
	sqlite3_str_appendchar(json, 1, ']');
}

static void dqlite_columns(sqlite3_context *context, int argc, sqlite3_value **argv)
{
	(void)argc;
	const char *sql = (const char *)sqlite3_value_text(argv[0]);
	if (sql == NULL || !reads_or_writes_rows(sql)) {
		sqlite3_result_error(context, "dqlite_columns takes a SELECT, INSERT, UPDATE or DELETE", -1);
		return;
	}
	sqlite3 *conn = sqlite3_context_db_handle(context);
	sqlite3_stmt *stmt = NULL;
	if (sqlite3_prepare_v2(conn, sql, -1, &stmt, NULL) != SQLITE_OK) {
		sqlite3_result_error(context, sqlite3_errmsg(conn), -1);
		return;
	}

	sqlite3_str *json = sqlite3_str_new(conn);
	sqlite3_str_appendchar(json, 1, '[');
	for (int i = 0; i < sqlite3_column_count(stmt); i++) {
		if (i > 0) {
			sqlite3_str_appendchar(json, 1, ',');
		}
		append_origin(json, stmt, i);
	}
	sqlite3_str_appendchar(json, 1, ']');
	sqlite3_finalize(stmt);

	char *text = sqlite3_str_finish(json);
	if (text == NULL) {
		sqlite3_result_error_nomem(context);
		return;
	}
	sqlite3_result_text(context, text, -1, sqlite3_free);
}

int column_origins_register(sqlite3 *conn)
{
	return sqlite3_create_function(conn, "dqlite_columns", 1, SQLITE_UTF8 | SQLITE_DIRECTONLY, NULL, dqlite_columns,
				       NULL, NULL);
}
