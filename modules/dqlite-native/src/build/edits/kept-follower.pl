# A follower keeps the connection with which it applies entries.
#
# Before, it opened a connection for each entry, and parsed the whole schema, before it could respond to the leader. An update on
# three nodes took 2.5 ms with an empty schema and 5.4 ms with 300 tables. Now it takes 1.2 ms with either.
change 'src/db.h', qr/\tint leaders; /, "\tstruct sqlite3 *follower;     /* applies entries while nobody writes here */\n\tint leaders; ";
change 'src/db.c', qr/db->leaders == 0\);\n\K/, "\tsqlite3_close(db->follower);\n";
change 'src/fsm.c', qr/rv = \Kdb__open\(db, &conn\)(?=;\n\t\tif )/, 'db->follower != NULL ? SQLITE_OK : db__open(db, &db->follower)';
change 'src/fsm.c', qr/"open follower failed.*?\}\n\K/s, "\t\tconn = db->follower;\n";
change 'src/fsm.c', qr/if \(\Kdb->active_leader == NULL(?=\) \{\n\t\tsqlite3_close)/, 'false';
# An entry of another node must not go through the connection of a session that still runs a statement from the time when this node
# led: a checkpoint on it ended the process.
change 'src/fsm.c', qr/if \(db->active_leader != NULL\K(?=\) \{\n\t\t\/\* Leader transaction)/, ' && VfsIsPolled(db->active_leader->conn)';
change 'src/vfs.h', qr/(?=int VfsApply\()/, "bool VfsIsPolled(sqlite3 *conn); /* whether it waits for an entry of its own */\n";
change 'src/vfs.c', qr/(?=int VfsApply\()/, <<'END';
bool VfsIsPolled(sqlite3 *conn)
{
	sqlite3_file *file;
	sqlite3_file_control(conn, NULL, SQLITE_FCNTL_FILE_POINTER, &file);
	return ((struct vfsMainFile *)file)->state == POLLED;
}

END
# What is restored from a snapshot replaces the file under the connection.
change 'src/fsm.c', qr/(?=\trv = db__open\(db, &conn\);\n\tif \(rv != SQLITE_OK\) \{\n\t\treturn rv == SQLITE_NOMEM)/, "\tsqlite3_close(db->follower);\n\tdb->follower = NULL;\n";
1;
