# A connection can be opened while the write-ahead log is long.
#
# SQLite searches the index of the log from its end. If a connection requested the third part of the index before the second, the
# engine ended the process. This happened at the first query of a new connection when the log had more than 8,158 pages (32 MiB).
# The log becomes that long during reads and while a snapshot is written.
include 'src/vfs.c', 'storage/wal_index.h';
change 'src/vfs.c', qr/PRE\(region_size == VFS__WAL_INDEX_REGION_SIZE\);\n\K(?=\tif \(region_index < )/, <<'C';
	if (f->mappedShmRegions.len < region_index) {
		int earlier = wal_index_map_regions(file, f->mappedShmRegions.len, region_index, extend, out);
		if (earlier != SQLITE_OK || *out == NULL) {
			return earlier;
		}
	}
C
1;
