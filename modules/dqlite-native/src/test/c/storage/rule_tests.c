/* Breaks the rules of storage/rules.h, and expects the assertions to notice. */

#include <string.h>

#include "storage/recount.h"
#include "support/disk.h"
#include "support/model.h"
#include "support/tests.h"

static struct page_file file;
static struct databases databases;
static struct snapshot snapshot;
static slot_ref second_page;

static void set_up(struct random *random)
{
	disk_create(&file, 100);
	databases_init(&databases, &file);
	databases_write(&databases, 0, 1, 3, random);
	snapshot = databases_copy(&databases);
	assert(page_image_store(snapshot.image, 0) == 0);
	second_page = databases.tables[0].chunks[0]->entries[1];
}

static void tear_down(void)
{
	page_image_release(snapshot.image);
	databases_close(&databases);
	disk_close(&file);
}

#define BREAKS(rule, name) BREAKS_RULE_OF("storage/rules.h", rule, name)

static void locked(void (*call)(struct page_file *, slot_ref), slot_ref ref)
{
	page_file_lock(&file);
	call(&file, ref);
	page_file_unlock(&file);
}

BREAKS(1, releasing_a_free_slot_is_noticed)
{
	locked(page_file_release, second_page);
	locked(page_file_release, second_page);
}

BREAKS(1, recount_notices_a_lacking_user)
{
	locked(page_file_release, second_page);
	recount_slots(&file);
}

BREAKS(1, next_snapshot_notices_a_leaked_slot)
{
	locked(page_file_hold, second_page);
	page_image_store(snapshot.image, 0);
}

BREAKS(2, holding_a_free_slot_is_noticed)
{
	locked(page_file_release, second_page);
	locked(page_file_hold, second_page);
}

BREAKS(4, reading_a_free_slot_is_noticed)
{
	locked(page_file_release, second_page);
	check_page(&databases.tables[0], &databases.models[0], 2, READ_AFTER_ALL);
}

BREAKS(4, caching_other_content_than_the_slot_has_is_noticed)
{
	uint8_t page[SLOT_SIZE];
	slot_ref ref;
	fill_page(page, 1);
	assert(page_file_write(&file, page, 1, &ref) == 0);
	page[SLOT_SIZE - 1] ^= 1;
	page_table_put_stored(&databases.tables[0], 2, ref, page);
}

BREAKS(6, snapshot_that_was_not_stored_is_noticed)
{
	databases_write(&databases, 0, 2, 1, &(struct random){ 0 });
	page_image_encode(databases_copy(&databases).image);
}

BREAKS(7, two_snapshots_at_once_are_noticed)
{
	file.is_storing_pages = true;
	databases_write(&databases, 0, 2, 1, &(struct random){ 0 });
	page_image_store(databases_copy(&databases).image, 0);
}

BREAKS(8, leaked_table_is_noticed)
{
	page_file_close(&file);
}

BREAKS(9, reading_behind_the_end_is_noticed)
{
	check_page(&databases.tables[0], &databases.models[0], 4, READ_AFTER_ALL);
}

BREAKS(10, counting_without_the_lock_is_noticed)
{
	page_file_hold(&file, second_page);
}

BREAKS(10, syncing_with_the_lock_is_noticed)
{
	page_file_lock(&file);
	page_file_sync(&file, 0);
}

TEST(slot_with_too_many_users_stays_in_use)
{
	set_up(random);
	for (unsigned i = 0; i < 2 * COUNTLESS; i++) {
		locked(page_file_borrow, second_page);
	}
	recount_slots(&file);
	for (unsigned i = 0; i < 2 * COUNTLESS; i++) {
		locked(page_file_give_back, second_page);
	}
	check_snapshot(&snapshot);
	page_image_release(snapshot.image);
	databases_close(&databases);
	recount_slots(&file);
	assert(page_file_meters(&file).used_bytes == SLOT_SIZE);
	page_file_close(&file);
}
