#include "page_care.h"

#include <inttypes.h>
#include <stdio.h>

#include "hooks/clients/responses.h"
#include "hooks/node/container_room.h"
#include "src/gateway.h"
#include "src/raft/configuration.h"
#include "src/server.h"
#include "storage/page_image.h"

/* A step is followed by a pause of four times its length, so the scrub takes at most a fifth of the disk's time. */
enum { PAUSE_PER_STEP = 4, MILLISECONDS_BETWEEN_PASSES = 24 * 60 * 60 * 1000 };

/* The other voter may be damaged too, and hand the leadership back. */
enum { MILLISECONDS_BETWEEN_HANDOVERS = 10 * 1000 };

enum { CAUSE_SIZE = 128 };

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

static bool is_dispensable(const struct raft *r)
{
	const struct raft_server *self = configurationGet(&r->configuration, r->id);
	return self == NULL || self->role != RAFT_VOTER || configurationVoterCount(&r->configuration) > 2;
}

static const char *way_back(const struct raft *r)
{
	return configurationVoterCount(&r->configuration) > 1 ? "run three voters, so that the node gets the data from the others"
							      : "restore the archive or a backup into an empty data directory";
}

/* One of two voters must keep voting, but the other can answer the clients and send the data to a third. */
static void hand_over(struct dqlite_node *node)
{
	struct page_care *care = &node->config.page_care;
	const uint64_t now = uv_now(&node->loop);
	if (now >= care->next_handover_at && raft_transfer(&node->raft, &care->handover, 0, NULL) == 0) {
		care->next_handover_at = now + MILLISECONDS_BETWEEN_HANDOVERS;
	}
}

static void describe_damage(char cause[CAUSE_SIZE], slot_ref ref, int error)
{
	snprintf(cause, CAUSE_SIZE, "its file " PAGE_FILE_NAME " is damaged at byte %" PRIu64 " (%s)", (uint64_t)slot_of(ref) * SLOT_SIZE,
		 page_file_error(error));
}

void page_care_give_up(struct dqlite_node *node, slot_ref ref, int error)
{
	char cause[CAUSE_SIZE];
	describe_damage(cause, ref, error);
	dqlite_node_report_fault(node, cause);
}

static void act_on_damage(struct dqlite_node *node, struct page_file_meters file)
{
	struct config *config = &node->config;
	if (file.damaged == 0 && !config->page_care.has_damage) {
		return;
	}
	char cause[CAUSE_SIZE];
	char text[NODE_FAULT_SIZE] = "";
	describe_damage(cause, file.damaged, file.damage);
	if (file.damaged != 0 && is_dispensable(&node->raft)) {
		dqlite_node_report_fault(node, cause);
	} else if (file.damaged != 0) {
		snprintf(text, sizeof text,
			 "The dqlite node at %.100s has lost a page, because %s. Statements and backups that need it fail. Check the disk, and"
			 " %s. See docs/recovery.md.",
			 config->address, cause, way_back(&node->raft));
		hand_over(node);
		if (!config->page_care.has_damage) {
			notices_add(&config->notices, NOTICE_ERROR, "%s", text);
		}
	}
	node_fault_set_damage(&config->fault, text);
	if (config->page_care.has_damage && file.damaged == 0) {
		/* The file only remembers one damaged slot. */
		config->page_care.next_step_at = 0;
	}
	config->page_care.has_damage = file.damaged != 0;
}

void page_care_watch(struct dqlite_node *node)
{
	struct page_care *care = &node->config.page_care;
	struct page_file *file = node->config.snapshots.file;
	const struct page_file_meters meters = page_file_meters(file);
	page_file_fit_cache(file, container_room_for_cache(node, meters.cache_bytes));
	act_on_damage(node, meters);
	if (care->is_working || node->config.fault.exists) {
		return;
	}
	if (meters.needs_trim) {
		begin(node, trim, after_trim);
	} else if (meters.used_bytes > 0 && uv_now(&node->loop) >= care->next_step_at) {
		begin(node, scrub, after_scrub);
	}
}

bool page_care_report(struct gateway *g, struct handle *req, int status)
{
	if (status != RAFT_ERROR || sqlite3_extended_errcode(g->leader->conn) != SQLITE_IOERR_DATA) {
		return false;
	}
	if (is_dispensable(g->raft)) {
		/* It is about to stop, and the client goes on with the next leader. What that has sent ahead must not run meanwhile. */
		g->client.aborted_by = SQLITE_IOERR_NOT_LEADER;
		failure(req, SQLITE_IOERR_NOT_LEADER, "not leader");
		return true;
	}
	char text[CLIENT_TEXT_SIZE];
	snprintf(text, sizeof text,
		 "the statement was not applied, because a page of the database %.100s is damaged on the disk of the node."
		 " If that recurs, %s",
		 g->leader->db->filename, way_back(g->raft));
	failure(req, FAILURE_DAMAGED_PAGE, text);
	return true;
}

void page_care_close(struct dqlite_node *node)
{
	page_file_trim(node->config.snapshots.file);
}
