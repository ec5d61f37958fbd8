# A follower keeps the connection with which it applies entries.
#
# Before, it opened a connection for each entry, and parsed the whole schema, before it could respond to the leader.
needs 'read-statements';
change 'src/db.h', qr/(?=\tint leaders; )/, "\tstruct sqlite3 *follower;     /* Applies the entries of other nodes, or NULL */\n";
include 'src/db.c', 'hooks/commits/follower.h';
change 'src/db.c', qr/db->leaders == 0\);\n\K/, "\tfollower_close(db);\n";
include 'src/fsm.c', 'hooks/commits/follower.h';
change 'src/fsm.c', qr/rv = \Kdb__open(?=\(db, &conn\);\n\t\tif )/, 'follower_open';
change 'src/fsm.c', qr/\tif \(db->active_leader == NULL\) \{\n\t\tsqlite3_close\(conn\);\n\t\}\n/, '';
change 'src/fsm.c', qr/RAFT_BUSY : RAFT_IOERR;\n\t\tgoto error;\n\t\}\n\K/, "\tfollower_close_if_deleted(db, &transaction);\n";
# An entry of another node must not go through the connection of a session that still runs a statement from the time when this node
# led: a checkpoint on it ended the process.
include 'src/fsm.c', 'hooks/vfs/file_state.h';
change 'src/fsm.c', qr/if \(db->active_leader != NULL\K(?=\) \{\n\t\t\/\* Leader transaction)/, ' && file_awaits_own_entry(db->active_leader->conn)';
# What is restored from a snapshot replaces the file under the connection. Another one is open by then, because a deleted database
# is freed with its last connection.
change 'src/fsm.c', qr/(?=\trv = VfsRestore\(conn, snapshot\);)/, "\tfollower_close(db);\n";
1;
