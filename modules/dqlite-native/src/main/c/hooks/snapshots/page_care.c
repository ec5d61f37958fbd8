#include "page_care.h"

#include <inttypes.h>

#include "hooks/node/container_room.h"
#include "src/server.h"
#include "storage/page_image.h"

/* A step is followed by a pause of four times its length, so the scrub takes at most a fifth of the disk's time. */
enum { PAUSE_PER_STEP = 4, MILLISECONDS_BETWEEN_PASSES = 24 * 60 * 60 * 1000 };

static int trim(struct raft_io_async_work *work)
{
	page_file_trim(((struct dqlite_node *)work->data)->config.snapshots.file);
	return 0;
}

static void after_trim(struct raft_io_async_work *work, int unused)
{
	(void)unused;
	((struct dqlite_node *)work->data)->config.page_care.is_working = false;
}

static int scrub(struct raft_io_async_work *work)
{
	struct config *config = &((struct dqlite_node *)work->data)->config;
	struct page_image *image = snapshot_store_find(&config->snapshots, NULL);
	const bool goes_on = image != NULL && page_scrub_step(&config->page_care.scrub, image);
	page_image_release(image);
	return goes_on;
}

static void after_scrub(struct raft_io_async_work *work, int goes_on)
{
	struct dqlite_node *node = work->data;
	struct page_care *care = &node->config.page_care;
	const uint64_t now = uv_now(&node->loop);
	care->is_working = false;
	care->next_step_at = now + (goes_on ? PAUSE_PER_STEP * (now - care->step_began_at) : MILLISECONDS_BETWEEN_PASSES);
	if (care->scrub.repaired > care->reported.repaired) {
		notices_add(&node->config.notices, NOTICE_WARNING,
			    "The dqlite node at %s has found %" PRIu64 " damaged pages in %s/" PAGE_FILE_NAME
			    ", and has written them again from memory. Check the disk.",
			    node->config.address, care->scrub.repaired - care->reported.repaired, node->config.raft_dir);
	}
	care->reported = care->scrub;
}

static void begin(struct dqlite_node *node, raft_io_async_work_fn run, raft_io_async_work_cb done)
{
	struct page_care *care = &node->config.page_care;
	care->work = (struct raft_io_async_work){ .data = node, .work = run };
	care->step_began_at = uv_now(&node->loop);
	care->is_working = node->raft_io.async_work(&node->raft_io, &care->work, done) == 0;
}

void page_care_watch(struct dqlite_node *node)
{
	struct page_care *care = &node->config.page_care;
	struct page_file *file = node->config.snapshots.file;
	const struct page_file_meters meters = page_file_meters(file);
	page_file_fit_cache(file, container_room_for_cache(node, meters.cache_bytes));
	if (care->is_working || node->config.fault.exists) {
		return;
	}
	/* The scrub only takes a step if the file can note all that it may find. */
	if (meters.needs_trim) {
		begin(node, trim, after_trim);
	} else if (meters.used_bytes > 0 && meters.damaged + CHUNK_PAGES < MOST_DAMAGED && uv_now(&node->loop) >= care->next_step_at) {
		begin(node, scrub, after_scrub);
	}
}

void page_care_scrub_soon(struct page_care *care)
{
	care->next_step_at = 0;
}

void page_care_close(struct dqlite_node *node)
{
	/* Many small holes take long, so they are only made where the next start may need their space. */
	if (node->config.disk_room.is_tight) {
		page_file_trim_all(node->config.snapshots.file);
	} else {
		page_file_trim(node->config.snapshots.file);
	}
}
