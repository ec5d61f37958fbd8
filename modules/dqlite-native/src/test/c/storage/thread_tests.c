/* The threads of a node, all at once on one page file. Each checks what it reads, and ThreadSanitizer checks the rest. */

#include <pthread.h>
#include <sched.h>
#include <stdlib.h>

#include "storage/page_scrub.h"
#include "storage/recount.h"
#include "storage/snapshot_parser.h"
#include "storage/snapshot_stream.h"
#include "support/disk.h"
#include "support/faults.h"
#include "support/model.h"
#include "support/tests.h"

/* All threads go on until each has done its share. */
enum { COMMITS = 1500, STORES = 60, READS = 1000, TRANSFERS = 3, SCRUBS = 60 };

/* The latest snapshot of its kind, for any thread to take */
struct shelf {
	pthread_mutex_t mutex;
	struct snapshot snapshot;
};

struct node {
	struct page_file file;
	struct databases databases;
	struct shelf committed;
	struct shelf stored;
	atomic_uint unfinished;
};

struct worker {
	bool (*step)(struct node *node, struct random *random); /* returns whether it has done something */
	unsigned share;
	struct node *node;
	struct faults faults;
	pthread_t thread;
};

static void put(struct shelf *shelf, const struct snapshot *snapshot)
{
	pthread_mutex_lock(&shelf->mutex);
	struct page_image *old = shelf->snapshot.image;
	shelf->snapshot = *snapshot;
	pthread_mutex_unlock(&shelf->mutex);
	page_image_release(old);
}

static bool take(struct shelf *shelf, struct snapshot *snapshot)
{
	pthread_mutex_lock(&shelf->mutex);
	*snapshot = shelf->snapshot;
	const bool exists = snapshot->image != NULL && page_image_share(snapshot->image) != NULL;
	pthread_mutex_unlock(&shelf->mutex);
	return exists;
}

static bool commit(struct node *node, struct random *random)
{
	const unsigned i = random_below(random, DATABASES);
	databases_change(&node->databases, random);
	check_some_pages(&node->databases.tables[i], &node->databases.models[i], random);
	if (one_in(random, 4)) {
		const struct snapshot snapshot = databases_copy(&node->databases);
		put(&node->committed, &snapshot);
		page_file_fit_cache(&node->file, (uint64_t)random_below(random, 1000) * SLOT_SIZE);
	}
	return true;
}

static bool store(struct node *node, struct random *random)
{
	(void)random;
	struct snapshot snapshot;
	if (!take(&node->committed, &snapshot)) {
		return false;
	}
	if (page_image_store(snapshot.image, node->file.failed_syncs) != 0) {
		page_image_release(snapshot.image);
		return false;
	}
	free(page_image_encode(snapshot.image));
	put(&node->stored, &snapshot);
	return true;
}

static bool query(struct node *node, struct random *random)
{
	struct snapshot snapshot;
	if (!take(one_in(random, 3) ? &node->stored : &node->committed, &snapshot)) {
		return false;
	}
	for (size_t place = 0; place < snapshot.image->count; place++) {
		check_some_pages(&snapshot.image->databases[place].table, model_in(&snapshot, place), random);
		page_table_own_memory(&snapshot.image->databases[place].table);
	}
	page_image_release(snapshot.image);
	return true;
}

static bool transfer(struct node *node, struct random *random)
{
	struct snapshot snapshot;
	if (!take(one_in(random, 2) ? &node->stored : &node->committed, &snapshot)) {
		return false;
	}
	struct snapshot_stream *stream = snapshot_stream_open(snapshot.image, true);
	struct snapshot_parser *parser = snapshot_parser_create(&node->file, WHOLE_SNAPSHOT, NULL);
	int error = 0;
	for (uv_buf_t piece; error == 0 && snapshot_stream_left(stream) > 0;) {
		assert(snapshot_stream_read(stream, &piece) == 0);
		error = snapshot_parser_feed(parser, piece.base, piece.len);
	}
	error = error != 0 ? error : snapshot_parser_finish(parser, &snapshot.image);
	snapshot_parser_free(parser);
	snapshot_stream_close(stream);
	if (error == 0) {
		check_snapshot(&snapshot);
		page_image_release(snapshot.image);
	}
	return error == 0;
}

static bool take_care(struct node *node, struct random *random)
{
	static struct page_scrub scrub;
	struct snapshot snapshot;
	if (!take(&node->stored, &snapshot)) {
		return false;
	}
	page_scrub_step(&scrub, snapshot.image);
	page_image_release(snapshot.image);
	page_file_trim(&node->file);
	if (one_in(random, 4)) {
		recount_slots(&node->file);
	}
	assert(scrub.repaired == 0 && page_file_meters(&node->file).damaged == 0);
	return true;
}

static void *work(void *data)
{
	struct worker *worker = data;
	faults = worker->faults;
	struct random random = { random_word(&faults.random) };
	for (unsigned done = 0; worker->node->unfinished > 0; sched_yield()) {
		if (worker->step(worker->node, &random) && ++done == worker->share) {
			worker->node->unfinished--;
		}
	}
	return NULL;
}

static void run_threads(struct random *random, struct faults chosen)
{
	static struct node node;
	struct worker workers[] = {
		{ .step = commit, .share = COMMITS },     { .step = store, .share = STORES }, { .step = query, .share = READS },
		{ .step = transfer, .share = TRANSFERS }, { .step = query, .share = READS },  { .step = take_care, .share = SCRUBS },
	};
	node = (struct node){ .committed.mutex = PTHREAD_MUTEX_INITIALIZER, .stored.mutex = PTHREAD_MUTEX_INITIALIZER };
	node.unfinished = COUNT_OF(workers);
	disk_create(&node.file, 800);
	databases_init(&node.databases, &node.file);
	for (size_t i = 0; i < COUNT_OF(workers); i++) {
		workers[i].node = &node;
		workers[i].faults = chosen;
		workers[i].faults.random.state = random_word(random);
		assert(pthread_create(&workers[i].thread, NULL, work, &workers[i]) == 0);
	}
	for (size_t i = 0; i < COUNT_OF(workers); i++) {
		pthread_join(workers[i].thread, NULL);
	}
	check_snapshot(&node.stored.snapshot);
	page_image_release(node.committed.snapshot.image);
	page_image_release(node.stored.snapshot.image);
	databases_close(&node.databases);
	disk_close(&node.file);
}

TEST(threads_read_what_the_model_has)
{
	run_threads(random, (struct faults){ 0 });
}

TEST(threads_with_failing_calls_read_what_the_model_has)
{
	run_threads(random, (struct faults){ .writes = 2000, .syncs = 200, .allocations = 50, .hiccups = 20 });
}
