#include "kept_segments.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/statvfs.h>

#include "base/shortage.h"
#include "src/config.h"
#include "src/raft/uv.h"
#include "src/raft/uv_os.h"

#define KEPT_PREFIX TMP_FILE_PREFIX "kept-"

/* LEFT_ON_DISK is more than the free space at which a node stops by default. */
enum { PART_OF_DATA = 4, BEYOND_DATA = 1 << 30, LEFT_ON_DISK = 64 << 20 };

struct path {
	char text[PATH_MAX];
};

static struct path path_of(const char *directory, const char *prefix, struct kept_segment segment)
{
	struct path path;
	snprintf(path.text, sizeof path.text, "%s/%s" UV__CLOSED_TEMPLATE, directory, prefix, segment.first, segment.last);
	return path;
}

static void delete_oldest(struct kept_segments *kept, const char *directory)
{
	UvOsUnlink(path_of(directory, KEPT_PREFIX, kept->list[0]).text);
	kept->bytes -= kept->list[0].bytes;
	memmove(kept->list, kept->list + 1, --kept->count * sizeof *kept->list);
}

/* Whether segments of so many bytes may stay, of which this is the oldest */
static bool may_stay(struct uv *uv, struct kept_segment oldest, uint64_t bytes)
{
	/* It only changes when a snapshot has been written, which this thread is doing. */
	const uint64_t data = ((struct raft *)uv->io->data)->snapshot.pace.size;
	const uint64_t needed = uv->node_config->kept_segments.needed;
	struct statvfs disk;
	return bytes <= (needed != 0 && oldest.last >= needed ? data + BEYOND_DATA : data / PART_OF_DATA) &&
	       statvfs(uv->dir, &disk) == 0 && bytes + LEFT_ON_DISK <= disk.f_bavail * disk.f_frsize;
}

static int keep(struct uv *uv, struct kept_segment segment, char *error)
{
	struct kept_segments *kept = &uv->node_config->kept_segments;
	const int rv = UvOsRename(path_of(uv->dir, "", segment).text, path_of(uv->dir, KEPT_PREFIX, segment).text);
	if (rv != 0) {
		UvOsErrMsg(error, "rename", rv);
		return RAFT_IOERR;
	}
	kept->list = awaited_realloc(kept->list, (kept->count + 1) * sizeof *kept->list);
	kept->list[kept->count++] = segment;
	kept->bytes += segment.bytes;
	return RAFT_OK;
}

int kept_segments_take(struct uv *uv, const struct uvSegmentInfo *info, bool is_committed, char *error)
{
	off_t size;
	if (uv->node_config == NULL || UvFsFileSize(uv->dir, info->filename, &size, error) != 0) {
		return UvFsRemoveFile(uv->dir, info->filename, error);
	}
	const struct kept_segment segment = { info->first_index, info->end_index, (uint64_t)size };
	struct kept_segments *kept = &uv->node_config->kept_segments;
	pthread_mutex_lock(&kept->mutex);
	const bool continues = is_committed && kept->count > 0 && kept->list[kept->count - 1].last + 1 == segment.first;
	while (kept->count > 0 && !(continues && may_stay(uv, kept->list[0], kept->bytes + segment.bytes))) {
		delete_oldest(kept, uv->dir);
	}
	const bool stays = kept->count > 0 || (is_committed && may_stay(uv, segment, segment.bytes));
	const int rv = stays ? keep(uv, segment, error) : UvFsRemoveFile(uv->dir, info->filename, error);
	pthread_mutex_unlock(&kept->mutex);
	return rv;
}

static bool find_kept(const struct kept_segments *kept, uint64_t index, struct kept_segment *found)
{
	for (size_t i = 0; i < kept->count; i++) {
		if (kept->list[i].first <= index && index <= kept->list[i].last) {
			*found = kept->list[i];
			return true;
		}
	}
	return false;
}

static bool find_in_log(const char *directory, uint64_t index, struct kept_segment *found)
{
	struct uvSnapshotInfo *snapshots;
	struct uvSegmentInfo *segments;
	size_t snapshot_count;
	size_t count;
	char ignored[RAFT_ERRMSG_BUF_SIZE];
	if (UvList(directory, &snapshots, &snapshot_count, &segments, &count, ignored) != 0) {
		return false;
	}
	*found = (struct kept_segment){ 0 };
	for (size_t i = 0; i < count; i++) {
		if (!segments[i].is_open && segments[i].first_index <= index && index <= segments[i].end_index) {
			*found = (struct kept_segment){ .first = segments[i].first_index, .last = segments[i].end_index };
		}
	}
	raft_free(snapshots);
	raft_free(segments);
	return found->last != 0;
}

int kept_segments_open(struct uv *uv, uint64_t index, struct kept_segment *found)
{
	struct kept_segments *kept = &uv->node_config->kept_segments;
	uv_file file = -1;
	pthread_mutex_lock(&kept->mutex);
	const bool is_kept = find_kept(kept, index, found);
	if (is_kept || find_in_log(uv->dir, index, found)) {
		UvOsOpen(path_of(uv->dir, is_kept ? KEPT_PREFIX : "", *found).text, O_RDONLY, 0, &file);
	}
	pthread_mutex_unlock(&kept->mutex);
	return file;
}

void kept_segments_close(struct kept_segments *kept, const char *directory)
{
	while (kept->count > 0) {
		delete_oldest(kept, directory);
	}
	free(kept->list);
	kept->list = NULL;
}
