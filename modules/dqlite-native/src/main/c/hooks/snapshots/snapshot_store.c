#include "snapshot_store.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "background_stream.h"
#include "base/shortage.h"
#include "src/raft/uv.h"
#include "src/server.h"
#include "storage/snapshot_file.h"

struct kept_snapshot {
	struct kept_snapshot *older;
	struct page_image *image;
	bool is_deleted;
	char name[UV__FILENAME_LEN];
};

void snapshot_store_init(struct snapshot_store *store, struct page_file *file)
{
	store->file = file;
	pthread_mutex_init(&store->mutex, NULL);
}

/* Only one thread at a time changes the list, so that one reads it without the mutex. */
static void keep(struct snapshot_store *store, const char *name, struct page_image *image)
{
	struct kept_snapshot *kept = awaited_calloc(sizeof *kept);
	*kept = (struct kept_snapshot){ .older = store->newest, .image = image };
	snprintf(kept->name, sizeof kept->name, "%s", name);
	pthread_mutex_lock(&store->mutex);
	store->newest = kept;
	pthread_mutex_unlock(&store->mutex);
}

static void forget(struct snapshot_store *store, struct kept_snapshot **link)
{
	struct kept_snapshot *kept = *link;
	pthread_mutex_lock(&store->mutex);
	*link = kept->older;
	pthread_mutex_unlock(&store->mutex);
	page_image_release(kept->image);
	free(kept);
}

void snapshot_store_close(struct snapshot_store *store)
{
	while (store->newest != NULL) {
		forget(store, &store->newest);
	}
}

struct page_image *snapshot_store_find(struct snapshot_store *store, const char *name)
{
	pthread_mutex_lock(&store->mutex);
	const struct kept_snapshot *kept = store->newest;
	while (kept != NULL && name != NULL && strcmp(kept->name, name) != 0) {
		kept = kept->older;
	}
	struct page_image *image = kept != NULL ? page_image_share(kept->image) : NULL;
	pthread_mutex_unlock(&store->mutex);
	return image;
}

static int load(struct uv *uv, struct uvSnapshotInfo *info, bool is_newest)
{
	struct snapshot_store *store = &uv->node_config->snapshots;
	char name[UV__FILENAME_LEN];
	char path[PATH_MAX];
	uvSnapshotFilenameOf(info, name);
	snprintf(path, sizeof path, "%s/%s", uv->dir, name);
	struct snapshot_parser *parser = snapshot_parser_create(store->file, PAGED_SNAPSHOT | (is_newest ? WHOLE_SNAPSHOT : 0),
								store->newest != NULL ? store->newest->image : NULL);
	struct page_image *image = NULL;
	int error = snapshot_file_parse(path, parser);
	error = error != 0 ? error : snapshot_parser_finish(parser, &image);
	snapshot_parser_free(parser);
	if (error == 0) {
		keep(store, name, image);
	} else if (is_newest) {
		const bool is_full = error == ENOSPC || error == EDQUOT;
		ErrMsgPrintf(uv->io->errmsg, "load %.60s into the file " PAGE_FILE_NAME ": %.60s%s", name,
			     error == EPROTO || error == ENOTSUP ? "the snapshot is malformed" : page_file_error(error),
			     is_full ? ". The disk needs room for the data without compression. Nothing is lost" : "");
		/* Only a whole snapshot writes, and so fills the disk. Otherwise the slots that seem free may have the data. */
		if (is_full) {
			page_file_trim_all(store->file);
		}
		return RAFT_IOERR;
	}
	return RAFT_OK;
}

int snapshot_store_open(struct uv *uv)
{
	if (uv->node_config == NULL || !uv->node_config->is_starting) {
		return RAFT_OK;
	}
	const int error = page_file_open(uv->node_config->snapshots.file, uv->dir, workspace_for_pages(uv->node_config->limits.workspace));
	if (error != 0) {
		ErrMsgPrintf(uv->io->errmsg, "open the file " PAGE_FILE_NAME ": %s", strerror(error));
		return RAFT_IOERR;
	}
	struct uvSnapshotInfo *snapshots = NULL;
	struct uvSegmentInfo *segments = NULL;
	size_t count = 0;
	size_t segment_count;
	/* A process that was killed may have deleted a snapshot, which a power failure would bring back. */
	int rv = UvFsSyncDir(uv->dir, uv->io->errmsg);
	rv = rv != 0 ? rv : UvList(uv->dir, &snapshots, &count, &segments, &segment_count, uv->io->errmsg);
	/* The oldest first, so that the slots of all others are taken before a whole one is written. */
	for (size_t i = 0; rv == 0 && i < count; i++) {
		rv = load(uv, &snapshots[i], i + 1 == count);
	}
	raft_free(snapshots);
	raft_free(segments);
	return rv;
}

int snapshot_store_get(struct uv *uv, const char *name, struct background_stream **stream, struct raft_buffer *content, char *error)
{
	*content = (struct raft_buffer){ 0 };
	if (stream == NULL && !uv->node_config->is_starting) {
		/* A recovery only asks where the snapshot ends. */
		return RAFT_OK;
	}
	struct page_image *image = snapshot_store_find(&uv->node_config->snapshots, name);
	if (image == NULL) {
		ErrMsgPrintf(error, "the file is not its own");
		return RAFT_NOTFOUND;
	}
	content->len = page_image_size(image, WHOLE_SNAPSHOT);
	if (stream != NULL) {
		*stream = background_stream_open(image, true);
	} else {
		content->base = image;
	}
	return RAFT_OK;
}

static bool mark_deleted(struct uv *uv)
{
	bool has_any = false;
	for (struct kept_snapshot *kept = uv->node_config->snapshots.newest; kept != NULL; kept = kept->older) {
		bool exists;
		char ignored[RAFT_ERRMSG_BUF_SIZE];
		kept->is_deleted = UvFsFileExists(uv->dir, kept->name, &exists, ignored) == 0 && !exists;
		has_any |= kept->is_deleted;
	}
	return has_any;
}

static int require_page_file(struct uv *uv, char *error)
{
	if (node_fault_require_name(uv, PAGE_FILE_NAME, uv->node_config->snapshots.file->fd)) {
		return RAFT_OK;
	}
	ErrMsgPrintf(error, "the file " PAGE_FILE_NAME " is gone");
	return RAFT_IOERR;
}

int snapshot_store_sync(struct uv *uv, char *error)
{
	if (uv->node_config == NULL || !mark_deleted(uv)) {
		return UvFsSyncDir(uv->dir, error);
	}
	/* In a directory that was moved, the snapshots only seem to be deleted. */
	int rv = require_page_file(uv, error);
	rv = rv != 0 ? rv : UvFsSyncDir(uv->dir, error);
	struct snapshot_store *store = &uv->node_config->snapshots;
	for (struct kept_snapshot **link = &store->newest; rv == 0 && *link != NULL;) {
		if ((*link)->is_deleted) {
			forget(store, link);
		} else {
			link = &(*link)->older;
		}
	}
	return rv;
}

int snapshot_store_put(struct uv *uv, const char *name, const struct raft_snapshot *snapshot, char *error)
{
	struct snapshot_store *store = &uv->node_config->snapshots;
	struct page_image *image = snapshot->bufs[0].base;
	/* What a failed attempt has left */
	if (mark_deleted(uv) && snapshot_store_sync(uv, error) != 0) {
		return RAFT_IOERR;
	}
	const int cause = page_image_store(image, store->file->failed_syncs);
	if (cause != 0) {
		ErrMsgPrintf(error, "the file " PAGE_FILE_NAME ": %s", strerror(cause));
		return RAFT_IOERR;
	}
	if (require_page_file(uv, error) != 0) {
		return RAFT_IOERR;
	}
	keep(store, name, page_image_share(image));
	struct raft_buffer content = { .base = page_image_encode(image), .len = page_image_size(image, PAGED_SNAPSHOT) };
	const int rv = UvFsMakeCompressedFile(uv->dir, name, &content, 1, error);
	free(content.base);
	return rv;
}

unsigned snapshot_store_to_keep(const struct uv *uv)
{
	if (uv->node_config == NULL) {
		return 2;
	}
	if (atomic_exchange(&uv->node_config->page_mending.drops_older_snapshot, false) || uv->node_config->disk_room.is_tight) {
		return 1;
	}
	const struct snapshot_store *store = &uv->node_config->snapshots;
	return snapshot_pace_is_much_more(page_file_meters(store->file).used_bytes, page_image_size(store->newest->image, WHOLE_SNAPSHOT)) ? 1 : 2;
}

void snapshot_store_free(void *content)
{
	page_image_release(content);
}

uint64_t snapshot_store_export_size(struct snapshot_store *store)
{
	char path[PATH_MAX];
	pthread_mutex_lock(&store->mutex);
	strcpy(path, store->last_export);
	pthread_mutex_unlock(&store->mutex);
	struct stat status;
	return path[0] != '\0' && stat(path, &status) == 0 ? (uint64_t)status.st_size : 0;
}

int dqlite_node_export_snapshot(dqlite_node *node, const char *name, const char *path)
{
	struct snapshot_store *store = &node->config.snapshots;
	struct page_image *image = snapshot_store_find(store, name);
	if (image == NULL) {
		return ENOENT;
	}
	pthread_mutex_lock(&store->mutex);
	snprintf(store->last_export, sizeof store->last_export, "%s", path);
	pthread_mutex_unlock(&store->mutex);
	const int error = snapshot_file_export(image, path, &store->refuses_exports);
	page_image_release(image);
	return error;
}

void dqlite_node_end_exports(dqlite_node *node)
{
	node->config.snapshots.refuses_exports = true;
}
