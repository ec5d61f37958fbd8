#include "disk_room.h"

#include <linux/magic.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/vfs.h>

#include "hooks/statements/temporary_files.h"
#include "src/server.h"
#include "storage/page_file.h"

enum { COPIES = 3, PART_FOR_COMMITS = 16, STAT_BLOCK = 512, NEXT_SEGMENT = 8 << 20 };

bool disk_room_is_memory(const char *directory)
{
	struct statfs disk;
	return statfs(directory, &disk) == 0 && (disk.f_type == TMPFS_MAGIC || disk.f_type == RAMFS_MAGIC);
}

void disk_room_watch(struct dqlite_node *node)
{
	struct config *config = &node->config;
	struct statvfs disk;
	struct stat file;
	struct disk_room *room = &config->disk_room;
	if (fstatvfs(config->snapshots.file->fd, &disk) != 0 || disk.f_blocks == 0 || fstat(config->snapshots.file->fd, &file) != 0) {
		room->for_temporary_files = UINT64_MAX;
		return;
	}
	/* The node stops when less than half of its reserve is free. */
	const uint64_t margin = config->limits.disk_reserve / 2 + NEXT_SEGMENT;
	room->file_bytes = (uint64_t)file.st_blocks * STAT_BLOCK;
	room->free_bytes = disk.f_bavail * disk.f_frsize;
	room->is_short = room->free_bytes < margin;
	/* Open segments have their full size from the start. */
	const uint64_t log = node->raft.snapshot.pace.applied / NEXT_SEGMENT * NEXT_SEGMENT;
	const uint64_t unused = room->free_bytes + temporary_room_of(&node->vfs)->on_disk;
	const uint64_t usable = unused + room->file_bytes + config->kept_segments.bytes + log + snapshot_store_export_size(&config->snapshots);
	const uint64_t for_data = usable > margin ? (usable - margin) / COPIES : 0;
	member_memory_set_disk(&node->raft, for_data);
	room->for_data = node->raft.member_memory.is_on_disk ? for_data : 0;
	room->for_temporary_files = unused > 2 * margin ? (unused - 2 * margin) / PART_FOR_COMMITS * (PART_FOR_COMMITS - 1) : 0;
}
