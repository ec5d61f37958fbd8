#include "session_functions.h"

#include <time.h>

#include "time_functions.h"
#include "time_text.h"

#define SESSION_KEY "dqlite4j.session"

struct session {
	const struct told_by_client *told; /* NULL unless the statement of a client runs */
	sqlite3_stmt *stmt;
	enum { PURPOSE_UNKNOWN, PURPOSE_USUAL, PURPOSE_RECHECK } purpose;
	int64_t statement_time;
	bool lends_time;   /* whether the statement's time has stood for that of the transaction */
	int64_t used_time; /* what an earlier statement of the open transaction has lent */
};

/* SQLite's own data for a statement would not do, because each trigger has its own. */
static int64_t statement_time(struct session *session)
{
	if (session->statement_time == 0) {
		struct timespec clock;
		clock_gettime(CLOCK_REALTIME, &clock);
		session->statement_time = clock.tv_sec * MICROS_PER_SECOND + clock.tv_nsec / 1000;
	}
	return session->statement_time;
}

static void answer_statement_time(sqlite3_context *context, struct session *session)
{
	return_instant(context, statement_time(session));
}

static void answer_transaction_time(sqlite3_context *context, struct session *session)
{
	const int64_t told = session->told != NULL ? session->told->transaction_time : 0;
	const int64_t known = told != 0 ? told : session->used_time;
	session->lends_time = known == 0;
	return_instant(context, known != 0 ? known : statement_time(session));
}

static void answer_used_time(sqlite3_context *context, struct session *session)
{
	if (session->used_time != 0) {
		return_instant(context, session->used_time);
	}
}

static void answer_zone(sqlite3_context *context, struct session *session)
{
	if (session->told != NULL && session->told->zone != NULL) {
		sqlite3_result_blob64(context, session->told->zone, session->told->zone_size, SQLITE_TRANSIENT);
	} else {
		sqlite3_result_error(context,
				     "[55000] A CHECK, default or trigger needs the time zone of the client that writes, and this one has sent"
				     " none. Write with the driver of this release",
				     -1);
	}
}

static const char *after_comments(const char *sql)
{
	for (const char *end;; sql = end + 2) {
		sql += strspn(sql, " \t\r\n");
		if (strncmp(sql, "/*", 2) != 0 || (end = strstr(sql + 2, "*/")) == NULL) {
			return sql;
		}
	}
}

/* A write has its mark behind the first word, where no value can be. */
static bool looks_at_old_rows(sqlite3_stmt *stmt)
{
	const char *sql = sqlite3_sql(stmt);
	if (sqlite3_stmt_readonly(stmt)) {
		return sqlite3_strlike("%integrity^_check%", sql, '^') == 0 || sqlite3_strlike("%quick^_check%", sql, '^') == 0;
	}
	sql = after_comments(sql);
	return sqlite3_strlike("INSERT /* recheck */%", sql, 0) == 0 || sqlite3_strlike("UPDATE /* recheck */%", sql, 0) == 0;
}

/* The node itself writes no new rows. */
static void answer_is_recheck(sqlite3_context *context, struct session *session)
{
	if (session->purpose == PURPOSE_UNKNOWN) {
		session->purpose = session->stmt == NULL || looks_at_old_rows(session->stmt) ? PURPOSE_RECHECK : PURPOSE_USUAL;
	}
	sqlite3_result_int(context, session->purpose == PURPOSE_RECHECK);
}

struct function {
	const char *name;
	int flags;
	void (*answer)(sqlite3_context *context, struct session *session);
};

/* None gets into an index or a generated column. SQLite admits only deterministic functions there, and no direct ones. */
static const struct function functions[] = {
	{ "dqlite_now", SQLITE_DETERMINISTIC | SQLITE_DIRECTONLY, answer_statement_time },
	{ "dqlite_used_time", SQLITE_DIRECTONLY, answer_used_time },
	{ "dqlite_statement_time", SQLITE_INNOCUOUS, answer_statement_time },
	{ "dqlite_transaction_time", SQLITE_INNOCUOUS, answer_transaction_time },
	{ "dqlite_session_zone", SQLITE_INNOCUOUS, answer_zone },
	{ "dqlite_is_recheck", SQLITE_INNOCUOUS, answer_is_recheck },
};

static struct session *session_of(sqlite3 *conn)
{
	return sqlite3_get_clientdata(conn, SESSION_KEY);
}

static void call(sqlite3_context *context, int count, sqlite3_value **arguments)
{
	(void)count, (void)arguments;
	const struct function *function = sqlite3_user_data(context);
	function->answer(context, session_of(sqlite3_context_db_handle(context)));
}

int session_functions_register(sqlite3 *conn)
{
	struct session *session = sqlite3_malloc(sizeof *session);
	if (session == NULL) {
		return SQLITE_NOMEM;
	}
	*session = (struct session){ 0 };
	/* This frees it after a failure too. */
	int rv = sqlite3_set_clientdata(conn, SESSION_KEY, session, sqlite3_free);
	for (size_t i = 0; i < sizeof functions / sizeof *functions && rv == SQLITE_OK; i++) {
		rv = sqlite3_create_function(conn, functions[i].name, 0, SQLITE_UTF8 | functions[i].flags, (void *)&functions[i], call, NULL, NULL);
	}
	return rv;
}

void session_statement_runs(sqlite3 *conn, sqlite3_stmt *stmt, const struct told_by_client *told)
{
	struct session *session = session_of(conn);
	*session = (struct session){ .told = told, .stmt = stmt, .used_time = session->used_time };
}

void session_statement_ended(sqlite3 *conn)
{
	struct session *session = session_of(conn);
	const int64_t used = session->lends_time ? session->statement_time : session->used_time;
	*session = (struct session){ .used_time = sqlite3_get_autocommit(conn) ? 0 : used };
}
