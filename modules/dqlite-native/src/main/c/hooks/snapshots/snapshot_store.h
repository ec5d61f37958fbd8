#ifndef DQLITE4J_SNAPSHOT_STORE_H
#define DQLITE4J_SNAPSHOT_STORE_H

/*
 * The snapshots in the directory of a node. It keeps the image of each from before its file is written until its deletion is
 * durable. So no slot is reused that a start could need, whenever the node crashes.
 *
 * Raft passes a snapshot around as one buffer. In a node, its base is a page_image, and its length that of the WHOLE_SNAPSHOT.
 * The functions with a `struct uv` return a code of Raft.
 */

#include <limits.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdbool.h>

#include "include/dqlite.h"

struct background_stream;
struct page_file;
struct page_image;
struct raft_buffer;
struct raft_snapshot;
struct uv;

struct snapshot_store {
	struct page_file *file;
	pthread_mutex_t mutex;        /* guards the next two, and is not held during calls to the disk */
	struct kept_snapshot *newest; /* and the older ones behind it */
	char last_export[PATH_MAX];
	atomic_bool refuses_exports;
	uint64_t receiving_from; /* the leader whose snapshot is waiting for the disk, or 0 */
};

void snapshot_store_init(struct snapshot_store *store, struct page_file *file);
void snapshot_store_close(struct snapshot_store *store);

/* At the start: opens the page file, and loads the tables of all snapshots. If the newest is a whole one, it gets slots. */
int snapshot_store_open(struct uv *uv);

/* Gives Raft a snapshot: as a stream for a follower, or else for the start. */
int snapshot_store_get(struct uv *uv, const char *name, struct background_stream **stream, struct raft_buffer *content, char *error);

/* Writes the changed pages of a snapshot, and then its file. */
int snapshot_store_put(struct uv *uv, const char *name, const struct raft_snapshot *snapshot, char *error);

/* How many snapshots stay: two, unless the older one has a bad page or keeps much of the page file, or the disk is tight */
unsigned snapshot_store_to_keep(const struct uv *uv);

/* Syncs the directory, and frees the slots of the snapshots that were deleted. */
int snapshot_store_sync(struct uv *uv, char *error);

/* Frees the base of Raft's buffer. */
void snapshot_store_free(void *content);

/* Returns a new use of the image of a snapshot, or NULL. Without a name it is the newest. */
struct page_image *snapshot_store_find(struct snapshot_store *store, const char *name);

/* The bytes that the last export still takes */
uint64_t snapshot_store_export_size(struct snapshot_store *store);

/*
 * Writes a snapshot with all its pages to a new file. Returns 0 or an errno, which is ENOENT if it has been deleted. Any thread may
 * call these two until the node is destroyed, also after it has stopped. The second makes running and later exports fail.
 */
DQLITE_API int dqlite_node_export_snapshot(dqlite_node *node, const char *name, const char *path);
DQLITE_API void dqlite_node_end_exports(dqlite_node *node);

#endif
