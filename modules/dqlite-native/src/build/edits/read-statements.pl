# A statement that was taken for a read can't write.
#
# It writes without being the active writer, and the node then never answers another request, or ends. This happened after
# DROP TRIGGER IF EXISTS if another client had just created the trigger, and with functions such as optimize() of a full-text
# index. Now the database is busy for such a statement. When the client repeats it, SQLite knows the trigger and that it writes.
change 'src/vfs.c', qr/enum vfsMainFileState state;.*\n\K/, "\tbool reading;                 /* Whether the current statement must not write. */\n";
change 'src/vfs.c', qr/^struct vfsMainFile \{.*?^\};\n\K/ms, "\n#include \"dqlite4j/hooks/vfs/file_state_impl.h\"\n";
change 'src/vfs.c', qr/if \(f->exclMask == VFS__CHECKPOINT_MASK\) \{\n\t\treturn SQLITE_OK;\n\t\}\n\K/, <<'C';
	if (file_refuses_lock(f, ofst, flags)) {
		return SQLITE_BUSY;
	}
C
include 'src/leader.c', 'hooks/vfs/file_state.h';
change 'src/leader.c', qr/sm_move\(&req->sm, EXEC_RUNNING\);\n\K(?=\t\t\treturn req->work_cb\(req\);)/, "\t\t\tfile_set_reading(leader->conn, db->active_leader != leader);\n";
1;
