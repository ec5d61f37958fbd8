# A node that stops closes its log only once.
#
# Before, the stop did not wait for the writer of a segment. If that ended last, it closed the log again, and the process aborted.
change 'src/raft/uv.h', qr/(?=\tqueue aborting;)/, "\tunsigned closing_writers;\n";
change 'src/raft/uv.c', qr/\tqueue_init\(&uv->aborting\);\n\K/, "\tuv->closing_writers = 0;\n";
change 'src/raft/uv.c', qr/if \(!queue_empty\(&uv->aborting\)\K/, ' || uv->closing_writers > 0';
change 'src/raft/uv_append.c', qr/(?=\tUvWriterClose\(&s->writer, )/, "\tuv->closing_writers++;\n";
change 'src/raft/uv_append.c', qr/\tRaftHeapFree\(segment\);\n\K(?=\tuvMaybeFireCloseCb)/, "\tuv->closing_writers--;\n";
1;
