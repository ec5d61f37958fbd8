# A node loads its snapshot with little more memory than the data takes.
#
# Before, the snapshot, the new pages and the old pages were all in memory at once. So a node could hold more data than it could
# start with.
needs 'deleted-databases';
include 'src/vfs.c', 'freed_pages.h';
change 'src/vfs.c', qr/^static int vfsDatabaseRestore\(.*?^\}\n/ms, qq(#include "dqlite4j/restored_pages_impl.h"\n);
change 'src/vfs.h', qr/\tsize_t page_size;\n\K/, "\t_Bool is_disposable; /* whether restoring it may destroy its pages */\n";

# Only the node's start never tries a snapshot twice.
change 'src/fsm.c', qr/(?=\t\trv = restoreDatabase\()/, "\t\tsnapshot.is_disposable = f->registry->config->is_starting;\n";
change 'src/config.h', qr/(?=\tstruct node_limits limits;)/, "\tbool is_starting;\n";
change 'src/server.c', qr/\trv = raft_start\(&d->raft\);\n/, <<'C';
	d->config.is_starting = true;
	rv = raft_start(&d->raft);
	d->config.is_starting = false;
C
1;
