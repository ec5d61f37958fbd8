# An error of the disk stops Raft at once, and leaves the files as a crash would. hooks/node/node_fault.h has the rule.
#
# Before, most errors only set a flag that nothing read. The node went on writing around a segment that it could not rename or
# remove, and did not start again. It also acknowledged entries in files that had been deleted.
needs 'log-progress';
needs 'plain-writes';
needs 'shortages';
needs 'spooled-segments';
needs 'conflicting-logs';
needs 'zeroed-segments';
include 'src/config.h', 'hooks/node/node_fault.h';
include 'src/raft/uv.h', 'hooks/node/node_fault.h';
change 'src/config.h', qr/\tstruct notices notices;\n\K/, "\tstruct node_fault fault;\n";
change 'src/config.c', qr/\tnotices_init\(&c->notices\);\n\K/, "\tpthread_mutex_init(&c->fault.mutex, NULL);\n";

# Term and vote
for my $function ('uvSetTerm', 'uvSetVote') {
	change 'src/raft/uv.c', qr/^static int $function\(.*?\K(?=\tuv->metadata\.version\+\+;)/ms,
		"\tif (node_fault_exists(uv)) {\n\t\treturn RAFT_IOERR;\n\t}\n";
	change 'src/raft/uv.c', qr/^static int $function\(.*?\tif \(rv != 0\) \{\n\K/ms,
		"\t\tnode_fault_of_disk(uv, \"store its term and vote\", io->errmsg);\n";
}

# New segments. The entries that wait for one are cancelled when the node is closed.
my $file = 'src/raft/uv_prepare.c';
change $file, qr/\tlog_file_fill\(.*\n/, <<'C';
	rv = log_file_fill(segment->fd, segment->size, segment->counter, segment->errmsg);
	if (rv != 0) {
		goto err_after_allocate;
	}
C
change $file, qr/(?=\tsegment->status = rv;\n)/, "\tnode_fault_of_disk(uv, \"create a segment of its log\", segment->errmsg);\n";
change $file, qr/(?=\t\/\* If the request has failed, mark all pending requests)/, <<'C';
	if (node_fault_stops_raft(uv)) {
		if (segment->status == 0) {
			UvOsClose(segment->fd);
		}
		RaftHeapFree(segment);
		return;
	}

C

# Entries
$file = 'src/raft/uv_append.c';
change $file, qr/(?=\t\/\* Check if the write was successful\.)/, "\tnode_fault_after_write(uv, status, s->counter, s->writer.fd);\n\n";
change $file, qr/let's wait\. \*\/\n\tif \(!queue_empty\(&uv->append_writing_reqs\)\K/, ' || node_fault_exists(uv)';
# After a fault, segments can wait behind one that is idle. If that were closed first, the next would be taken for a busy one, and stay.
change $file, qr/RAFT_CANCELED\);\n\K\n\tuvFinalizeCurrentAliveSegmentOnceIdle\(uv\);\n/, '';
change $file, qr/written == 0\);\n\t\tuvAliveSegmentFinalize\(segment\);\n\t\}\n\K/, "\tuvFinalizeCurrentAliveSegmentOnceIdle(uv);\n";
change 'src/raft/uv_writer.c', '"write failed: %d", result', '"write: %s", uv_strerror(result)';

# Closing a segment, and removing entries
$file = 'src/raft/uv_finalize.c';
change $file, qr/(?=\tsprintf\(filename1, )/, "\tif (node_fault_exists(uv)) {\n\t\tsegment->status = RAFT_IOERR;\n\t\treturn;\n\t}\n\n";
change $file, qr/(?=\tsegment->status = rv;\n)/, "\tnode_fault_of_disk(uv, \"close a segment of its log\", errmsg);\n";
change $file, qr/(?=\tuv->finalize_work\.data = NULL;\n)/, "\tnode_fault_stops_raft(uv);\n";
$file = 'src/raft/uv_truncate.c';
change $file, qr/char errmsg\[RAFT_ERRMSG_BUF_SIZE\]\K/, ' = ""';
change $file, qr/(?=\t\/\* Load all segments on disk\.)/, "\tif (node_fault_exists(uv)) {\n\t\trv = RAFT_IOERR;\n\t\tgoto err;\n\t}\n\n";
change $file, qr/\tdqlite_assert\(segments != NULL\);\n/, '';
change $file, qr/\tdqlite_assert\(i < n_segments\);\n\tlog_progress_ends_at\(.*\n/, <<'C';
	if (i == n_segments) {
		ErrMsgPrintf(errmsg, "the segment with entry %" PRIu64 " is missing", truncate->index);
	}
	rv = i < n_segments ? log_progress_ends_at(uv, truncate->index - 1) : RAFT_NOTFOUND;
	if (rv != 0) {
		goto err_after_list;
	}
C
change $file, qr/(?=\ttruncate->status = rv;\n)/, "\tnode_fault_of_disk(uv, \"remove entries that the leader has replaced\", errmsg);\n";
# sm_done asserts that a success could have followed, which ended the process after each failure.
change $file, qr/\tsm_done\(.*\n/, <<'C';
	if (status != 0) {
		sm_fail(&trunc->orig->sm, TRUNC_FAIL, status);
	} else {
		sm_move(&trunc->orig->sm, TRUNC_DONE);
	}
C
change $file, qr/(?=\tif \(truncate->status != 0\))/, "\tnode_fault_stops_raft(uv);\n";

# Snapshots. If one of the node's own can't be written, no other file has changed, and the edit failed-snapshots repeats it.
$file = 'src/raft/uv_snapshot.c';
change $file, qr/(?=\tif \(put->trailing == 0 && conflicting_log_remove)/, <<'C';
	put->errmsg[0] = '\0';
	if (node_fault_exists(uv)) {
		put->status = RAFT_IOERR;
		return;
	}
C
change $file, qr/\tif \(put->trailing == 0\) \{\n\t\tlog_progress_ends_at\(.*\n\t\}\n/, <<'C';
	if (put->trailing == 0 && log_progress_ends_at(uv, put->snapshot->index) != 0) {
		put->status = RAFT_IOERR;
		return;
	}
C
change $file, qr/\t\tif \(trailing > 0\) \{\n\t\t\tsegment_spool_link\(.*\n\t\t\}\n/, <<'C';
		if (trailing > 0 && (rv = segment_spool_link(uv, segments, n_segments, last_index, errmsg)) != 0) {
			goto out;
		}
C
change $file, qr/(?=\t\tput->status = rv;\n)/, "\t\tnode_fault_of_disk(uv, \"delete the files that a snapshot has replaced\", put->errmsg);\n";
change $file, qr/\tdqlite_assert\(status == 0\);\n\K(?=\tuv->snapshot_put_work\.data = NULL;)/, <<'C';
	if (put->trailing == 0 && put->status != 0) {
		node_fault_of_disk(uv, "store the leader's snapshot", put->errmsg);
	}
	node_fault_stops_raft(uv);
C

# Messages name the call that has failed.
change $file, qr/(?=\tchar errmsg\[RAFT_ERRMSG_BUF_SIZE\];\n\tint rv;\n\n\t\/\* Leave at least two)\t.*\n/, '';
change $file, qr/^static int uvSnapshotKeepLastTwo\([^{]*size_t n\K/m, ', char *errmsg';
change $file, qr/uvSnapshotKeepLastTwo\(uv, snapshots, n_snapshots\K/, ', errmsg';
change 'src/raft/uv_os.h', 'uv_strerror(ERRNUM)', '(ERRNUM) == -EDQUOT ? "disk quota exceeded" : uv_strerror(ERRNUM)';
$file = 'src/raft/uv_fs.c';
change $file, qr/UvFsRemoveFile\(dir, tmp_filename, \Kerrmsg/, '(char[RAFT_ERRMSG_BUF_SIZE]){ 0 }';
change $file, qr/if \(rv == -1\)(?= \{\n\t\tUvOsErrMsg\(errmsg, "mkstemp", rv\);\n)/, 'if (rv < 0)';
change $file, qr/UvOsErrMsg\(errmsg, "mkstemp", rv\);\n\K/, "\t\tuv_fs_req_cleanup(&temp_file);\n";
change $file, qr/UvOsRename\(temp_file\.path, path\);\n\tif \(rv != 0\) \{\n\K/, "\t\tUvOsErrMsg(errmsg, \"rename\", rv);\n";
change $file, qr/goto open;\n\t\t\}\n\K/, "\t\tUvOsErrMsg(errmsg, \"open\", rv);\n";
1;
