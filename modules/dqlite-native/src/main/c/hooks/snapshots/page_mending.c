#include "page_mending.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/shortage.h"
#include "hooks/vfs/database_pages.h"
#include "paged_fsm.h"
#include "src/raft/replication.h"
#include "src/server.h"

/* In milliseconds. The pause between reviews is a part of the age of the damage, because reading a bad sector can take long. */
enum { PART_OF_AGE = 4, LONGEST_PAUSE = 10 * 1000 };

/* If the leader has the same free page, it may send a change of it, so zeros are the second choice. */
enum { WAIT_FOR_MEMBERS = 10 * 1000 };

struct offer {
	struct offer *next;
	uint32_t number;
	uint64_t applied;
	enum mending outcome;
	uint8_t content[SLOT_SIZE];
	char database[];
};

struct review {
	struct raft_io_async_work work;
	struct page_image *image;
	struct offer *offers;
	struct damage_list noted;
	struct bad_pages pages;
	bool drops_free_pages;
	bool lacks_drafts; /* A slot that is not in the image may then belong to a draft, and later to its database. */
};

static void free_first(struct offer **list)
{
	struct offer *first = *list;
	*list = first->next;
	free(first);
}

static struct offer *find_offer(struct offer *offer, const char *database, uint32_t number)
{
	while (offer != NULL && (offer->number != number || strcmp(offer->database, database) != 0)) {
		offer = offer->next;
	}
	return offer;
}

void page_mending_init(struct page_mending *mending)
{
	pthread_mutex_init(&mending->mutex, NULL);
}

void page_mending_close(struct page_mending *mending)
{
	for (struct offer *offers = mending->offers; offers != NULL;) {
		free_first(&offers);
	}
	while (mending->later != NULL) {
		free_first(&mending->later);
	}
	bad_pages_free(&mending->pages);
}

static int run_review(struct raft_io_async_work *work)
{
	struct review *review = ((dqlite_node *)work->data)->config.page_mending.review;
	for (struct offer *offer = review->offers; offer != NULL; offer = offer->next) {
		const struct page_table *table = page_image_find(review->image, offer->database);
		offer->outcome = table != NULL ? bad_page_mend(table, offer->number, offer->content) : NOT_THAT_PAGE;
	}
	review->pages = bad_pages_find(review->image, &review->noted);
	return 0;
}

/* Returns 0 unless the database still reads the page from a slot. */
static slot_ref present_slot(dqlite_node *node, const char *database, uint32_t number)
{
	const void *in_wal;
	database_pages_find_in_wal(&node->vfs, database, &(uint64_t){ number }, 1, &in_wal);
	const struct page_table *table = database_pages_table(&node->vfs, database);
	if (table == NULL || in_wal != NULL) {
		return 0;
	}
	page_file_lock(table->file);
	const slot_ref ref = page_table_slot(table, number);
	page_file_unlock(table->file);
	return ref;
}

/* A later version stays until the node has reached it. A still later one in its place would let it chase a busy page for ever. */
static void use_offers(dqlite_node *node, struct offer *offers)
{
	struct page_mending *mending = &node->config.page_mending;
	while (offers != NULL) {
		struct offer *offer = offers;
		if (offer->outcome == NEEDS_NEW_SLOT) {
			const slot_ref ref = present_slot(node, offer->database, offer->number);
			if (ref != 0 && checksum_in(ref) == page_checksum(offer->content)) {
				mending->fetched += database_pages_replace(&node->vfs, offer->database, offer->number, offer->content);
			}
		}
		mending->fetched += offer->outcome == MENDED;
		if (offer->outcome == NOT_THAT_PAGE && find_offer(mending->later, offer->database, offer->number) == NULL &&
		    offer->applied > node->raft.last_applied) {
			offers = offer->next;
			offer->next = mending->later;
			mending->later = offer;
		} else {
			free_first(&offers);
		}
	}
}

static void forget_passed_versions(dqlite_node *node)
{
	for (struct offer **link = &node->config.page_mending.later; *link != NULL;) {
		if ((*link)->applied <= node->raft.last_applied) {
			free_first(link);
		} else {
			link = &(*link)->next;
		}
	}
}

/* A page that is free without the WAL is free or written again for each reader. If it still has its slot, it is still free. */
static bool remains_bad(dqlite_node *node, const struct bad_page *page, bool drops_free_pages)
{
	static const uint8_t zeros[SLOT_SIZE];
	if (present_slot(node, page->database, page->number) != page->damage.ref) {
		return false;
	}
	const bool is_dropped = page->is_free && drops_free_pages && database_pages_replace(&node->vfs, page->database, page->number, zeros);
	node->config.page_mending.dropped += is_dropped;
	return !is_dropped;
}

static void publish(dqlite_node *node, struct review *review)
{
	struct page_mending *mending = &node->config.page_mending;
	struct bad_pages remaining = { .list = review->pages.list };
	for (size_t i = 0; i < review->pages.count; i++) {
		if (remains_bad(node, &review->pages.list[i], review->drops_free_pages)) {
			remaining.list[remaining.count++] = review->pages.list[i];
		} else {
			free(review->pages.list[i].database);
		}
	}
	pthread_mutex_lock(&mending->mutex);
	bad_pages_free(&mending->pages);
	mending->pages = remaining;
	pthread_mutex_unlock(&mending->mutex);
}

/* A snapshot that is being written may have these slots too. And while a page is bad, the older one may still be its cure. */
static void leave_unused_slots(dqlite_node *node, const struct damage_list *unused)
{
	struct page_mending *mending = &node->config.page_mending;
	for (unsigned i = 0; i < unused->count && node->raft.snapshot.pending.term == 0; i++) {
		if (page_file_forget_damage(node->config.snapshots.file, unused->items[i].ref)) {
			mending->drops_older_snapshot = mending->pages.count == 0;
			snapshot_retry_replace(&node->raft);
		}
	}
}

static void free_review(struct page_mending *mending)
{
	page_image_release(mending->review->image);
	free(mending->review);
	mending->review = NULL;
}

static void after_review(struct raft_io_async_work *work, int unused)
{
	(void)unused;
	dqlite_node *node = work->data;
	struct review *review = node->config.page_mending.review;
	use_offers(node, review->offers);
	publish(node, review);
	if (!review->lacks_drafts) {
		leave_unused_slots(node, &review->noted);
	}
	free_review(&node->config.page_mending);
	if (!node->config.fault.exists && (node->raft.state == RAFT_FOLLOWER || node->raft.state == RAFT_LEADER)) {
		replicationApply(&node->raft);
	}
}

static void begin_review(dqlite_node *node, uint64_t age)
{
	struct page_mending *mending = &node->config.page_mending;
	struct review *review = mending->review = awaited_calloc(sizeof *review);
	review->work = (struct raft_io_async_work){ .data = node, .work = run_review };
	review->drops_free_pages = node->raft.configuration.n == 1 || age >= WAIT_FOR_MEMBERS;
	page_file_copy_damage(node->config.snapshots.file, &review->noted);
	review->image = paged_fsm_image_without_wal(node);
	review->lacks_drafts = node->config.drafts != NULL;
	pthread_mutex_lock(&mending->mutex);
	review->offers = atomic_exchange(&mending->offers, NULL);
	pthread_mutex_unlock(&mending->mutex);
	mending->seen_additions = review->noted.additions;
	mending->next_review_at = uv_now(&node->loop) + (age / PART_OF_AGE < LONGEST_PAUSE ? age / PART_OF_AGE : LONGEST_PAUSE);
	if (node->raft_io.async_work(&node->raft_io, &review->work, after_review) != RAFT_OK) {
		use_offers(node, review->offers);
		free_review(mending);
	}
}

void page_mending_watch(dqlite_node *node, uint64_t age)
{
	struct page_mending *mending = &node->config.page_mending;
	forget_passed_versions(node);
	const struct page_file_meters file = page_file_meters(node->config.snapshots.file);
	const bool has_news = mending->offers != NULL || file.damage_additions != mending->seen_additions ||
			      (file.damaged == 0 && mending->pages.count > 0);
	if (mending->review == NULL && !node->config.fault.exists &&
	    (has_news || (file.damaged > 0 && uv_now(&node->loop) >= mending->next_review_at))) {
		begin_review(node, age);
	}
}

const void *page_mending_later_version(dqlite_node *node, const char *database, uint32_t number)
{
	const struct offer *offer = find_offer(node->config.page_mending.later, database, number);
	return offer != NULL && offer->applied > node->raft.last_applied ? offer->content : NULL;
}

uint32_t dqlite_node_bad_page(dqlite_node *node, uint32_t place, char *database, size_t size)
{
	struct page_mending *mending = &node->config.page_mending;
	uint32_t number = 0;
	pthread_mutex_lock(&mending->mutex);
	if (mending->offers == NULL && place < mending->pages.count) {
		number = mending->pages.list[place].number;
		snprintf(database, size, "%s", mending->pages.list[place].database);
	}
	pthread_mutex_unlock(&mending->mutex);
	return number;
}

void dqlite_node_offer_page(dqlite_node *node, const char *database, uint32_t number, uint64_t applied, const void *content)
{
	struct page_mending *mending = &node->config.page_mending;
	struct offer *offer = calloc(1, sizeof *offer + strlen(database) + 1);
	if (offer != NULL) {
		offer->number = number;
		offer->applied = applied;
		memcpy(offer->content, content, SLOT_SIZE);
		strcpy(offer->database, database);
		pthread_mutex_lock(&mending->mutex);
		offer->next = mending->offers;
		mending->offers = offer;
		pthread_mutex_unlock(&mending->mutex);
	}
}
