# Each connection has its own header of the index of the write-ahead log, so a transaction is hidden by not passing that on.
#
# Before, a writer mapped the whole index privately, and copied it back after its commit. These changes of the memory mapping and
# their page faults were a third of the CPU time of a commit, and no connection could see a commit before all others.
needs 'read-statements';
needs 'log-index';
change 'src/vfs.c', qr/\tint lock\[SQLITE_SHM_NLOCK\];\n\K/, "\tstruct index_headers headers;\n";
change 'src/vfs.c', qr/(?=#include "dqlite4j\/hooks\/vfs\/file_state_impl\.h")/, "#include \"dqlite4j/hooks/vfs/index_header_impl.h\"\n";

# Mappings never change.
change 'src/vfs.c', qr/\tvoid \*region =\n\t    mmap\(.*?\t\*out = region;\n/s, <<'C';
	if (!wal_index_map(s->fd, region_index, map_size, f->mappedShmRegions.ptr)) {
		return SQLITE_IOERR_SHMMAP;
	}
	f->mappedShmRegions.len = region_index + region_count;
	if (region_index == 0) {
		header_renew(f);
	}
	*out = f->mappedShmRegions.ptr[region_index];
C
change 'src/vfs.c', qr/\t\t\tint rv = munmap\(.*\n.*\n/, "\t\t\twal_index_unmap(i, map_size, f->mappedShmRegions.ptr);\n";
change 'src/vfs.c', qr/^\/\* vfsRedirectShm will turn.*?(?=^static int vfsMainFileShmLock\()/ms, '';
change 'src/vfs.c', qr/\t\t\/\* This logic should then:.*?(?=\t\trv = vfsShmUnlock)/s, '';

# A header is taken with a lock, and passed on before the write lock is released.
change 'src/vfs.c', qr/if \(file_refuses_lock\(f, ofst, flags\)\K/, ' || header_makes_lock_needless(f, ofst, flags)';
change 'src/vfs.c', qr/(?=\tint rv = SQLITE_OK;\n\tif \(\n)/, "\tconst bool was_writing = has_write_lock(f);\n";
change 'src/vfs.c', qr/if \(f->database->wal\.n_tx > 0\) \{\n\t+return SQLITE_OK;\n\t+\}\n\K/, "\t\t\t\theader_publish(f);\n";
change 'src/vfs.c', qr/\tif \(rv == SQLITE_OK && ofst == VFS__WAL_WRITE_LOCK && n == 1.*\n.*\n/,
	"\tif ((flags & SQLITE_SHM_LOCK) && !was_writing) {\n\t\theader_renew(f);\n";
change 'src/vfs.c', qr/\tf->exclMask = VFS__CHECKPOINT_MASK;\n\K/, "\theader_renew(f);\n";
change 'src/vfs.c', qr/checkpointed", \(void\*\)f->database\);\n\K/, "\theader_publish(f);\n";
change 'src/vfs.c', qr/\t\/\* The walIndexTryHdr function in.*?\n(?=\}\n)/s, "\theader_invalidate(shm);\n";
change 'src/vfs.c', qr/(?=\tvfsWalClose\(&f->database->wal\);)/, "\theader_invalidate(&f->database->shm);\n";
change 'src/vfs.c', qr/(?=\tif \(ofst == VFS__WAL_RECOVER_LOCK &&)/, "\tlocking_file = f;\n";
change 'src/vfs.c', qr/\tnanosleep\(&sp, NULL\);\n\K/, "\theader_renew_after_sleep();\n";
1;
