#include "snapshot_retry.h"

#include <stdio.h>

#include "hooks/clients/responses.h"
#include "src/raft/log.h"
#include "src/raft/uv.h"
#include "src/server.h"

/* of raft/convert.c */
void convertInitialBarrierCb(struct raft_barrier *request, int status);

/* In milliseconds */
enum { PAUSE_PER_FAILURE = 500, LONGEST_PAUSE = 10000 };

void snapshot_retry_after_put(struct uv *uv, int status, const char *error)
{
	struct config *config = uv->node_config;
	if (config == NULL || node_fault_exists(uv)) {
		return;
	}
	struct snapshot_retry *retry = &((struct raft *)uv->io->data)->snapshot.retry;
	if (status == 0) {
		if (retry->failures > 0) {
			node_fault_set_warning(&config->fault, "");
			notices_add(&config->notices, NOTICE_INFO, "The dqlite node at %s writes snapshots again.", config->address);
		}
		*retry = (struct snapshot_retry){ .replaced_at = retry->replaced_at };
		return;
	}
	if (retry->failures++ == 0) {
		char text[NODE_FAULT_SIZE];
		snprintf(text, sizeof text,
			 "The dqlite node at %.100s could not write a snapshot (%.250s). It keeps trying, and takes no more writes when"
			 " its log outgrows log-size. Check its disk.",
			 config->address, error);
		node_fault_set_warning(&config->fault, text);
		notices_add(&config->notices, NOTICE_WARNING, "%s", text);
	}
	const uint64_t pause = (uint64_t)retry->failures * PAUSE_PER_FAILURE;
	retry->not_before = uv_now(uv->loop) + (pause < LONGEST_PAUSE ? pause : LONGEST_PAUSE);
}

uint64_t snapshot_retry_expected_index(const struct uv *uv)
{
	return uv->node_config != NULL ? logSnapshotIndex(((struct raft *)uv->io->data)->log) : 0;
}

static void replace(struct uv *uv, const char *cause)
{
	struct snapshot_retry *retry = &((struct raft *)uv->io->data)->snapshot.retry;
	const uint64_t now = uv_now(uv->loop);
	if (!retry->is_damaged && (retry->replaced_at == 0 || now - retry->replaced_at >= LONGEST_PAUSE)) {
		retry->is_damaged = true;
		retry->replaced_at = now;
		notices_add(&uv->node_config->notices, NOTICE_WARNING,
			    "The dqlite node at %s can't read its snapshot (%s), and takes a new one. Check the disk of %s.",
			    uv->node_config->address, cause[0] != '\0' ? cause : "the file is damaged", uv->dir);
	}
}

void snapshot_retry_after_get(struct uv *uv, int status, const char *error)
{
	if (uv->node_config != NULL && status != 0 && status != RAFT_NOMEM) {
		replace(uv, error);
	}
}

void snapshot_retry_replace(struct raft *r)
{
	r->snapshot.retry.is_damaged = true;
}

void dqlite_node_replace_snapshot(dqlite_node *node)
{
	node->config.fault.has_damaged_snapshot = true;
}

bool snapshot_retry_is_needed(const struct raft *r)
{
	return r->snapshot.retry.failures > 0 || r->snapshot.retry.is_damaged;
}

bool snapshot_retry_is_due(const struct raft *r)
{
	return r->io->time(r->io) >= r->snapshot.retry.not_before;
}

void snapshot_retry_watch(struct dqlite_node *node)
{
	struct raft *r = &node->raft;
	if (atomic_exchange(&node->config.fault.has_damaged_snapshot, false)) {
		replace(node->raft_io.impl, "");
	}
	if (snapshot_retry_is_needed(r) && r->state == RAFT_LEADER && logLastIndex(r->log) == logSnapshotIndex(r->log)) {
		/* The new snapshot must end after the damaged one, so that a start can tell which is newer. */
		struct raft_barrier *barrier = raft_malloc(sizeof *barrier);
		if (barrier != NULL && raft_barrier(r, barrier, convertInitialBarrierCb) != 0) {
			raft_free(barrier);
		}
	}
}

bool snapshot_retry_keeps_from_leading(const struct raft *r)
{
	return r->snapshot.retry.failures > 0 && snapshot_pace_growth(r) >= snapshot_pace_limit(r);
}

bool snapshot_retry_holds_log(const struct raft *r)
{
	return r->snapshot.retry.failures > 0 && snapshot_pace_growth(r) / 3 >= snapshot_pace_limit(r) / 2;
}

bool snapshot_retry_report(const struct raft *r, struct handle *request)
{
	if (!snapshot_retry_holds_log(r)) {
		return false;
	}
	failure(request, SQLITE_FULL,
		"the request was not applied, because the node can't write a snapshot, and its log has outgrown log-size."
		" Check the disk of the node: writes go on as soon as it works");
	return true;
}
