#include "data_rescue.h"

#include <errno.h>
#include <stdio.h>

#include "hooks/snapshots/paged_fsm.h"
#include "src/raft/configuration.h"
#include "src/raft/log.h"
#include "src/raft/membership.h"
#include "src/raft/uv.h"
#include "src/server.h"
#include "storage/snapshot_file.h"
#include "storage/snapshot_stream.h"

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

int dqlite_node_check_pages(dqlite_node *node)
{
	struct snapshot_stream *stream = snapshot_stream_open(paged_fsm_image(node), true);
	int error = 0;
	for (uv_buf_t piece; error == 0 && snapshot_stream_left(stream) > 0;) {
		error = snapshot_stream_read(stream, &piece);
	}
	snapshot_stream_close(stream);
	return error;
}

/* A whole snapshot, because the page file that is open may have no name any more. */
static int write_pages(dqlite_node *node, const char *name, char *error)
{
	char draft[PATH_MAX];
	char path[PATH_MAX];
	snprintf(draft, sizeof draft, "%s/" TMP_FILE_FMT, node->config.raft_dir, name);
	snprintf(path, sizeof path, "%s/%s", node->config.raft_dir, name);
	struct page_image *image = paged_fsm_image(node);
	int cause = snapshot_file_export(image, draft, &node->config.snapshots.refuses_exports);
	page_image_release(image);
	cause = cause == 0 && rename(draft, path) != 0 ? errno : cause;
	if (cause != 0) {
		ErrMsgPrintf(error, "write %s: %s", name, page_file_error(cause));
		return RAFT_IOERR;
	}
	return UvFsSyncDir(node->config.raft_dir, error);
}

static int write_snapshot(struct data_rescue *rescue, dqlite_node *node, const char *directory, char *error)
{
	uint64_t header[4];
	formatSnapshotMetaHeader(header, rescue->members_index, &rescue->members);
	struct raft_buffer meta[] = { { .base = header, .len = sizeof header }, rescue->members };
	char name[UV__FILENAME_LEN];
	snprintf(name, sizeof name, UV__SNAPSHOT_META_TEMPLATE, rescue->applied_term, rescue->applied, (raft_time)1);
	const int rv = UvFsMakeFile(directory, name, meta, 2, error);
	snprintf(name, sizeof name, UV__SNAPSHOT_TEMPLATE, rescue->applied_term, rescue->applied, (raft_time)1);
	return rv != 0 ? rv : write_pages(node, name, error);
}

/* In this order, a crash leaves a directory that a start sees as damaged, and never one that only has fewer entries. */
int dqlite_node_rescue(dqlite_node *node)
{
	struct data_rescue *rescue = node->config.rescue;
	const char *directory = node->config.raft_dir;
	char error[RAFT_ERRMSG_BUF_SIZE] = "";
	int rv = rescue->last > rescue->applied ? write_unapplied(rescue, directory, error) : 0;
	if (rv == 0 && rescue->applied > 0) {
		rv = write_snapshot(rescue, node, directory, error);
	}
	/* A node that has never heard of a term has no such files. */
	for (int file = 0; rv == 0 && file < 2 && rescue->vote.version > 0; file++) {
		rescue->vote.version++;
		rv = uvMetadataStore(directory, &rescue->vote, error);
	}
	snprintf(node->errmsg, sizeof node->errmsg, "%s", error);
	return rv;
}
