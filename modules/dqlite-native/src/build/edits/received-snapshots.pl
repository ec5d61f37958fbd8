# A follower writes the leader's snapshot to the page file while it receives it.
#
# Before, the whole snapshot was in memory beside the databases.
needs 'paged-snapshots';
my $file = 'src/raft/uv_recv.c';
change $file, qr/(?=\tstruct raft_message message; )/, "\tstruct reception *reception; /* Of a snapshot, or NULL */\n";
change $file, qr/(?=^\/\* Initialize a new server object)/m, qq(#include "dqlite4j/hooks/snapshots/streamed_receive_impl.h"\n\n);
change $file, qr/\ts->stream->data = s;\n\K/, "\ts->reception = NULL;\n";
change $file, qr/(?=\tRaftHeapFree\(s->address\);)/, "\tstreamed_receive_end(s->reception);\n";
change $file, qr/(?=\t\t\} else \{\n\t\t\t\/\* If we get here it means that we've just completed)/, "\t\t\tstreamed_receive_begin(s);\n";
1;
