# A transaction hides its changes to the index of the write-ahead log, and publishes them, with one change of the memory mapping
# each.
#
# Before, both took two changes, and each copy into a new mapping caused a page fault for every page. This was 240 of the 750 µs
# of CPU time of a commit.
include 'src/vfs.c', 'wal_index.h';
change 'src/vfs.c', qr/mmap\(\KNULL, map_size, PROT_READ \| PROT_WRITE, MAP_PRIVATE(?=,)/, 'region, map_size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_FIXED';
change 'src/vfs.c', qr/\t\tvoid \*remapped = mremap\(new_region,.*?remapped == region\);\n/s, '';
change 'src/vfs.c', qr/static int vfsPublishShm\(struct vfsMainFile \*f\)\n\{\n\K.*?(?=\treturn SQLITE_OK;\n\}\n\n\/\* vfsRollbackShm)/s, <<'C';
	const struct wal_index index = {
		.regions = f->mappedShmRegions.ptr,
		.region_count = f->mappedShmRegions.len,
		.mapping_size = vfsGetMapSize(),
		.fd = f->database->shm.fd,
	};
	wal_index_publish(index, f->exclMask & (1 << VFS__WAL_CKPT_LOCK));
C
1;
