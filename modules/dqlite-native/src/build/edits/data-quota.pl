# A write fails if it would make the databases larger than the smallest member can hold.
#
# Before, they grew until the system killed all nodes, which then could not load them again. The WAL refuses the page, as it does
# for a transaction that is too large.
needs 'memory-budget';
change 'src/config.h', qr/(?=\tstruct workspace workspace;)/, "\tuint64_t reserved_for_copies; /* bytes of the quota */\n";
change 'src/vfs.c', qr/Number of pages\. \*\/\n\K(?=\};)/, "\tunsigned counted_pages;\n\tuint64_t page_ceiling;\n";
change 'src/vfs.c', qr/Number of databases \*\/\n\K/, "\tuint64_t counted_pages;\n";
change 'src/vfs.c', qr/(?=^static uint32_t vfsDatabaseNumPages\(.*;)/m, qq(#include "dqlite4j/hooks/vfs/page_counts_impl.h"\n\n);
change 'src/vfs.c', qr/(?=^static int vfsWalFileWrite\()/m, "static bool page_counts_admit(struct vfsWalFile *file, const uint8_t *header);\n\n";
change 'src/vfs.c', qr/(?=\tunsigned tx_index = index - )/, <<'C';
	if (amount == FORMAT__WAL_FRAME_HDR_SIZE && !page_counts_admit(f, buf)) {
		return FAILURE_DATA_QUOTA;
	}
C
include "src/$_.c", 'hooks/commits/data_quota.h' for qw(gateway leader);
change 'src/leader.c', qr/(?=\t\t\treturn req->work_cb\(req\);)/, "\t\t\tdata_quota_before(req);\n";
change 'src/gateway.c', qr/\tPRE\(raft_rc != 0\);\n\K/, "\tif (data_quota_report(g, req, raft_rc)) {\n\t\treturn;\n\t}\n";
1;
