/* What a scan reads, and what it leaves in the cache */

#include <errno.h>
#include <string.h>

#include "storage/page_scan.h"
#include "support/disk.h"
#include "support/faults.h"
#include "support/model.h"
#include "support/tests.h"

static struct page_file file;
static struct databases databases;
static struct snapshot snapshot;
static struct page_table *const table = &databases.tables[0];

static void store(void)
{
	struct page_image *earlier = snapshot.image;
	snapshot = databases_copy(&databases);
	assert(page_image_store(snapshot.image, file.failed_syncs) == 0);
	page_image_release(earlier);
}

static void set_up(uint32_t room, struct random *random)
{
	disk_create(&file, room);
	databases_init(&databases, &file);
	databases_write(&databases, 0, 1, MOST_PAGES, random);
	store();
	slot_cache_clear(&file.cache);
}

static void tear_down(struct page_scan *scan)
{
	page_scan_pause(scan);
	page_image_release(snapshot.image);
	snapshot.image = NULL;
	databases_close(&databases);
	disk_close(&file);
}

static int read_page(struct page_scan *scan, uint32_t number)
{
	uint8_t found[SLOT_SIZE];
	uint8_t expected[SLOT_SIZE];
	const int error = page_scan_read(scan, table, number, found, READ_AFTER_ALL, true);
	fill_page(expected, databases.models[0].versions[number]);
	assert(error != 0 || memcmp(found, expected, SLOT_SIZE) == 0);
	return error;
}

/* As one statement. Returns how many of the pages were not in the cache. */
static uint64_t read_pages(uint32_t first, uint32_t last)
{
	const uint64_t misses = file.misses;
	struct page_scan scan = { 0 };
	for (uint32_t number = first; number <= last; number++) {
		assert(read_page(&scan, number) == 0);
	}
	page_scan_pause(&scan);
	return file.misses - misses;
}

TEST(pages_in_use_outlast_a_scan)
{
	enum { CACHE = 256, IN_USE = 100 };
	set_up(CACHE, random);
	for (int round = 0; round < 5; round++) {
		uint64_t misses = 0;
		for (uint32_t i = 0; i < 2 * IN_USE; i++) {
			misses += read_pages(2 + i % IN_USE, 2 + i % IN_USE);
		}
		assert(misses == (round == 0 ? IN_USE : 0));
		assert(read_pages(2 + IN_USE, MOST_PAGES) > 3 * CACHE);
	}
	tear_down(&(struct page_scan){ 0 });
}

TEST(scan_fills_a_cache_that_has_room)
{
	set_up(2 * MOST_PAGES, random);
	assert(read_pages(2, MOST_PAGES) == MOST_PAGES - 1);
	assert(read_pages(2, MOST_PAGES) == 0);
	tear_down(&(struct page_scan){ 0 });
}

TEST(scan_fails_only_at_a_damaged_page)
{
	set_up(0, random);
	const uint32_t damaged = 20 + random_below(random, 400);
	disk_damage(&file, table->chunks[0]->entries[damaged - 1], random);
	struct page_scan scan = { 0 };
	for (uint32_t number = 1; number <= MOST_PAGES; number++) {
		assert(read_page(&scan, number) == (number == damaged ? EBADMSG : 0));
		assert(page_file_meters(&file).damaged == (number >= damaged));
	}
	tear_down(&scan);
}

/* The slots in its window are freed and written again meanwhile. */
TEST(scan_agrees_with_the_model)
{
	set_up(one_in(random, 2) ? 0 : 256, random);
	struct page_scan scan = { 0 };
	uint32_t number = 0;
	for (int i = 0; i < 20000; i++) {
		number = (number + (one_in(random, 300) ? random_below(random, MOST_PAGES) : one_in(random, 10) * random_below(random, 20))) % MOST_PAGES + 1;
		faults = (struct faults){ .random = { random_below(random, UINT32_MAX) }, .hiccups = 20 };
		assert(read_page(&scan, number) == 0);
		faults = (struct faults){ 0 };
		for (int change = one_in(random, 400) ? 3 : 0; change > 0 && number + 8 <= MOST_PAGES; change--) {
			databases_write(&databases, 0, number + 1, 1 + random_below(random, 8), random);
			store();
			slot_cache_clear(&file.cache);
		}
		if (one_in(random, 500)) {
			page_scan_pause(&scan);
		}
	}
	tear_down(&scan);
}
