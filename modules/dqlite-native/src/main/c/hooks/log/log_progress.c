#include "log_progress.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <unistd.h>

#include "src/raft/byte.h"
#include "src/raft/uv.h"
#include "src/raft/uv_os.h"

enum { FORMAT = 1, WORDS = 11 };

/* The three bytes after the type of the first entry, which Raft does not read. */
enum { MARK_OFFSET = 17, MARK_SIZE = 3 };

static bool store(const struct log_progress *progress)
{
	const struct log_marks *m = &progress->marks;
	const uint64_t values[WORDS - 1] = {
		FORMAT,          m->node,       m->stopped,      m->last, m->closed,
		m->open_counter, m->open_first, m->vote_version, m->term, m->vote,
	};
	uint64_t content[WORDS];
	void *cursor = content;
	for (unsigned i = 0; i < WORDS - 1; i++) {
		bytePut64(&cursor, values[i]);
	}
	bytePut64(&cursor, byteCrc32(content, sizeof values, 0));
	errno = ENOSPC; /* for a short write */
	return pwrite(progress->fd, content, sizeof content, 0) == (ssize_t)sizeof content;
}

/* Returns NULL while there is no record. */
static struct log_marks *begin_change(struct uv *uv)
{
	if (!uv->progress.is_open) {
		return NULL;
	}
	pthread_mutex_lock(&uv->progress.mutex);
	return &uv->progress.marks;
}

/* Returns a code of Raft. A failure is a fault of the node. */
static int end_change(struct uv *uv, bool syncs)
{
	int error = store(&uv->progress) ? 0 : errno;
	pthread_mutex_unlock(&uv->progress.mutex);
	if (error == 0 && syncs && fdatasync(uv->progress.fd) != 0) {
		error = errno;
	}
	if (error != 0) {
		node_fault_of_disk(uv, "write " LOG_PROGRESS_NAME, strerror(error));
	}
	return error != 0 ? RAFT_IOERR : 0;
}

static void copy_vote(struct log_marks *marks, const struct uvMetadata *metadata)
{
	marks->vote_version = metadata->version;
	marks->term = metadata->term;
	marks->vote = metadata->voted_for;
}

int log_progress_open(struct uv *uv)
{
	struct log_progress *progress = &uv->progress;
	char path[UV__PATH_SZ];
	if (UvOsJoin(uv->dir, LOG_PROGRESS_NAME, path) != 0) {
		return RAFT_INVALID;
	}
	progress->fd = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, S_IRUSR | S_IWUSR);
	if (progress->fd < 0) {
		ErrMsgPrintf(uv->io->errmsg, "open %s: %s", LOG_PROGRESS_NAME, strerror(errno));
		return RAFT_IOERR;
	}
	/* loading has renamed the open segments, which must be on the disk before they count as closed */
	int rv = UvFsSyncDir(uv->dir, uv->io->errmsg);
	const uint64_t last = uv->append_next_index - 1;
	progress->marks = (struct log_marks){ .node = uv->id, .last = last, .closed = last };
	copy_vote(&progress->marks, &uv->metadata);
	if (rv == 0 && (!store(progress) || fdatasync(progress->fd) != 0)) {
		ErrMsgPrintf(uv->io->errmsg, "write %s: %s", LOG_PROGRESS_NAME, strerror(errno));
		rv = RAFT_IOERR;
	}
	if (rv != 0) {
		close(progress->fd);
		return rv;
	}
	pthread_mutex_init(&progress->mutex, NULL);
	progress->is_open = true;
	return 0;
}

void log_progress_written(struct uv *uv, uint64_t counter, uint64_t first, uint64_t last)
{
	struct log_marks *marks = begin_change(uv);
	if (marks != NULL) {
		marks->open_counter = counter;
		marks->open_first = first;
		marks->last = last;
		end_change(uv, false);
	}
}

void log_progress_voted(struct uv *uv)
{
	struct log_marks *marks = begin_change(uv);
	if (marks != NULL) {
		copy_vote(marks, &uv->metadata);
		end_change(uv, false);
	}
}

void log_progress_closed(struct uv *uv, uint64_t last)
{
	struct log_marks *marks = begin_change(uv);
	if (marks != NULL) {
		marks->closed = last;
		end_change(uv, true);
	}
}

int log_progress_ends_at(struct uv *uv, uint64_t last)
{
	struct log_marks *marks = begin_change(uv);
	if (marks == NULL) {
		return 0;
	}
	marks->last = last;
	marks->closed = last;
	marks->open_counter = 0;
	marks->open_first = 0;
	return end_change(uv, true);
}

void log_progress_close(struct uv *uv)
{
	struct log_marks *marks = begin_change(uv);
	if (marks != NULL) {
		marks->stopped = !node_fault_exists(uv);
		end_change(uv, false);
		close(uv->progress.fd);
		pthread_mutex_destroy(&uv->progress.mutex);
		uv->progress.is_open = false;
	}
}

void log_progress_mark_batch(void *header, bool continues_write)
{
	static const uint8_t marks[2][MARK_SIZE] = { { 0, 0, 0 }, { 0xc7, 0x9e, 0xb5 } };
	memcpy((uint8_t *)header + MARK_OFFSET, marks[continues_write], MARK_SIZE);
}
