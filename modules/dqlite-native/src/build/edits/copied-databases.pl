# A new request copies a database. This creates a branch.
#
# Each node copies its own pages when it applies the entry, so that only the two names are replicated.
change 'src/protocol.h', qr/DQLITE_REQUEST_WEIGHT\K(?=\n\})/, ",\n\tDQLITE_REQUEST_COPY = 100";
change 'src/request.h', qr/(?=#define REQUEST__TYPES\()/, "#define REQUEST_COPY(X, ...) X(text, source, ##__VA_ARGS__) X(text, target, ##__VA_ARGS__)\n";
change 'src/request.h', qr/X\(weight, WEIGHT, __VA_ARGS__\)\K/, " \\\n\tX(copy, COPY, __VA_ARGS__)";
change 'src/command.h', qr/COMMAND_CHECKPOINT\K(?= \};)/, ', COMMAND_COPY = 100';
change 'src/command.h', qr/(?=#define COMMAND__TYPES\()/, "#define COMMAND__COPY(X, ...) X(text, source, ##__VA_ARGS__) X(text, target, ##__VA_ARGS__)\n";
change 'src/command.h', qr/X\(checkpoint, CHECKPOINT, __VA_ARGS__\)\K/, " \\\n\tX(copy, COPY, __VA_ARGS__)";
change 'src/gateway.c', qr/#include "bind.h"\n\K/, "#include \"command.h\"\n";
change 'src/gateway.c', qr/(?=static int handle_remove\()/, <<'END';
struct copy {
	struct gateway *gateway;
	struct raft_apply req;
};

static void copy_done(struct raft_apply *apply, int status)
{
	struct copy *copy = apply->data;
	struct gateway *g = copy->gateway;
	struct handle *req = g->req;
	struct response_empty response = { 0 };
	g->req = NULL;
	raft_free(copy);
	if (g->close_cb != NULL) {
		gateway_finalize(g);
	} else if (status != 0) {
		failure(req, translateRaftErrCode(status), raft_strerror(status));
	} else {
		SUCCESS(empty, EMPTY, response, 0);
	}
}

static int handle_copy(struct gateway *g, struct handle *req)
{
	struct cursor *cursor = &req->cursor;
	START_V0(copy);
	CHECK_LEADER(req);
	struct db *target = registry__get(g->registry, request.target);
	if (target != NULL && target->leaders > 0) {
		failure(req, SQLITE_BUSY, "the database to replace is in use");
		return 0;
	}
	const struct command_copy command = { .source = request.source, .target = request.target };
	struct raft_buffer buf;
	struct copy *copy = raft_malloc(sizeof *copy);
	int rv = copy == NULL ? DQLITE_NOMEM : command__encode(COMMAND_COPY, &command, &buf);
	if (rv != 0) {
		raft_free(copy);
		return rv;
	}
	copy->gateway = g;
	copy->req.data = copy;
	g->req = req;
	rv = raft_apply(g->raft, &copy->req, &buf, 1, copy_done);
	if (rv != 0) {
		g->req = NULL;
		raft_free(copy);
		raft_free(buf.base);
		failure(req, translateRaftErrCode(rv), raft_strerror(rv));
	}
	return 0;
}

END
change 'src/fsm.c', qr/(?=static int fsm__apply\()/, <<'END';
static int apply_copy(struct fsm *f, const struct command_copy *c)
{
	struct db *source;
	struct db *target;
	sqlite3 *from = NULL;
	sqlite3 *to = NULL;
	struct vfsSnapshot snapshot;
	int rv = registry__get_or_create(f->registry, c->source, &source);
	rv = rv == 0 ? registry__get_or_create(f->registry, c->target, &target) : rv;
	rv = rv == 0 ? db__open(source, &from) : rv;
	rv = rv == 0 ? db__open(target, &to) : rv;
	rv = rv == 0 ? VfsAcquireSnapshot(from, &snapshot) : rv;
	if (rv == 0) {
		sqlite3_close(target->follower);
		target->follower = NULL;
		rv = snapshot.page_count == 0 ? 0 : VfsRestore(to, &snapshot);
		VfsReleaseSnapshot(from, &snapshot);
	}
	sqlite3_close(from);
	sqlite3_close(to);
	return rv == SQLITE_BUSY ? RAFT_BUSY : rv == 0 ? 0 : RAFT_IOERR;
}

END
change 'src/fsm.c', qr/(?=\t\tdefault:\n\t\t\trc = RAFT_MALFORMED;)/, "\t\tcase COMMAND_COPY:\n\t\t\trc = apply_copy(f, command);\n\t\t\tbreak;\n";
1;
