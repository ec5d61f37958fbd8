# A node only takes the next snapshot when the log has grown by an eighth of the last one, and not always after 512 entries.
#
# A snapshot writes all databases. With 200 MB of data, a cluster ran 100 to 270 transactions per second, and 400 to 430 with
# fewer snapshots.
change 'src/raft.h', qr/uint64_t reserved\[7\];\n\K(?=\t\} snapshot;)/, "\t\tuint64_t size;    /* of the last one, in bytes */\n\t\tuint64_t applied; /* bytes of the entries since then */\n";
change 'src/raft/raft.c', qr/r->snapshot\.put\.data = NULL;\n\K/, "\tr->snapshot.size = 0;\n\tr->snapshot.applied = 0;\n";
change 'src/raft/replication.c', qr/r->last_applied = index;\n\K(?=\n\treq = \(struct raft_apply)/, "\tr->snapshot.applied += buf->len;\n";
change 'src/raft/replication.c', qr/r->snapshot\.threshold\) \{\n\t\treturn false;\n\t\}\n\K/, "\tif (r->snapshot.applied < r->snapshot.size / 8) {\n\t\treturn false;\n\t}\n";
change 'src/raft/replication.c', qr/logSnapshot\(r->log, snapshot->index, trailingSize\(r, snapshot\)\);\n\K/, <<'END';
	r->snapshot.applied = 0;
	r->snapshot.size = 0;
	for (unsigned i = 0; i < snapshot->n_bufs; i++) {
		r->snapshot.size += snapshot->bufs[i].len;
	}
END
1;
