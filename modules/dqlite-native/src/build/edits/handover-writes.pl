# A leader that is handing over begins no write, so that its client repeats it on the next leader.
#
# Such a node refuses every commit. Before, it rolled back one writer after the other, and gave each the same generated ID.
# Only one of them could keep that ID in its replay.
change 'src/leader.c', qr/(?=\t\t\tif \(req->status != 0\) \{\n.*\n.*\n\t\t\t\}\n\n\t\t\tleader_trace\(leader, "executing query"\))/, <<'C';
			if (req->status == 0 && db->active_leader == leader && leader->raft->transfer != NULL &&
			    sqlite3_txn_state(leader->conn, NULL) != SQLITE_TXN_WRITE) {
				req->status = RAFT_NOTLEADER;
			}
C
1;
