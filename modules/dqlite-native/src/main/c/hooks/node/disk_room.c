#include "disk_room.h"

#include <linux/magic.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/vfs.h>

#include "hooks/statements/temporary_files.h"
#include "src/server.h"
#include "storage/page_file.h"

enum { COPIES = 3, PART_FOR_COMMITS = 16, PART_FOR_LOG = 6, STAT_BLOCK = 512, MEGABYTE = 1 << 20, NEXT_SEGMENT = 8 << 20 };

/* However full a disk is, a few rows can be deleted. That must not need a temporary file. */
enum { LEAST_COMMIT = 2 * MEGABYTE };

bool disk_room_is_memory(const char *directory)
{
	struct statfs disk;
	return statfs(directory, &disk) == 0 && (disk.f_type == TMPFS_MAGIC || disk.f_type == RAMFS_MAGIC);
}

/* A snapshot closes the open segment, so whole ones waste the least. */
static uint64_t log_in(uint64_t free_bytes)
{
	const uint64_t bytes = free_bytes / PART_FOR_LOG;
	const uint64_t unit = bytes >= NEXT_SEGMENT ? NEXT_SEGMENT : MEGABYTE;
	return bytes >= unit ? bytes / unit * unit : unit;
}

uint64_t disk_room_for_commit(const struct raft *r, uint64_t committed)
{
	const uint64_t usable = member_memory_disk_quota(r) * COPIES;
	const uint64_t bytes = usable > committed ? (usable - committed) / 4 * 3 : 0;
	return usable == 0 ? 0 : bytes > LEAST_COMMIT ? bytes / MEGABYTE * MEGABYTE : LEAST_COMMIT;
}

uint64_t disk_room_for_entry(uint64_t for_commit)
{
	return for_commit == 0 ? 0 : for_commit / PART_FOR_LOG > LEAST_COMMIT ? for_commit / PART_FOR_LOG : LEAST_COMMIT;
}

/* Without room for a second copy beside what a start needs, a snapshot frees what the node has kept from better times. */
static void watch_tightness(struct dqlite_node *node, struct disk_room *room)
{
	const uint64_t ample = 2 * node->config.limits.disk_reserve + NEXT_SEGMENT + room->file_bytes;
	const bool is_tight = room->free_bytes < (room->is_tight ? 2 * ample : ample);
	node->raft.snapshot.pace.is_wanted |= is_tight && !room->is_tight;
	room->is_tight = is_tight;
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
	room->for_log = log_in(room->is_short ? 0 : room->free_bytes - margin);
	watch_tightness(node, room);
	/* Open segments have their full size from the start. */
	const uint64_t log = node->raft.snapshot.pace.applied / NEXT_SEGMENT * NEXT_SEGMENT;
	const uint64_t unused = room->free_bytes + temporary_room_of(&node->vfs)->on_disk;
	const uint64_t usable = unused + room->file_bytes + config->kept_segments.bytes + log + snapshot_store_export_size(&config->snapshots);
	const uint64_t for_data = usable > margin ? (usable - margin) / COPIES : 0;
	member_memory_set_disk(&node->raft, for_data);
	room->for_data = node->raft.member_memory.is_on_disk ? for_data : 0;
	/* A commit writes its pages before its temporary file shrinks. */
	const uint64_t kept_free = margin + 2 * NEXT_SEGMENT;
	room->for_temporary_files = unused > kept_free ? (unused - kept_free) / PART_FOR_COMMITS * (PART_FOR_COMMITS - 1) : 0;
}
