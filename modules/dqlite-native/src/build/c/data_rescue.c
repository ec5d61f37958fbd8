#include "data_rescue.h"

#include <stdio.h>

#include "../raft/configuration.h"
#include "../raft/log.h"
#include "../raft/membership.h"
#include "../raft/uv.h"
#include "../server.h"

/* of raft/uv_snapshot.c */
void formatSnapshotMetaHeader(void *header, raft_index index, const struct raft_buffer *content);

struct data_rescue {
	struct uvMetadata vote;
	raft_index stored;
	raft_index applied;
	raft_term applied_term;
	raft_index members_index;
	struct raft_buffer members;
	raft_index last;
	struct uvSegmentBuffer unapplied;
};

static int copy_members(struct data_rescue *rescue, struct raft *r)
{
	struct raft_configuration members;
	int rv = membershipFetchLastCommittedConfiguration(r, &members);
	if (rv == 0) {
		rv = configurationEncode(&members, &rescue->members);
		configurationClose(&members);
	}
	return rv;
}

static int copy_unapplied(struct data_rescue *rescue, struct raft *r)
{
	int rv = uvSegmentBufferFormat(&rescue->unapplied);
	for (raft_index index = rescue->applied + 1; rv == 0 && index <= rescue->last; index++) {
		rv = uvSegmentBufferAppend(&rescue->unapplied, logGet(r->log, index), 1);
	}
	return rv;
}

void data_rescue_prepare(dqlite_node *node)
{
	struct raft *r = &node->raft;
	const struct uv *uv = node->raft_io.impl;
	if (!node_fault_exists(uv) || node->config.has_partial_snapshot || r->last_applied < logSnapshotIndex(r->log) ||
	    r->last_applied > logLastIndex(r->log)) {
		return;
	}
	struct data_rescue *rescue = node->config.rescue = raft_malloc(sizeof *rescue);
	if (rescue == NULL) {
		return;
	}
	*rescue = (struct data_rescue){
		.vote = uv->metadata,
		.stored = r->last_stored,
		.applied = r->last_applied,
		.applied_term = r->last_applied > 0 ? logTermOf(r->log, r->last_applied) : 0,
		.members_index = r->configuration_committed_index,
		.last = logLastIndex(r->log),
	};
	uvSegmentBufferInit(&rescue->unapplied, uv->block_size);
	if ((rescue->applied > 0 && copy_members(rescue, r) != 0) || copy_unapplied(rescue, r) != 0) {
		data_rescue_close(node);
	}
}

void data_rescue_close(dqlite_node *node)
{
	struct data_rescue *rescue = node->config.rescue;
	if (rescue != NULL) {
		uvSegmentBufferClose(&rescue->unapplied);
		raft_free(rescue->members.base);
		raft_free(rescue);
		node->config.rescue = NULL;
	}
}

int64_t dqlite_node_stored_index(dqlite_node *node)
{
	return node->config.rescue != NULL ? (int64_t)node->config.rescue->stored : -1;
}

static int write_unapplied(struct data_rescue *rescue, const char *directory, char *error)
{
	char name[UV__FILENAME_LEN];
	snprintf(name, sizeof name, UV__CLOSED_TEMPLATE, rescue->applied + 1, rescue->last);
	struct raft_buffer content = { .base = rescue->unapplied.arena.base, .len = rescue->unapplied.n };
	return UvFsMakeFile(directory, name, &content, 1, error);
}

static int write_snapshot(struct data_rescue *rescue, struct raft_fsm *databases, const char *directory, char *error)
{
	uint64_t header[4];
	formatSnapshotMetaHeader(header, rescue->members_index, &rescue->members);
	struct raft_buffer meta[] = { { .base = header, .len = sizeof header }, rescue->members };
	char name[UV__FILENAME_LEN];
	snprintf(name, sizeof name, UV__SNAPSHOT_META_TEMPLATE, rescue->applied_term, rescue->applied, (raft_time)1);
	int rv = UvFsMakeFile(directory, name, meta, 2, error);

	struct raft_buffer *pages;
	unsigned count;
	if (rv == 0 && (rv = databases->snapshot(databases, &pages, &count)) == 0) {
		snprintf(name, sizeof name, UV__SNAPSHOT_TEMPLATE, rescue->applied_term, rescue->applied, (raft_time)1);
		rv = UvFsMakeCompressedFile(directory, name, pages, count, error);
		databases->snapshot_finalize(databases, pages, count);
	}
	return rv;
}

/* In this order, a crash leaves a directory that a start sees as damaged, and never one that only has fewer entries. */
int dqlite_node_rescue(dqlite_node *node)
{
	struct data_rescue *rescue = node->config.rescue;
	const char *directory = node->config.raft_dir;
	char error[RAFT_ERRMSG_BUF_SIZE] = "";
	int rv = rescue->last > rescue->applied ? write_unapplied(rescue, directory, error) : 0;
	if (rv == 0 && rescue->applied > 0) {
		rv = write_snapshot(rescue, &node->raft_fsm, directory, error);
	}
	/* A node that has never heard of a term has no such files. */
	for (int file = 0; rv == 0 && file < 2 && rescue->vote.version > 0; file++) {
		rescue->vote.version++;
		rv = uvMetadataStore(directory, &rescue->vote, error);
	}
	snprintf(node->errmsg, sizeof node->errmsg, "%s", error);
	return rv;
}
