# A transaction that steps aside reserves the write lock for its inner ones.
#
# Before, the lock went to whoever waited, so that FOR UPDATE protected nothing across REQUIRES_NEW.
needs 'monitoring';
needs 'shared-commit';
change 'src/protocol.h', qr/\tDQLITE_REQUEST_INTRODUCE,\n\K/, "\tDQLITE_REQUEST_RESERVE = 105,\n";
change 'src/request.h', qr/(?=#define REQUEST__TYPES\()/,
	"#define REQUEST_RESERVE(X, ...) X(uint64, token, ##__VA_ARGS__) X(uint64, reserves, ##__VA_ARGS__)\n";
change 'src/request.h', qr/(?=\tX\(weight, WEIGHT, )/, "\tX(reserve, RESERVE, __VA_ARGS__)                     \\\n";

include 'src/leader.h', 'hooks/commits/reservation.h';
include 'src/leader.h', 'hooks/commits/lock_queue.h';
change 'src/leader.h', qr/(?=\tleader_close_cb close_cb; )/, "\tstruct reservation reservation;\n";
change 'src/db.h', qr/(?=\tqueue pending_queue; )/, "\tqueue reservations;\n";
change 'src/db.c', qr/\tqueue_init\(&db->pending_queue\);\n\K/, "\tqueue_init(&db->reservations);\n";
change 'src/leader.c', qr/\tleader->db->leaders--;\n\K/, "\treservation_end(leader);\n";
reveal 'src/leader.c', 'pass_lock_on';

# Who gets the lock
change 'src/leader.c', qr/\t\t\tif \(IN\(db->active_leader, NULL, leader\)\) \{\n/, <<'C';
			if (reservation_is_lost(leader)) {
				req->status = RAFT_BUSY;
				sm_move(&req->sm, EXEC_DONE);
				continue;
			}

			if (IN(db->active_leader, NULL, leader) && reservation_admits(leader)) {
C
change 'src/leader.c', qr/\tqueue \*item = queue_head\(&db->pending_queue\);\n/, <<'C';
	queue *item = lock_queue_first(db);
	if (item == NULL) {
		return NULL;
	}
C
change 'src/gateway.c', qr/\tif \(\K(?=client_reports_failure\(g, req, raft_rc\))/, 'reservation_report(g, req, raft_rc) || ';
1;
