# Statements are compiled on another thread than that of Raft.
#
# Before, a long text or views of views could block the node for seconds, and cost it the leadership.
needs 'watched-clients';
include 'src/leader.h', 'hooks/statements/compilation.h';
change 'src/leader.h', qr/(?=\texec_work_cb work_cb;)/, "\tstruct compilation compilation;\n";
change 'src/leader.c', qr/req->status = sqlite3_prepare_v2\(\n.*\n/, <<'C';
if (!compilation_is_done(req, exec_tick)) {
				suspend;
			}
			req->status = req->compilation.result;
C
1;
