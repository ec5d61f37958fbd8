# A write that gets the lock after its node has lost leadership is refused, so that its client repeats it on the next leader.
#
# Such a node closes its sessions one by one. Closing the holder passed the lock to a waiter that was still open. Its statement
# could succeed, in a transaction that was then lost.
change 'src/leader.c', qr/\t\t\tqueue_init\(&req->queue\);\n\K(?=\t\t\tif \(req->status != 0\))/, <<'C';
			if (req->status == 0 && db->active_leader == leader && leader->raft->state != RAFT_LEADER) {
				req->status = RAFT_NOTLEADER;
			}
C
1;
