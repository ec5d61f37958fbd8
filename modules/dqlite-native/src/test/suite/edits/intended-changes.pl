# Where a test relies on something that an edit changes on purpose, it is brought in line, so that the rest of it still runs.

# early-changes: a new leader commits an entry before it changes the membership.
my $first_commit = "CLUSTER_STEP_UNTIL_APPLIED(CLUSTER_LEADER, 2, 2000);\n";
change 'test/raft/integration/test_assign.c', qr/CLUSTER_ELECT\(0\);\n\K(?=    return f;)/, $first_commit;
change 'test/raft/integration/test_membership.c', qr/CLUSTER_ELECT\(0\);\n\K(?=    return f;)/, $first_commit;
change 'test/raft/fuzzy/test_membership.c', qr/CLUSTER_STEP_UNTIL_HAS_LEADER\(10000\);\n\K(?=    return f;)/, $first_commit;
change 'test/raft/integration/test_replication.c', qr/TEST\(replication, skipIdle,.*?\K(?=CLUSTER_ADD\()/s, $first_commit;
change 'test/raft/integration/test_transfer.c', qr/TEST\(raft_transfer, afterDemotion,.*?\K(?=CLUSTER_ADD\()/s, $first_commit;

# sole-voters: the node that remains starts a new term.
change 'test/integration/test_cluster.c', qr/last_entry_term, ==, \K1(?=\);\n\ttest_server_run\(second\))/, '2';

# vote-links: a vote is not sent on a closed connection, so these tests send another message.
change 'test/raft/integration/test_uv_send.c', qr/TEST\(send, $_,.*?= data;\n\K/s,
	"for (int i = 0; i < N_MESSAGES; i++) { MESSAGE(i)->type = RAFT_IO_TIMEOUT_NOW; }\n"
	for qw(reconnectAfterWriteError reconnectAfterMultipleWriteErrors);

# private-headers: only the engine's own checkpoint gets the write lock. Clients can't ask for SQLite's.
change 'test/unit/test_vfs_extra.c', qr/#define CHECKPOINT\(DB\)\K.*?while \(0\)/s, ' munit_assert_int(VfsCheckpoint(DB), ==, SQLITE_OK)';

# separate-compilation: a request takes more turns of the loop.
change 'test/unit/test_concurrency.c', qr/_i < \KSTEPS/, '4 * STEPS';
change 'test/unit/test_concurrency.c', qr/TEST_CASE\(exec, $_,.*?busy_timeout = \K100/s, '1000'
	for qw(busy_wait_transaction busy_wait_transaction_dropped);
change 'test/unit/test_concurrency.c', qr/TEST_SETUP\(query\).*?WAIT\(f->c1\);\n\K/s, "ASSERT_CALLBACK(f->c1, 0, RESULT);\n";
change 'test/unit/test_gateway.c', qr/_i < \K60(?=; _i\+\+\) \{ +\\\n\t+CLUSTER_STEP)/, '240';
change 'test/unit/test_gateway.c', qr/TEST_CASE\(query_sql, $_,.*?HANDLE\(QUERY_SQL\);\n\K/s, "WAIT;\n"
	for qw(empty1 empty2 invalid nonemptyTail);
change 'test/unit/test_conn.c', qr/(?=^#define FIXTURE )/m, <<'C';
#include <poll.h>
static void await_response(uv_loop_t *loop, int fd)
{
	while (poll(&(struct pollfd){ .fd = fd, .events = POLLIN }, 1, 1) == 0) {
		uv_run(loop, UV_RUN_NOWAIT);
	}
}
#define clientRecvStmt(...) (await_response(&f->loop, f->client.fd), clientRecvStmt(__VA_ARGS__))
#define clientRecvResult(...) (await_response(&f->loop, f->client.fd), clientRecvResult(__VA_ARGS__))
#define clientRecvRows(...) (await_response(&f->loop, f->client.fd), clientRecvRows(__VA_ARGS__))

C

# plain-writes: a short write is continued, so the error is that of the next call.
change 'test/raft/integration/test_uv_append.c', qr/short write: 4096 bytes instead of 8192/, 'write: No space left on device';

# paged-snapshots: a snapshot is one buffer with an image, which is shared instead of copied, and several can exist at once.
my $fsm = 'test/integration/test_fsm.c';
change $fsm, qr/TEST\(fsm, $_,.*?n_bufs, \K>(?=, 1\))/s, '=='
	for qw(snapshotWrittenDb snapshotNewDbAddedBeforeFinalize snapshotWritesBeforeFinalize);
change $fsm, qr/\tmunit_assert_int\(rv, ==, RAFT_BUSY\);/, 'munit_assert_int(rv, ==, 0); fsm->snapshot_finalize(fsm, bufs2, n_bufs2);';
change $fsm, qr/^static struct raft_buffer n_bufs_to_buf\(.*?^\}/ms, <<'C';
#include "../../src/dqlite4j/storage/page_image.h"
#define n_bufs_to_buf(bufs, n) ((struct raft_buffer){ .base = page_image_share((bufs)->base), .len = (bufs)->len })
C
1;
