/* Random histories of a node's storage, compared with the model. One thread takes turns at the work of all. */

#include <errno.h>
#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>

#include "storage/page_scrub.h"
#include "storage/recount.h"
#include "storage/snapshot_parser.h"
#include "storage/snapshot_stream.h"
#include "support/disk.h"
#include "support/faults.h"
#include "support/model.h"
#include "support/tests.h"

enum { STEPS = 4000, KEPT = 2, FRAMES = 4 };

/* A snapshot with its file */
struct kept {
	struct snapshot snapshot;
	uint8_t *bytes;
	size_t size;
};

/* A page of the write-ahead log, which outlives the tables that it was put into */
struct frame {
	struct page *page;
	uint32_t version;
};

/* A snapshot on its way to a follower, which is the same node here */
struct transfer {
	struct snapshot_stream *stream;
	struct snapshot_parser *parser;
	struct snapshot expected;
	unsigned earlier_errors;
};

struct node {
	struct random *random;
	struct page_file file;
	struct databases databases;
	struct frame frames[FRAMES];
	struct snapshot taken; /* and not yet stored */
	struct kept kept[KEPT]; /* the newest first */
	struct transfer transfer;
	struct page_scrub scrub;
	struct {
		unsigned stores, failed_stores, transfers, restarts;
	} done;
};

static void change(struct node *node)
{
	databases_change(&node->databases, node->random);
}

static void read_database(struct node *node)
{
	const unsigned i = random_below(node->random, DATABASES);
	check_some_pages(&node->databases.tables[i], &node->databases.models[i], node->random);
}

static void read_snapshot(struct node *node)
{
	const unsigned i = random_below(node->random, KEPT + 1);
	const struct snapshot *snapshot = i < KEPT ? &node->kept[i].snapshot : &node->taken;
	if (snapshot->image != NULL && snapshot->image->count > 0) {
		const size_t place = random_below(node->random, snapshot->image->count);
		check_some_pages(&snapshot->image->databases[place].table, model_in(snapshot, place), node->random);
	}
}

static void drop_frame(struct node *node, struct frame *frame)
{
	page_release(&node->file, frame->page);
	frame->page = NULL;
}

static void share_frame(struct node *node)
{
	struct frame *frame = &node->frames[random_below(node->random, FRAMES)];
	if (one_in(node->random, 8)) {
		drop_frame(node, frame);
	}
	while (frame->page == NULL) {
		uint8_t *content = sqlite3_malloc(SLOT_SIZE);
		if (content != NULL) {
			frame->version = new_version(node->random);
			fill_page(content, frame->version);
			frame->page = page_adopt(content);
		}
	}
	const unsigned i = random_below(node->random, DATABASES);
	const uint32_t number = one_in(node->random, 4) ? 1 : 1 + random_below(node->random, node->databases.models[i].count + 1) % MOST_PAGES;
	page_table_put(&node->databases.tables[i], number, frame->page);
	model_put(&node->databases.models[i], number, frame->version);
}

static void forget(struct kept *kept)
{
	page_image_release(kept->snapshot.image);
	free(kept->bytes);
	memset(kept, 0, sizeof *kept);
}

static void keep(struct node *node, const struct snapshot *snapshot)
{
	forget(&node->kept[KEPT - 1]);
	memmove(&node->kept[1], &node->kept[0], (KEPT - 1) * sizeof *node->kept);
	node->kept[0] = (struct kept){ *snapshot, page_image_encode(snapshot->image), page_image_size(snapshot->image, PAGED_SNAPSHOT) };
	if (one_in(node->random, 3)) {
		forget(&node->kept[KEPT - 1]);
	}
}

/* Commits go on between taking a snapshot and storing it. After a failure it is tried again, or given up. */
static void go_on_with_snapshot(struct node *node)
{
	if (node->taken.image == NULL) {
		node->taken = databases_copy(&node->databases);
		return;
	}
	const unsigned errors = faults.disk_errors;
	const int error = page_image_store(node->taken.image, node->file.failed_syncs);
	assert((error != 0) == (faults.disk_errors > errors));
	if (error == 0) {
		for (size_t i = 0; i < node->taken.image->count; i++) {
			const struct page_table *table = &node->taken.image->databases[i].table;
			assert(page_table_own_memory(table) <= (uint64_t)chunks_for(table->count) * SLOT_SIZE);
		}
		keep(node, &node->taken);
		node->taken.image = NULL;
		node->done.stores++;
	} else if (one_in(node->random, 2)) {
		page_image_release(node->taken.image);
		node->taken.image = NULL;
	}
	node->done.failed_stores += error != 0;
}

static void end_transfer(struct transfer *transfer)
{
	if (transfer->stream != NULL) {
		snapshot_stream_close(transfer->stream);
		snapshot_parser_free(transfer->parser);
		transfer->stream = NULL;
	}
}

static int move_piece(struct node *node)
{
	uv_buf_t piece;
	int error = snapshot_stream_read(node->transfer.stream, &piece);
	for (size_t at = 0, size; error == 0 && at < piece.len; at += size) {
		size = 1 + random_below(node->random, one_in(node->random, 2) && piece.len - at > 40 ? 40 : piece.len - at);
		error = snapshot_parser_feed(node->transfer.parser, piece.base + at, size);
	}
	return error;
}

static void go_on_with_transfer(struct node *node)
{
	struct transfer *transfer = &node->transfer;
	if (transfer->stream == NULL) {
		transfer->expected = databases_copy(&node->databases);
		transfer->stream = snapshot_stream_open(transfer->expected.image, true);
		transfer->parser = snapshot_parser_create(&node->file, WHOLE_SNAPSHOT, NULL);
		transfer->earlier_errors = faults.disk_errors;
	}
	int error = 0;
	for (unsigned i = random_below(node->random, 6); error == 0 && i > 0 && snapshot_stream_left(transfer->stream) > 0; i--) {
		error = move_piece(node);
	}
	if (error == 0 && snapshot_stream_left(transfer->stream) > 0) {
		return;
	}
	error = error != 0 ? error : snapshot_parser_finish(transfer->parser, &transfer->expected.image);
	assert(error == 0 || faults.disk_errors > transfer->earlier_errors);
	end_transfer(transfer);
	if (error == 0) {
		check_snapshot(&transfer->expected);
		databases_restore(&node->databases, &transfer->expected);
		keep(node, &transfer->expected);
		node->done.transfers++;
	}
}

static void take_care(struct node *node)
{
	if (node->kept[0].snapshot.image != NULL) {
		const uint64_t repaired = node->scrub.repaired;
		const unsigned errors = faults.disk_errors;
		page_scrub_step(&node->scrub, node->kept[0].snapshot.image);
		assert(node->scrub.repaired == repaired || faults.disk_errors > errors);
	}
	page_file_trim(&node->file);
	page_file_fit_cache(&node->file, (uint64_t)random_below(node->random, 1500) * SLOT_SIZE);
	assert(faults.disk_errors > 0 || page_file_meters(&node->file).damaged == 0);
}

static void stop(struct node *node)
{
	end_transfer(&node->transfer);
	databases_close(&node->databases);
	page_image_release(node->taken.image);
	node->taken.image = NULL;
	for (unsigned i = 0; i < FRAMES; i++) {
		drop_frame(node, &node->frames[i]);
	}
	for (unsigned i = 0; i < KEPT; i++) {
		page_image_release(node->kept[i].snapshot.image);
		node->kept[i].snapshot.image = NULL;
	}
	disk_lose_power(node->random);
	disk_close(&node->file);
}

static void load(struct node *node, struct kept *kept, const struct page_image *earlier)
{
	struct snapshot_parser *parser = snapshot_parser_create(&node->file, PAGED_SNAPSHOT, earlier);
	assert(snapshot_parser_feed(parser, kept->bytes, kept->size) == 0);
	assert(snapshot_parser_finish(parser, &kept->snapshot.image) == 0);
	snapshot_parser_free(parser);
	check_snapshot(&kept->snapshot);
	databases_restore(&node->databases, &kept->snapshot);
}

/* Whenever the power fails, each snapshot that has a file must be whole. */
static void restart(struct node *node)
{
	const uint32_t reads = faults.reads;
	faults.reads = 0;
	stop(node);
	disk_open(&node->file, random_below(node->random, 1500));
	disk_watch(&node->file);
	for (unsigned i = KEPT; i-- > 0;) {
		if (node->kept[i].bytes != NULL) {
			load(node, &node->kept[i], i + 1 < KEPT ? node->kept[i + 1].snapshot.image : NULL);
		}
	}
	node->scrub = (struct page_scrub){ 0 };
	node->done.restarts++;
	faults.reads = reads;
}

static void take_step(struct node *node)
{
	static const struct {
		unsigned percent;
		void (*take)(struct node *);
	} steps[] = {
		{ 33, change },    { 25, read_database },       { 10, read_snapshot },      { 10, share_frame },
		{ 5, take_care },  { 12, go_on_with_snapshot }, { 4, go_on_with_transfer }, { 1, restart },
	};
	unsigned i = 0;
	for (unsigned left = random_below(node->random, 100); left >= steps[i].percent; i++) {
		left -= steps[i].percent;
	}
	steps[i].take(node);
}

static void run_history(struct random *random, struct faults chosen)
{
	static struct node node;
	node = (struct node){ .random = random };
	disk_create(&node.file, 600);
	disk_watch(&node.file);
	databases_init(&node.databases, &node.file);
	faults = chosen;
	faults.random.state = random_word(random);
	for (unsigned i = 0; i < STEPS || node.done.transfers == 0 || (chosen.writes != 0 && node.done.failed_stores == 0); i++) {
		assert(i < 10 * STEPS);
		take_step(&node);
		if (one_in(random, 10)) {
			recount_slots(&node.file);
		}
	}
	assert(node.done.stores > 0 && node.done.restarts > 0);
	restart(&node);
	faults = (struct faults){ 0 };
	stop(&node);
	for (unsigned i = 0; i < KEPT; i++) {
		forget(&node.kept[i]);
	}
}

TEST(history_agrees_with_the_model)
{
	run_history(random, (struct faults){ 0 });
}

TEST(history_with_failing_writes_and_syncs_agrees_with_the_model)
{
	run_history(random, (struct faults){ .writes = 300, .syncs = 6 });
}

TEST(history_with_all_failing_calls_agrees_with_the_model)
{
	run_history(random, (struct faults){ .writes = 1000, .syncs = 30, .reads = 3000, .allocations = 20, .hiccups = 10 });
}
