#include "reader.h"

#include <stdio.h>

#include "hooks/statements/statement_text.h"
#include "responses.h"
#include "src/gateway.h"
#include "src/protocol.h"
#include "src/raft/log.h"
#include "src/request.h"

/* Their argument names what they describe, or they set something that only concerns this connection. */
static const char *const pragmas_with_argument[] = {
	"case_sensitive_like", "defer_foreign_keys", "foreign_key_check", "foreign_key_list", "foreign_keys",
	"index_info",	       "index_list",	     "index_xinfo",	  "integrity_check",  "query_only",
	"quick_check",	       "recursive_triggers", "table_info",	  "table_list",	      "table_xinfo",
	NULL,
};

static const char *const pragmas_without_argument[] = {
	"application_id", "auto_vacuum",    "collation_list", "compile_options", "data_version", "database_list",
	"encoding",	  "freelist_count", "function_list",  "module_list",	 "page_count",	 "page_size",
	"pragma_list",	  "schema_version", "user_version",   NULL,
};

static bool is_listed(const char *const *list, const char *name)
{
	while (*list != NULL && sqlite3_stricmp(*list, name) != 0) {
		list++;
	}
	return *list != NULL;
}

static bool allows_request(int type)
{
	switch (type) {
	case DQLITE_REQUEST_LEADER:
	case DQLITE_REQUEST_CLUSTER:
	case DQLITE_REQUEST_STATUS:
	case DQLITE_REQUEST_DATABASES:
	case DQLITE_REQUEST_CLIENT:
	case DQLITE_REQUEST_INTRODUCE:
	case DQLITE_REQUEST_SESSION:
	case DQLITE_REQUEST_OPEN:
	case DQLITE_REQUEST_PREPARE:
	case DQLITE_REQUEST_EXEC:
	case DQLITE_REQUEST_QUERY:
	case DQLITE_REQUEST_EXEC_SQL:
	case DQLITE_REQUEST_QUERY_SQL:
	case DQLITE_REQUEST_FINALIZE:
	case DQLITE_REQUEST_INTERRUPT:
		return true;
	default:
		return false;
	}
}

/* SQLite calls ATTACH and many pragmas read-only, and some of them take effect while they are compiled. */
static bool allows_compiling(int action, const char *name, const char *value)
{
	switch (action) {
	case SQLITE_SELECT:
	case SQLITE_READ:
	case SQLITE_RECURSIVE:
	case SQLITE_TRANSACTION:
	case SQLITE_SAVEPOINT:
	/* An R-tree compiles its writes when it is first read. They are refused when they run. */
	case SQLITE_INSERT:
	case SQLITE_UPDATE:
	case SQLITE_DELETE:
		return true;
	case SQLITE_FUNCTION:
		/* No query gets the write lock (file_refuses_lock). This one of a full-text index would be told to try again. */
		return sqlite3_stricmp(value, "optimize") != 0;
	case SQLITE_PRAGMA:
		return is_listed(pragmas_with_argument, name) || (value == NULL && is_listed(pragmas_without_argument, name));
	default:
		return false;
	}
}

static int authorize(void *unused, int action, const char *name, const char *value, const char *schema, const char *trigger)
{
	const int rv = vfsAuthorizer(unused, action, name, value, schema, trigger);
	return allows_compiling(action, name, value) ? rv : SQLITE_DENY;
}

static int deny_all(void *unused, int action, const char *name, const char *value, const char *schema, const char *trigger)
{
	(void)unused, (void)action, (void)name, (void)value, (void)schema, (void)trigger;
	return SQLITE_DENY;
}

void reader_restrict(struct gateway *g, const char *name)
{
	text_as_line(g->client.reader, sizeof g->client.reader, name);
	reader_introduced(g, "no name");
}

int handle_reader(struct gateway *g, struct handle *req)
{
	struct request_reader request = { 0 };
	int rv = request_reader__decode(&req->cursor, &request);
	if (rv != 0) {
		return rv;
	}
	reader_restrict(g, request.name);
	if (!is_reader(g) || g->leader != NULL) {
		return DQLITE_MISUSE;
	}
	respond_empty(req);
	return 0;
}

bool is_reader(const struct gateway *g)
{
	return g->client.reader[0] != '\0';
}

void reader_introduced(struct gateway *g, const char *name)
{
	if (is_reader(g)) {
		char text[CLIENT_TEXT_SIZE];
		snprintf(text, sizeof text, "reader %s: %.*s", g->client.reader, CLIENT_NAME_SIZE, name);
		text_as_line(g->client.name, sizeof g->client.name, text);
	}
}

void reader_opened(struct gateway *g)
{
	if (is_reader(g)) {
		/* sqlite-edits/deep-readers.pl limits the depth of queries by this mark. Setting it needs memory. */
		const bool marked = sqlite3_set_clientdata(g->leader->conn, "dqlite4j.reader", g, NULL) == SQLITE_OK;
		sqlite3_set_authorizer(g->leader->conn, marked ? authorize : deny_all, NULL);
	}
}

/* A new leader may have yet to apply the entry that creates one. */
static bool knows_all_databases(struct raft *raft)
{
	const raft_index applied = raft_last_applied(raft);
	return raft_state(raft) == RAFT_LEADER &&
	       (applied == raft_last_index(raft) || logTermOf(raft->log, applied) == raft->current_term);
}

/* Opening a database creates it. The engine itself refuses a request that it can't decode. */
static bool refuses_database(struct gateway *g, struct handle *req)
{
	struct cursor cursor = req->cursor;
	struct request_open request = { 0 };
	if (request_open__decode(&cursor, &request) != 0 || registry__get(g->registry, request.filename) != NULL) {
		return false;
	}
	if (knows_all_databases(g->raft)) {
		char name[CLIENT_NAME_SIZE];
		char text[CLIENT_TEXT_SIZE];
		text_as_line(name, sizeof name, request.filename);
		snprintf(text, sizeof text, "the database %s does not exist, and the reader %s can't create it. Check its name", name,
			 g->client.reader);
		failure(req, SQLITE_CANTOPEN, text);
	} else {
		failure(req, SQLITE_IOERR_NOT_LEADER, "not leader");
	}
	return true;
}

bool reader_refuses_request(struct gateway *g, struct handle *req)
{
	if (!is_reader(g)) {
		return false;
	}
	if (!allows_request(req->type)) {
		reader_report(g, req);
		return true;
	}
	return req->type == DQLITE_REQUEST_OPEN && refuses_database(g, req);
}

bool reader_refuses_statement(const struct exec *exec)
{
	return is_reader(exec->data) && !sqlite3_stmt_readonly(exec->stmt);
}

bool reader_was_refused(const struct gateway *g, int status)
{
	return is_reader(g) &&
	       (status == RAFT_UNAUTHORIZED || (status == RAFT_ERROR && sqlite3_errcode(g->leader->conn) == SQLITE_AUTH));
}

void reader_report(struct gateway *g, struct handle *req)
{
	char text[CLIENT_TEXT_SIZE];
	snprintf(text, sizeof text,
		 "permission denied: the reader %s can only query. To write, lock or administer, connect with the secret of the cluster",
		 g->client.reader);
	failure(req, SQLITE_AUTH, text);
}
