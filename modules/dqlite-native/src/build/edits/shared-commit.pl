# Transactions share an entry of the log: the write lock passes on before a commit is durable.
#
# Before, each transaction kept the lock until a majority had its entry on disk, so sixteen clients committed no more than one.
needs 'private-headers';
needs 'failed-writes';
needs 'kept-follower';
needs 'quick-statements';

# Pending commits lie behind the end of the write-ahead log.
change 'src/vfs.c', qr/\tunsigned n_frames; .*\n\K/, "\tunsigned n_pending;\n\tbool is_abandoned;\n";
change 'src/vfs.c', qr/\tif \(n <= w->n_frames\) \{\n/, "\tconst unsigned length = w->n_frames + w->n_pending;\n\tif (n <= length) {\n";
change 'src/vfs.c', qr/\t\tn -= \Kw->n_frames/, 'length';
change 'src/vfs.c', qr/(?=^static int vfsWalFileWrite\()/m, "static unsigned pending_log_length(struct vfsWal *wal);\n\n";
change 'src/vfs.c', qr/\tif \(index <= f->database->wal\.n_frames\)/,
	"\tconst unsigned length = pending_log_length(&f->database->wal);\n\tif (index <= length)";
change 'src/vfs.c', qr/tx_index = index - \Kf->database->wal\.n_frames/, 'length';
change 'src/vfs.c', qr/FileHeader\(page, \K\(uint32_t\)f->database->wal\.n_frames/, 'pending_log_length(&f->database->wal)';
change 'src/vfs.c', qr/#include "dqlite4j\/hooks\/vfs\/index_header_impl\.h"\n\K/, "#include \"dqlite4j/hooks/vfs/pending_commits_impl.h\"\n";
change 'src/vfs.c', qr/(?=\tPRE\(f->database->open_count > 0\);)/, "\tpending_show(f, false);\n";

# Nothing else changes the log while there are any.
my $refusal = "\tif (f->database->wal.n_pending > 0) {\n\t\treturn SQLITE_BUSY;\n\t}\n";
change 'src/vfs.c', qr/(?=\tif \(f->state != POLLED\) \{)/, $refusal;
change 'src/vfs.c', qr/(?=\tPRE\(f->sharedMask == 0\);)/, $refusal;
change 'src/vfs.c', qr/(?=\t\/\* Lock the database\. The locking scheme)/, $refusal;

# A statement that has run waits for them.
include 'src/db.h', 'hooks/commits/shared_commit.h';
change 'src/db.h', qr/(?=\tqueue pending_queue; )/, "\tstruct shared_commit commit;\n";
change 'src/db.c', qr/\tqueue_init\(&db->pending_queue\);\n\K/, "\tshared_commit_init(&db->commit);\n";
change 'src/leader.h', qr/(?=\texec_work_cb work_cb;)/, "\tstruct commit_wait commit;\n";
include 'src/leader.c', 'hooks/statements/quick_statements.h';
change 'src/leader.c', qr/\t\tcase EXEC_RUN_BARRIER:\n\K/, "\t\t\tif (shared_commit_holds_back(req, exec_tick)) {\n\t\t\t\tsuspend;\n\t\t\t}\n";
change 'src/leader.c', qr/\t\t\tfile_set_reading\(.*\n\K/,
	"\t\t\tpending_show(((struct gateway *)leader->data)->client.file, db->active_leader == leader);\n";
change 'src/leader.c', qr/\t\t\treq->failure = req->status;\n\K/, <<'C';
			switch (shared_commit_step(req, exec_tick)) {
			case COMMIT_GO_ON:
				req->failure = req->status;
				break;
			case COMMIT_WAIT:
				suspend;
			case COMMIT_WAIT_WITHOUT_LOCK:
				return pass_lock_on(db, req->commit.has_pages);
			}
C
change 'src/leader.c', qr/(?=^static void exec_tick\(struct exec \*req\)\n\{)/m, <<'C';
/* A commit is never reached from a callback of Raft, so the next statement may run at once. */
static void pass_lock_on(struct db *db, bool has_committed)
{
	write_lock_give(db, NULL);
	struct exec *next = exec_dequeue(db);
	if (next != NULL) {
		write_lock_give(db, next->leader);
		return has_committed ? resume_as_if_new(next, exec_tick) : exec_tick(next);
	}
}

C
change 'src/fsm.c', qr/(?=\tsqlite3 \*conn = NULL;\n\tif \(db->active_leader)/, "\tif (shared_commit_apply(db)) {\n\t\tgoto error; /* which only frees */\n\t}\n";
1;
