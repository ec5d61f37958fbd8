# The SQL function dqlite_columns(sql) returns the origin of each column of a result: a JSON array with schema, table and column,
# or null for an expression.
#
# The protocol only contains the names of the columns. The statement is compiled but not run. Only statements that read or write
# rows are accepted, because some others take effect when they are compiled.
change 'src/db.c', qr/(?=int db__open\()/, <<'C';
static void append_json(sqlite3_str *json, char before, const char *name)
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

static void result_columns(sqlite3_context *context, int argc, sqlite3_value **argv)
{
	static const char *const verbs[] = { "SELECT", "VALUES", "WITH", "INSERT", "REPLACE", "UPDATE", "DELETE" };
	sqlite3 *conn = sqlite3_context_db_handle(context);
	const char *sql = (const char *)sqlite3_value_text(argv[0]);
	sqlite3_stmt *stmt = NULL;
	bool accepted = false;
	(void)argc;
	for (size_t i = 0; sql != NULL && i < sizeof verbs / sizeof *verbs; i++) {
		accepted = accepted || sqlite3_strnicmp(sql, verbs[i], (int)strlen(verbs[i])) == 0;
	}
	if (!accepted) {
		sqlite3_result_error(context, "dqlite_columns takes a SELECT, INSERT, UPDATE or DELETE", -1);
		return;
	}
	if (sqlite3_prepare_v2(conn, sql, -1, &stmt, NULL) != SQLITE_OK) {
		sqlite3_result_error(context, sqlite3_errmsg(conn), -1);
		return;
	}
	sqlite3_str *json = sqlite3_str_new(conn);
	for (int i = 0; i < sqlite3_column_count(stmt); i++) {
		const char *column = sqlite3_column_origin_name(stmt, i);
		sqlite3_str_appendchar(json, 1, i == 0 ? '[' : ',');
		if (column == NULL) {
			sqlite3_str_appendall(json, "null");
			continue;
		}
		append_json(json, '[', sqlite3_column_database_name(stmt, i));
		append_json(json, ',', sqlite3_column_table_name(stmt, i));
		append_json(json, ',', column);
		sqlite3_str_appendchar(json, 1, ']');
	}
	sqlite3_str_appendall(json, sqlite3_column_count(stmt) == 0 ? "[]" : "]");
	sqlite3_finalize(stmt);
	char *text = sqlite3_str_finish(json);
	if (text == NULL) {
		sqlite3_result_error_nomem(context);
		return;
	}
	sqlite3_result_text(context, text, -1, sqlite3_free);
}

C
change 'src/db.c', qr/(?=\t\*out = conn;)/, <<'C';
	rv = sqlite3_create_function(conn, "dqlite_columns", 1, SQLITE_UTF8 | SQLITE_DIRECTONLY, NULL, result_columns, NULL, NULL);
	if (rv != SQLITE_OK) {
		sqlite3_close(conn);
		return rv;
	}
C
1;
