# Reads that overlap without a gap no longer keep the write-ahead log from being merged.
#
# Before, the log grew in memory for as long as such a load lasted.
needs 'watched-clients';
include 'src/db.h', 'read_pause.h';
change 'src/db.h', qr/(?=\tqueue pending_queue; )/, "\tstruct read_pause read_pause;\n";
change 'src/leader.c', qr/^static void exec_timer_cb\(.*\);\n\K/m, <<'C';

static void read_pause_over(struct raft_timer *timer)
{
	exec_tick(CONTAINER_OF(timer, struct exec, timer));
}
C
change 'src/leader.c', qr/readers can always proceed \*\/\n.*\n\K/, <<'C';
				const uint64_t pause = read_pause_left(req);
				if (pause > 0 && raft_timer_start(leader->raft, &req->timer, pause, 0, read_pause_over) == RAFT_OK) {
					suspend;
				}
C
1;
