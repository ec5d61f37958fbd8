# A connection can be opened while the write-ahead log is long.
#
# SQLite searches the index of the log from its end. If a connection requested the third part of the index before the second, the
# engine ended the process. This happened at the first query of a new connection when the log had more than 8,158 pages (32 MiB).
# The log becomes that long during reads and while a snapshot is written.
change 'src/vfs.c', qr/PRE\(region_size == VFS__WAL_INDEX_REGION_SIZE\);\n\K(?=\tif \(region_index < )/, <<'END';
	while (f->mappedShmRegions.len < region_index) {
		int result = vfsMainFileShmMap(file, f->mappedShmRegions.len, region_size, extend, out);
		if (result != SQLITE_OK || *out == NULL) {
			return result;
		}
	}
END
1;
