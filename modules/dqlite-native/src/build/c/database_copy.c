#include "database_copy.h"

#include "../db.h"
#include "../protocol.h"
#include "../request.h"
#include "../server.h"
#include "../translate.h"
#include "../vfs.h"
#include "data_quota.h"
#include "entry_time.h"
#include "follower.h"
#include "page_counts.h"
#include "pinned_dump.h"
#include "responses.h"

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
	const struct db *target = registry__get(g->registry, request.target);
	if (target != NULL && target->leaders > 0) {
		failure(req, SQLITE_BUSY, "the database to replace is in use");
		return 0;
	}
	return replicate(g, req, &(struct command_copy){ .source = request.source, .target = request.target });
}

static int copy_pages(sqlite3 *from, sqlite3 *to, struct db *target)
{
	struct vfsSnapshot snapshot;
	int rv = VfsAcquireSnapshot(from, &snapshot);
	if (rv != SQLITE_OK) {
		return rv;
	}
	follower_close(target);
	if (snapshot.page_count > 0) {
		rv = VfsRestore(to, &snapshot);
	}
	VfsReleaseSnapshot(from, &snapshot);
	return rv;
}

int database_copy_apply(struct registry *registry, const struct command_copy *command)
{
	struct db *source;
	struct db *target;
	if (registry__get_or_create(registry, command->source, &source) != 0 ||
	    registry__get_or_create(registry, command->target, &target) != 0) {
		return RAFT_IOERR;
	}
	sqlite3 *from = NULL;
	sqlite3 *to = NULL;
	int rv = db__open(source, &from);
	if (rv == SQLITE_OK) {
		rv = db__open(target, &to);
	}
	if (rv == SQLITE_OK) {
		rv = copy_pages(from, to, target);
	}
	sqlite3_close(from);
	sqlite3_close(to);
	if (rv == SQLITE_BUSY) {
		pinned_dump_give_way(registry, command->target);
		return RAFT_BUSY;
	}
	return rv == SQLITE_OK ? 0 : RAFT_IOERR;
}
