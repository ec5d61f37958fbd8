# A connection waits while another rebuilds the index of the write-ahead log, as happens first on a new leader.
#
# SQLite only asks for this shared lock to tell whether it should try again, for up to ten seconds, or fail. A failure refused a new
# connection, and made a statement that was being compiled trust an old schema. Granting the lock makes SQLite try again.
change 'src/vfs.c', qr/(?=\t\/\* In case a checkpoint is running, the locking logic is overridden)/, <<'C';
	if (ofst == VFS__WAL_RECOVER_LOCK && (flags & SQLITE_SHM_SHARED)) {
		return SQLITE_OK;
	}

C
1;
