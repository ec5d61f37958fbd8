/* What the storage does with damaged slots, with its space, and with the files of snapshots. */

#include <endian.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "storage/bad_pages.h"
#include "storage/page_scrub.h"
#include "storage/snapshot_file.h"
#include "storage/snapshot_stream.h"
#include "support/disk.h"
#include "support/faults.h"
#include "support/model.h"
#include "support/tests.h"

static struct page_file file;
static struct databases databases;
static struct snapshot snapshot;

static void store(void)
{
	struct page_image *earlier = snapshot.image;
	snapshot = databases_copy(&databases);
	assert(page_image_store(snapshot.image, file.failed_syncs) == 0);
	page_image_release(earlier);
}

static void set_up(uint32_t room, uint32_t pages, struct random *random)
{
	disk_create(&file, room);
	databases_init(&databases, &file);
	databases_write(&databases, 0, 1, pages, random);
	store();
}

static void tear_down(void)
{
	page_image_release(snapshot.image);
	snapshot.image = NULL;
	databases_close(&databases);
	disk_close(&file);
}

static slot_ref slot_with(uint32_t number)
{
	return databases.tables[0].chunks[0]->entries[number - 1];
}

static uint64_t repaired_by_scrub(void)
{
	struct page_scrub scrub = { 0 };
	while (page_scrub_step(&scrub, snapshot.image)) {
	}
	return scrub.repaired;
}

static const char *export_path(void)
{
	static char path[PATH_MAX];
	snprintf(path, sizeof path, "%s/export", disk_directory());
	return path;
}

TEST(damaged_page_is_an_error_until_it_is_replaced)
{
	set_up(0, 20, random);
	const uint32_t number = 2 + random_below(random, 19);
	uint8_t page[SLOT_SIZE];
	disk_damage(&file, slot_with(number), random);
	for (int i = 0; i < 20; i++) {
		assert(page_table_read(&databases.tables[0], number, page, READ_IF_QUICK) == EAGAIN);
	}
	assert(page_file_meters(&file).damaged == 0);
	assert(page_table_read(&databases.tables[0], number, page, READ_AFTER_ALL) == EBADMSG);
	assert(page_file_meters(&file).damaged == 1);
	assert(repaired_by_scrub() == 0);
	assert(snapshot_file_export(snapshot.image, export_path(), &(atomic_bool){ false }) == EBADMSG);
	assert(access(export_path(), F_OK) != 0);

	databases_write(&databases, 0, number, 1, random);
	store();
	assert(page_file_meters(&file).damaged == 0);
	check_snapshot(&snapshot);
	tear_down();
}

TEST(scrub_writes_again_what_the_memory_has)
{
	set_up(100, 20, random);
	/* behind pages that were never written */
	databases_write(&databases, 0, 30, 1, random);
	store();
	char path[PATH_MAX];
	snprintf(path, sizeof path, "%s/" PAGE_FILE_NAME, disk_directory());
	file.direct_fd = open(path, O_RDONLY | O_DIRECT);
	disk_damage(&file, slot_with(1), random);
	disk_damage(&file, slot_with(2 + random_below(random, 19)), random);
	disk_damage(&file, databases.tables[0].chunks[0]->stored, random);
	disk_damage(&file, slot_with(30), random);
	assert(repaired_by_scrub() == 4);
	assert(repaired_by_scrub() == 0 && page_file_meters(&file).damaged == 0);
	tear_down();
}

static bool is_readable(const struct page_table *table, uint32_t number)
{
	uint8_t page[SLOT_SIZE];
	return page_table_read(table, number, page, READ_ONCE) == 0;
}

static struct bad_pages review(void)
{
	static struct damage_list noted;
	page_file_copy_damage(&file, &noted);
	return bad_pages_find(snapshot.image, &noted);
}

TEST(bad_pages_are_found_in_each_branch_and_take_only_their_own_content)
{
	set_up(0, MOST_PAGES, random);
	databases.tables[1] = page_table_copy(&databases.tables[0]);
	databases.models[1] = databases.models[0];
	store();
	const uint32_t numbers[] = { 2 + random_below(random, CHUNK_PAGES - 1), MOST_PAGES - random_below(random, CHUNK_PAGES) };
	for (size_t i = 0; i < COUNT_OF(numbers); i++) {
		disk_damage(&file, databases.tables[0].chunks[(numbers[i] - 1) / CHUNK_PAGES]->entries[(numbers[i] - 1) % CHUNK_PAGES], random);
		assert(!is_readable(&databases.tables[0], numbers[i]));
	}
	struct bad_pages pages = review();
	assert(pages.count == 4 && strcmp(pages.list[0].database, pages.list[2].database) != 0);
	for (size_t i = 0; i < pages.count; i++) {
		const uint32_t number = pages.list[i].number;
		const struct page_table *table = page_image_find(snapshot.image, pages.list[i].database);
		uint8_t page[SLOT_SIZE];
		assert(number == numbers[i % 2] && pages.list[i].damage.error == EBADMSG && !pages.list[i].is_free);
		fill_page(page, new_version(random));
		assert(bad_page_mend(table, number, page) == NOT_THAT_PAGE);
		fill_page(page, databases.models[0].versions[number]);
		assert(bad_page_mend(table, number, page) == (i < 2 ? MENDED : NOT_THAT_PAGE));
	}
	bad_pages_free(&pages);
	assert(repaired_by_scrub() == 0 && page_file_meters(&file).damaged == 0);
	check_snapshot(&snapshot);
	tear_down();
}

TEST(review_forgets_an_error_that_has_passed)
{
	set_up(0, 20, random);
	faults.reads = 1;
	assert(!is_readable(&databases.tables[0], 5));
	struct bad_pages pages = review();
	assert(pages.count == 1 && pages.list[0].number == 5);
	bad_pages_free(&pages);
	faults.reads = 0;
	assert(review().count == 0 && page_file_meters(&file).damaged == 0);
	tear_down();
}

TEST(unknown_version_is_neither_read_nor_written_over_the_known_one)
{
	set_up(100, 20, random);
	struct page_table later = page_table_copy(&databases.tables[0]);
	uint8_t page[SLOT_SIZE];
	for (int i = 0; i < 3; i++) {
		fill_page(page, new_version(random));
		assert(page_table_put_unknown(&later, 5, page_checksum(page)));
		assert(page_file_meters(&file).damaged == 1 && !is_readable(&later, 5));
	}
	assert(bad_page_mend(&later, 5, page) == NEEDS_NEW_SLOT);
	page_table_resize(&later, 0);
	assert(repaired_by_scrub() == 0);
	check_snapshot(&snapshot);
	tear_down();
}

/* The header names page 3, which names the leaves 4 and 5, and then itself as the next trunk. */
TEST(only_leaves_of_the_free_list_are_free)
{
	set_up(0, 20, random);
	uint32_t page[SLOT_SIZE / 4] = { [8] = htobe32(3) };
	assert(page_table_write(&databases.tables[0], 1, page));
	memcpy(page, (uint32_t[]){ htobe32(3), htobe32(2), htobe32(4), htobe32(5), htobe32(6) }, 5 * sizeof *page);
	assert(page_table_write(&databases.tables[0], 3, page));
	store();
	for (uint32_t number = 5; number <= 6; number++) {
		disk_damage(&file, slot_with(number), random);
		assert(!is_readable(&databases.tables[0], number));
	}
	struct bad_pages pages = review();
	assert(pages.count == 2 && pages.list[0].is_free && !pages.list[1].is_free);
	bad_pages_free(&pages);
	tear_down();
}

TEST(snapshot_writes_only_what_has_changed_and_reuses_slots)
{
	set_up(100, 2 * CHUNK_PAGES, random);
	databases.tables[1] = page_table_copy(&databases.tables[0]);
	databases.models[1] = databases.models[0];
	store();
	const uint32_t slots = file.slots;
	assert(slots == 2 * CHUNK_PAGES + 2);
	for (int i = 0; i < 20; i++) {
		databases_write(&databases, 1, 7, 1, random);
		store();
	}
	assert(file.used == slots + 2 && file.slots == slots + 4);
	check_snapshot(&snapshot);
	tear_down();
}

TEST(free_slots_go_back_to_the_file_system)
{
	set_up(0, 10, random);
	for (unsigned i = 1; i < DATABASES; i++) {
		databases_write(&databases, i, 1, MOST_PAGES, random);
	}
	store();
	databases_write(&databases, 0, 11, 10, random);
	store();
	databases_drop(&databases, 1);
	databases_drop(&databases, 2);
	store();
	assert(page_file_meters(&file).needs_trim);
	disk_watch(&file);
	page_file_trim(&file);
	struct stat status;
	assert(fstat(file.fd, &status) == 0);
	disk_lose_power(random);
	const bool has_holes = fallocate(file.fd, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, status.st_size, SLOT_SIZE) == 0;
	assert(!has_holes || status.st_blocks * 512 < status.st_size * 3 / 4);
	assert(!page_file_meters(&file).needs_trim);
	check_snapshot(&snapshot);
	tear_down();
}

/* Linux reports a lost write to only one of the writers that sync. */
TEST(received_snapshot_fails_after_the_failed_sync_of_another)
{
	set_up(0, 100, random);
	struct snapshot_stream *stream = snapshot_stream_open(page_image_share(snapshot.image), true);
	struct snapshot_parser *parser = snapshot_parser_create(&file, WHOLE_SNAPSHOT, NULL);
	uv_buf_t piece;
	assert(snapshot_stream_read(stream, &piece) == 0 && snapshot_parser_feed(parser, piece.base, piece.len) == 0);
	faults.syncs = 1;
	assert(page_image_store(snapshot.image, file.failed_syncs) == EIO);
	faults.syncs = 0;
	struct page_image *received;
	assert(snapshot_parser_finish(parser, &received) == EIO);
	snapshot_parser_free(parser);
	snapshot_stream_close(stream);
	tear_down();
}

TEST(exported_snapshot_is_whole_or_absent)
{
	set_up(100, 300, random);
	assert(snapshot_file_export(snapshot.image, export_path(), &(atomic_bool){ true }) == ECANCELED);
	for (int written = 0; written < 5;) {
		assert(access(export_path(), F_OK) != 0);
		faults = (struct faults){ .random = { random_word(random) }, .writes = 10, .syncs = 4, .allocations = 10, .hiccups = 5 };
		const int error = snapshot_file_export(snapshot.image, export_path(), &(atomic_bool){ false });
		assert(error == 0 ? faults.disk_errors == 0 : faults.disk_errors + faults.memory_errors > 0);
		faults = (struct faults){ 0 };
		if (error == 0) {
			struct snapshot loaded = snapshot;
			struct snapshot_parser *parser = snapshot_parser_create(&file, WHOLE_SNAPSHOT, NULL);
			assert(snapshot_file_parse(export_path(), parser) == 0 && snapshot_parser_finish(parser, &loaded.image) == 0);
			snapshot_parser_free(parser);
			check_snapshot(&loaded);
			page_image_release(loaded.image);
			unlink(export_path());
			written++;
		}
	}
	tear_down();
}

TEST(names_may_lie_anywhere_in_the_pieces_of_a_stream)
{
	set_up(100, 1, random);
	struct page_image *image = page_image_create(&file);
	for (int i = 0; i < 3000; i++) {
		char name[1024] = "";
		page_image_add(image, memset(name, 'n', 1 + random_below(random, sizeof name - 1)), page_table_copy(&databases.tables[0]));
	}
	struct page_image *loaded;
	struct snapshot_parser *parser = snapshot_parser_create(&file, WHOLE_SNAPSHOT, NULL);
	assert(snapshot_file_export(image, export_path(), &(atomic_bool){ false }) == 0);
	assert(snapshot_file_parse(export_path(), parser) == 0 && snapshot_parser_finish(parser, &loaded) == 0);
	assert(loaded->count == image->count);
	for (size_t i = 0; i < image->count; i++) {
		assert(strcmp(loaded->databases[i].name, image->databases[i].name) == 0);
		check_page(&loaded->databases[i].table, &databases.models[0], 1, READ_ONCE);
	}
	unlink(export_path());
	snapshot_parser_free(parser);
	page_image_release(loaded);
	page_image_release(image);
	tear_down();
}
