# A statement that was taken for a read can't write.
#
# It writes without being the active writer, and the node then never answers another request, or ends. This happened after
# DROP TRIGGER IF EXISTS if another client had just created the trigger, and with functions such as optimize() of a full-text
# index. Now the database is busy for such a statement. When the client repeats it, SQLite knows the trigger and that it writes.
change 'src/vfs.h', qr/(?=int VfsApply\()/, "void VfsSetReading(sqlite3 *conn, bool reading); /* whether the next statement must not write */\n";
change 'src/vfs.c', qr/enum vfsMainFileState state;.*\n\K/, "\tbool reading;                 /* Whether the current statement must not write. */\n";
change 'src/vfs.c', qr/if \(f->exclMask == VFS__CHECKPOINT_MASK\) \{\n\t\treturn SQLITE_OK;\n\t\}\n\K/, <<'END';
	/* Without a shared lock, it only recovers the index of the log. */
	if (f->reading && f->sharedMask != 0 && ofst == VFS__WAL_WRITE_LOCK && flags == (SQLITE_SHM_LOCK | SQLITE_SHM_EXCLUSIVE)) {
		return SQLITE_BUSY;
	}
END
change 'src/vfs.c', qr/(?=int VfsApply\()/, <<'END';
void VfsSetReading(sqlite3 *conn, bool reading)
{
	sqlite3_file *file;
	int rv = sqlite3_file_control(conn, NULL, SQLITE_FCNTL_FILE_POINTER, &file);
	dqlite_assert(rv == SQLITE_OK);
	((struct vfsMainFile *)file)->reading = reading;
}

END
change 'src/leader.c', qr/sm_move\(&req->sm, EXEC_RUNNING\);\n\K(?=\t\t\treturn req->work_cb\(req\);)/, "\t\t\tVfsSetReading(leader->conn, db->active_leader != leader);\n";
1;
