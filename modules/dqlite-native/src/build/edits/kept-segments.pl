# A follower catches up from the leader's files, over any link that carries more than the writes.
#
# The leader only sent entries from its memory. If more than that was written while a snapshot was on its way, the follower needed
# the next one, without end.
needs 'send-window';
needs 'plain-writes';
include 'src/config.h', 'hooks/log/kept_segments.h';
change 'src/config.h', qr/(?=\tstruct node_limits limits;)/, "\tstruct kept_segments kept_segments;\n";
change 'src/config.c', qr/(?=\tnotices_init\()/, "\tpthread_mutex_init(&c->kept_segments.mutex, NULL);\n";
change 'src/server.c', qr/\trv = shortage_run_loop\(d\);\n\K/, "\tkept_segments_close(&d->config.kept_segments, d->config.raft_dir);\n";
include 'src/raft/uv_segment.c', 'hooks/log/kept_segments.h';
change 'src/raft/uv_segment.c', qr/retain_index\) \{\n\t\t\trv = \KUvFsRemoveFile\(uv->dir, segment->filename,/, 'kept_segments_take(uv, segment, trailing > 0,';

include "src/raft/$_", 'hooks/members/catch_up.h' for qw(progress.h recv_append_entries.c);
change 'src/raft/progress.h', qr/(?=\traft_flags features; )/, "\tstruct catch_up catch_up;\n";
change 'src/raft/progress.c', qr/\tp->features = 0;\n\K/, "\tp->catch_up = (struct catch_up){ 0 };\n";
my $file = 'src/raft/replication.c';
change $file, qr/dqlite_assert\(prev_index < snapshot_index\);\n\K/, "\t\t\tif (catch_up_continues(r, i)) {\n\t\t\t\treturn 0;\n\t\t\t}\n";
change $file, qr/\tprogressToSnapshot\(r, i\);\n\K/, "\tcatch_up_keep_needed(r);\n";
change $file, qr/(?=\treq->snapshot = snapshot;)/, "\tcatch_up_on_snapshot(r, i, snapshot);\n";
change $file, qr/\tprogressMarkRecentRecv\(r, i\);\n\K/, "\tcatch_up_on_answer(r, i, result);\n";
change 'src/raft/recv_append_entries.c', qr/\tresult->last_log_index = r->last_stored;\n\K/, "\tcatch_up_confirm(r, args, result);\n";

# A new leader that could not reach a follower took its log for empty, and sent a snapshot however little it lacked.
change 'src/raft/progress.c', qr/\} else \K(?=\{\n\t\tp->next_index = p->match_index \+ 1;)/, 'if (p->match_index > 0) ';
1;
