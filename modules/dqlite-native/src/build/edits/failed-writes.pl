# Rows that a failed write keeps are replicated.
#
# A write with OR FAIL, or one that a trigger ends with RAISE(FAIL), keeps the rows before the failure. The leader reported the
# failure to the client but did not replicate the rows, and the next write ended the process.
change 'src/leader.h', qr/\tint status;\n\K/, "\n\t/* The status of a statement that has failed, and may have written all the same. */\n\tint failure;\n";
change 'src/leader.c', qr/executed query on leader \(status=%d\)", req->status\);\n\t\t\t\Kif \(req->status != RAFT_OK\) .*?\} else /s, "req->failure = req->status;\n\t\t\t";
change 'src/leader.c', qr/if \(transaction\.n_pages == 0\) \{\n\K/, "\t\t\t\t\treq->status = req->failure;\n";
change 'src/leader.c', qr/VfsAbort\(leader->conn\);\n\t\t\t\tdqlite_assert\(rv == SQLITE_OK\);\n\t\t\t\}\K/, " else {\n\t\t\t\treq->status = req->failure;\n\t\t\t}";
1;
