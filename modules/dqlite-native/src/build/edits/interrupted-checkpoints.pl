# No checkpoint is made on a connection that was interrupted.
#
# The interrupt outlives its statement and fails the checkpoint, which ended the process: for example when a client died while it
# received the rows of a large RETURNING. The next commit makes the checkpoint.
change 'src/vfs.c', qr/^static int vfsCheckpoint\(.*\)\n\{\n\K/m, "\tif (sqlite3_is_interrupted(conn)) {\n\t\treturn SQLITE_BUSY;\n\t}\n";
1;
