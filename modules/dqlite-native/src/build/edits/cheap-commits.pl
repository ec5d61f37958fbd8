# A transaction hides its changes to the index of the write-ahead log, and publishes them, with one change of the memory mapping
# each.
#
# Before, both took two changes, and each copy into a new mapping caused a page fault for every page. This was 240 of the 750 µs
# of CPU time of a commit.
change 'src/vfs.c', qr/mmap\(\KNULL, map_size, PROT_READ \| PROT_WRITE, MAP_PRIVATE(?=,)/, 'region, map_size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_FIXED';
change 'src/vfs.c', qr/void \*remapped = mremap\(new_region, map_size, map_size,\s*MREMAP_MAYMOVE \| MREMAP_FIXED, region\);\n\t\tdqlite_assert\(remapped == region\);\n/, '';
change 'src/vfs.c', qr/static int vfsPublishShm\(struct vfsMainFile \*f\)\n\{\n\K.*?(?=\}\n\n\/\* vfsRollbackShm)/s, <<'END';
	/* two copies of the header, then what readers and checkpoints share */
	enum { HEADER = VFS__WAL_INDEX_HEADER_SIZE, BACKFILL = 2 * HEADER, ATTEMPTED = 128, TABLE = BACKFILL + 40 };
	const size_t size = vfsGetMapSize();
	const int step = (int)(size / VFS__WAL_INDEX_REGION_SIZE);
	uint8_t changed[TABLE];
	if (f->mappedShmRegions.len == 0) {
		return SQLITE_OK;
	}
	uint8_t *index = f->mappedShmRegions.ptr[0];
	memcpy(changed, index, TABLE);
	for (int i = f->mappedShmRegions.len - step; i >= 0; i -= step) {
		uint8_t *region = f->mappedShmRegions.ptr[i];
		size_t start = i == 0 ? TABLE : 0;
		off_t offset = (off_t)i * VFS__WAL_INDEX_REGION_SIZE;
		ssize_t written = pwrite(f->database->shm.fd, region + start, size - start, offset + (off_t)start);
		dqlite_assert(written == (ssize_t)(size - start));
		void *shared = mmap(region, size, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_FIXED, f->database->shm.fd, offset);
		dqlite_assert(shared == region);
	}
	/* whoever reads sees the new header when everything behind it is there */
	__sync_synchronize();
	memcpy(index + HEADER, changed + HEADER, HEADER);
	__sync_synchronize();
	memcpy(index, changed, HEADER);
	if (f->exclMask & (1 << VFS__WAL_CKPT_LOCK)) {
		__atomic_store_n((uint32_t *)(index + BACKFILL), *(uint32_t *)(changed + BACKFILL), __ATOMIC_RELAXED);
		memcpy(index + ATTEMPTED, changed + ATTEMPTED, sizeof(uint32_t));
	}
	return SQLITE_OK;
END
1;
