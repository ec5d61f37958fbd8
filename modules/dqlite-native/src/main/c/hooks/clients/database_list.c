#include "database_list.h"

#include "responses.h"
#include "src/db.h"
#include "src/protocol.h"

int handle_databases(struct gateway *g, struct handle *req)
{
	if (raft_state(g->raft) != RAFT_LEADER) {
		failure(req, SQLITE_IOERR_NOT_LEADER, "not leader");
		return 0;
	}
	static const char *const columns[] = { "name" };
	struct table table = table_begin(req, columns, 1);
	queue *item;
	QUEUE_FOREACH(item, &g->registry->dbs)
	{
		table_add(&table, (struct value[]){ TABLE_TEXT(QUEUE_DATA(item, struct db, queue)->filename) });
	}
	table_respond(&table);
	return 0;
}
