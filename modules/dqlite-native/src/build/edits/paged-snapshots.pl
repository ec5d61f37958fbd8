# A snapshot writes only the pages that have changed, and a start reads only the tables. hooks/snapshots/snapshot_store.h has the rule.
#
# Before, both handled all data. Loading also checked the rows again, which rows that were valid when they were written can fail:
# because time has passed, or another version of SQLite computes another text for a number. The node then did not start.
needs 'page-tables';
needs 'failed-snapshots';
include 'src/config.h', $_ for qw(hooks/snapshots/snapshot_store.h hooks/snapshots/page_care.h hooks/node/disk_room.h);
change 'src/config.h', qr/(?=\tstruct node_limits limits;)/, <<'C';
	bool is_starting;
	bool has_whole_snapshot; /* from an earlier release or a restore, until the node has noticed that */
	bool has_partial_snapshot;
	struct snapshot_store snapshots;
	struct page_care page_care;
	struct disk_room disk_room;
C
my $file = 'src/server.c';
include $file, 'hooks/snapshots/paged_fsm.h';
change $file, qr/(?=\tplain_writes_init\(d\);)/, "\tpaged_fsm_init(d);\n";
change $file, qr/\trv = raft_start\(&d->raft\);\n/, "\td->config.is_starting = true;\n\trv = raft_start(&d->raft);\n\td->config.is_starting = false;\n";
change $file, qr/(?=\trv = shortage_run_loop\(d\);)/, "\tdisk_room_watch(d);\n";
change $file, qr/\trv = shortage_run_loop\(d\);\n\K/, "\tpage_care_close(d);\n";
change $file, qr/\tregistry__close\(&d->registry\);\n\K/, "\tsnapshot_store_close(&d->config.snapshots);\n";

include "src/raft/$_.c", 'hooks/snapshots/snapshot_store.h' for qw(raft recv recv_install_snapshot replication snapshot uv uv_snapshot);
change 'src/raft/uv.c', qr/\t\*voted_for = uv->metadata\.voted_for;\n\t\*snapshot = NULL;\n\K/, "\trv = snapshot_store_open(uv);\n\tif (rv != 0) {\n\t\treturn rv;\n\t}\n";
$file = 'src/raft/uv_snapshot.c';
change $file, qr/(?=if \(uv->snapshot_compression\) \{\n\t\trv = UvFsReadCompressedFile)/,
	"if (uv->node_config != NULL) {\n\t\trv = snapshot_store_get(uv, filename, stream, &buf, errmsg);\n\t} else ";
change $file, qr/(?=if \(uv->snapshot_compression\) \{\n\t\trv = UvFsMakeCompressedFile)/,
	"if (uv->node_config != NULL) {\n\t\trv = snapshot_store_put(uv, snapshot, put->snapshot, put->errmsg);\n\t} else ";
change $file, qr/\tif \(n <= 2\)/, "\tconst unsigned kept = snapshot_store_to_keep(uv);\n\tif (n <= kept)";
change $file, qr/i < n - \K2/, 'kept';
change $file, 'UvFsSyncDir(uv->dir, errmsg)', 'snapshot_store_sync(uv, errmsg)';
change "src/raft/$_->[0].c", $_->[1], 'snapshot_store_free' for (
	['raft', qr/raft_free(?=\(r->snapshot\.late\.data\))/],
	['recv', qr/RAFT_BUSY\) \{\s*\Kraft_free(?=\(message->install_snapshot)/],
	['recv', qr/raft_free(?=\(message->install_snapshot)/],
	['recv_install_snapshot', qr/raft_free(?=\(args->data\.base\))/],
	['replication', qr/raft_free(?=\(snapshot->bufs\[0\]\.base\))/],
	['snapshot', qr/raft_free(?=\(s->bufs\[i\]\.base\))/],
	['uv_snapshot', qr/err_after_read_file:\n\t\KRaftHeapFree/]);

# Members tell their disks also in the answers to new entries.
change 'src/raft/replication.c', qr/\tmessage\.append_entries_result = \*result;\n\K/, "\tmember_memory_report(r, &message.append_entries_result);\n";
1;
