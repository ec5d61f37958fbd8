#include "database_copy.h"

#include <string.h>

#include "data_quota.h"
#include "entry_time.h"
#include "follower.h"
#include "hooks/clients/responses.h"
#include "hooks/vfs/database_pages.h"
#include "hooks/vfs/page_counts.h"
#include "id_ceilings.h"
#include "src/db.h"
#include "src/protocol.h"
#include "src/request.h"
#include "src/server.h"
#include "src/translate.h"
#include "src/vfs.h"

struct pending_copy {
	struct gateway *gateway;
	uint64_t growth;
	struct raft_apply apply;
};

static void respond(struct handle *req, int status)
{
	if (status != 0) {
		failure(req, translateRaftErrCode(status), raft_strerror(status));
	} else {
		respond_empty(req);
	}
}

static void copy_done(struct raft_apply *apply, int status)
{
	struct pending_copy *copy = apply->data;
	struct gateway *g = copy->gateway;
	struct handle *req = g->req;
	g->req = NULL;
	data_quota_release(g, copy->growth);
	raft_free(copy);
	if (g->close_cb != NULL) {
		/* The client has gone, and closing its connection has waited for this request. */
		gateway__close_leader(g);
	} else {
		respond(req, status);
	}
}

static uint64_t growth_by(struct gateway *g, const struct command_copy *command)
{
	const uint64_t source = page_counts_size_of(&node_of(g)->vfs, command->source);
	const uint64_t target = page_counts_size_of(&node_of(g)->vfs, command->target);
	return source > target ? source - target : 0;
}

static int replicate(struct gateway *g, struct handle *req, const struct command_copy *command)
{
	struct pending_copy *copy = raft_malloc(sizeof *copy);
	if (copy == NULL) {
		return DQLITE_NOMEM;
	}
	struct raft_buffer entry;
	int rv = command__encode(COMMAND_COPY, command, &entry);
	if (rv == 0 && !entry_time_append(&entry)) {
		raft_free(entry.base);
		rv = DQLITE_NOMEM;
	}
	if (rv != 0) {
		raft_free(copy);
		return rv;
	}
	copy->growth = growth_by(g, command);
	if (!data_quota_reserve(g, req, copy->growth)) {
		raft_free(copy);
		raft_free(entry.base);
		return 0;
	}
	/* A commit may be encoded before the copy is applied. */
	known_pages_forget(&g->config->changes.known);
	copy->gateway = g;
	copy->apply.data = copy;
	g->req = req;
	rv = raft_apply(g->raft, &copy->apply, &entry, 1, copy_done);
	if (rv != 0) {
		g->req = NULL;
		data_quota_release(g, copy->growth);
		raft_free(copy);
		raft_free(entry.base);
		respond(req, rv);
	}
	return 0;
}

static bool ends_with(const char *text, const char *end)
{
	return strlen(text) >= strlen(end) && strcmp(text + strlen(text) - strlen(end), end) == 0;
}

/* With any other name, SQLite opens no file of the VFS, or that of another database. No node could apply such an entry. */
static bool is_possible_name(struct gateway *g, const char *name)
{
	return name[0] != '\0' && strcmp(name, ":memory:") != 0 && !ends_with(name, "-wal") && !ends_with(name, "-journal") &&
	       strlen(name) + strlen("-journal") <= (size_t)node_of(g)->vfs.mxPathname;
}

int handle_copy(struct gateway *g, struct handle *req)
{
	if (req->schema != 0) {
		failure(req, DQLITE_PARSE, "a copy has no other schema version than 0");
		return 0;
	}
	struct request_copy request = { 0 };
	int rv = request_copy__decode(&req->cursor, &request);
	if (rv != 0) {
		return rv;
	}
	if (raft_state(g->raft) != RAFT_LEADER) {
		failure(req, SQLITE_IOERR_NOT_LEADER, "not leader");
		return 0;
	}
	if (!is_possible_name(g, request.source) || !is_possible_name(g, request.target)) {
		failure(req, SQLITE_CANTOPEN,
			"nothing was copied, because the name of a database is empty, too long or :memory:, or ends with -wal or -journal."
			" Choose another name");
		return 0;
	}
	const struct db *target = registry__get(g->registry, request.target);
	if (target != NULL && target->leaders > 0) {
		failure(req, SQLITE_BUSY, "the database to replace is in use");
		return 0;
	}
	return replicate(g, req, &(struct command_copy){ .source = request.source, .target = request.target });
}

static int open_database(struct registry *registry, const char *name, struct db **db, sqlite3 **conn)
{
	*conn = NULL;
	return registry__get_or_create(registry, name, db) == 0 ? db__open(*db, conn) : SQLITE_NOMEM;
}

int database_copy_replace(struct registry *registry, const char *name, const struct page_table *table, sqlite3 **conn)
{
	struct db *db;
	const int rv = open_database(registry, name, &db, conn);
	if (rv != SQLITE_OK) {
		return rv;
	}
	follower_close(db);
	return VfsRestore(*conn, &(struct vfsSnapshot){ .table = table });
}

int database_copy_apply(struct registry *registry, const struct command_copy *command)
{
	/* Opening creates a source that does not exist. */
	struct db *source;
	sqlite3 *from;
	sqlite3 *to = NULL;
	int rv = open_database(registry, command->source, &source, &from);
	if (rv == SQLITE_OK) {
		struct page_table table = database_pages_copy(source->vfs, command->source);
		rv = database_copy_replace(registry, command->target, &table, &to);
		page_table_resize(&table, 0);
	}
	if (rv == SQLITE_OK) {
		id_ceilings_forget(registry__get(registry, command->target));
	}
	sqlite3_close(from);
	sqlite3_close(to);
	return rv == SQLITE_OK ? 0 : rv == SQLITE_BUSY ? RAFT_BUSY : RAFT_IOERR;
}
