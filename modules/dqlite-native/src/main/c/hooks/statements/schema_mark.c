#include "schema_mark.h"

#include "rows/detached.h"
#include "src/conn.h"
#include "src/gateway.h"
#include "src/utils.h"
#include "statement_text.h"

enum { MARKED = 0x8000, VERSION_BITS = 0x7fff };

void schema_mark_request_begins(struct gateway *g)
{
	const struct message *header = &CONTAINER_OF(g, struct conn, gateway)->request;
	const bool runs_statement = IN(header->type, DQLITE_REQUEST_EXEC, DQLITE_REQUEST_QUERY, DQLITE_REQUEST_EXEC_SQL,
				       DQLITE_REQUEST_QUERY_SQL);
	g->client.mark.unchecked = runs_statement && (header->extra & MARKED) != 0 ? header->extra : 0;
	g->client.mark.differs = false;
}

/* Compiling a pragma again could repeat its effect. */
static bool is_spared(struct gateway *g)
{
	struct parking *parking = &g->leader->parking;
	return parking->is_open && !text_begins_with(g->client.statement, "PRAGMA") &&
	       detached_spares(&parking->rows, g->leader->exec->stmt, g->client.mark.unchecked, VERSION_BITS);
}

/* The pragma reads one number of the first page. Neither compiling nor running it reads the schema. */
int schema_mark_check(struct gateway *g, bool keeps_snapshot)
{
	struct schema_mark *mark = &g->client.mark;
	if (mark->unchecked == 0) {
		return SQLITE_OK;
	}
	if (mark->question == NULL) {
		const int rv = sqlite3_prepare_v3(g->leader->conn, "PRAGMA main.schema_version", -1, SQLITE_PREPARE_PERSISTENT,
						  &mark->question, NULL);
		if (rv != SQLITE_OK) {
			return rv;
		}
	}
	mark->is_asking = true;
	const int rv = sqlite3_step(mark->question);
	if (rv != SQLITE_ROW) {
		return rv == SQLITE_DONE ? SQLITE_ERROR : rv;
	}
	mark->differs = (MARKED | (sqlite3_column_int(mark->question, 0) & VERSION_BITS)) != mark->unchecked;
	if (mark->differs || !keeps_snapshot) {
		schema_mark_statement_ended(mark);
	}
	mark->differs = mark->differs && !is_spared(g);
	mark->unchecked = 0;
	return mark->differs ? SQLITE_SCHEMA : SQLITE_OK;
}

void schema_mark_statement_ended(struct schema_mark *mark)
{
	if (mark->is_asking) {
		mark->is_asking = false;
		sqlite3_reset(mark->question);
	}
}

void schema_mark_close(struct schema_mark *mark)
{
	sqlite3_finalize(mark->question);
	*mark = (struct schema_mark){ 0 };
}
