#include "model.h"

#include <assert.h>
#include <errno.h>
#include <string.h>

#include "faults.h"

/* They end before, at and behind the end of a word of a snapshot. */
static const char *const names[DATABASES] = { "a", "eight ch", "a longer name" };

void fill_page(void *page, uint32_t version)
{
	static const char start[] = "SQLite format 3\0\x10";
	memset(page, (uint8_t)version, SLOT_SIZE);
	if (version != 0) {
		memcpy(page, start, sizeof start);
		memcpy((char *)page + SLOT_SIZE / 4, &version, sizeof version);
		memcpy((char *)page + SLOT_SIZE - sizeof version, &version, sizeof version);
	}
}

uint32_t new_version(struct random *random)
{
	return 1 + random_below(random, UINT32_MAX);
}

void databases_init(struct databases *databases, struct page_file *file)
{
	memset(databases, 0, sizeof *databases);
	for (unsigned i = 0; i < DATABASES; i++) {
		databases->tables[i] = (struct page_table){ .file = file, .page_size = SLOT_SIZE };
	}
}

static void resize(struct databases *databases, unsigned i, uint32_t count)
{
	struct model *model = &databases->models[i];
	page_table_resize(&databases->tables[i], count);
	for (; model->count > count; model->count--) {
		model->versions[model->count] = 0;
	}
	model->count = count;
}

void databases_drop(struct databases *databases, unsigned i)
{
	resize(databases, i, 0);
}

void databases_close(struct databases *databases)
{
	for (unsigned i = 0; i < DATABASES; i++) {
		databases_drop(databases, i);
	}
}

void model_put(struct model *model, uint32_t number, uint32_t version)
{
	model->versions[number] = version;
	model->count = number > model->count ? number : model->count;
}

void databases_write(struct databases *databases, unsigned i, uint32_t first, uint32_t count, struct random *random)
{
	if (databases->models[i].count == 0 && first > 1) {
		databases_write(databases, i, 1, 1, random);
	}
	for (uint32_t number = first; number < first + count && number <= MOST_PAGES; number++) {
		uint8_t page[SLOT_SIZE];
		const uint32_t version = new_version(random);
		fill_page(page, version);
		assert(page_table_write(&databases->tables[i], number, page));
		model_put(&databases->models[i], number, version);
	}
}

/* Mistakes gather at the ends of chunks. */
static uint32_t some_number(struct random *random)
{
	const uint32_t at_an_end = random_below(random, 3) * CHUNK_PAGES + random_below(random, 3);
	return one_in(random, 3) && at_an_end > 0 ? at_an_end : 1 + random_below(random, MOST_PAGES);
}

void databases_change(struct databases *databases, struct random *random)
{
	const unsigned i = random_below(random, DATABASES);
	const unsigned other = (i + 1) % DATABASES;
	if (one_in(random, 40)) {
		databases_drop(databases, i);
	} else if (one_in(random, 15)) {
		databases_drop(databases, i);
		databases->tables[i] = page_table_copy(&databases->tables[other]);
		databases->models[i] = databases->models[other];
	} else if (one_in(random, 10) && databases->models[i].count > 0) {
		resize(databases, i, some_number(random));
	} else {
		databases_write(databases, i, some_number(random), 1 + random_below(random, one_in(random, 10) ? 400 : 4), random);
	}
	assert(databases->tables[i].count == databases->models[i].count);
}

struct snapshot databases_copy(const struct databases *databases)
{
	struct snapshot snapshot = { .image = page_image_create(databases->tables[0].file) };
	for (unsigned i = 0; i < DATABASES; i++) {
		snapshot.models[i] = databases->models[i];
		if (databases->models[i].count > 0) {
			page_image_add(snapshot.image, names[i], page_table_copy(&databases->tables[i]));
		}
	}
	return snapshot;
}

const struct model *model_in(const struct snapshot *snapshot, size_t place)
{
	unsigned i = 0;
	while (strcmp(names[i], snapshot->image->databases[place].name) != 0) {
		assert(++i < DATABASES);
	}
	return &snapshot->models[i];
}

void databases_restore(struct databases *databases, const struct snapshot *snapshot)
{
	databases_close(databases);
	for (size_t place = 0; place < snapshot->image->count; place++) {
		const ptrdiff_t i = model_in(snapshot, place) - snapshot->models;
		databases->tables[i] = page_table_copy(&snapshot->image->databases[place].table);
		databases->models[i] = snapshot->models[i];
	}
}

void check_page(const struct page_table *table, const struct model *model, uint32_t number, enum page_read how)
{
	uint8_t found[SLOT_SIZE];
	uint8_t expected[SLOT_SIZE];
	const unsigned errors = faults.disk_errors;
	const int error = page_table_read(table, number, found, how);
	fill_page(expected, model->versions[number]);
	if (error == 0) {
		assert(memcmp(found, expected, SLOT_SIZE) == 0);
	} else {
		assert(how == READ_IF_QUICK ? error == EAGAIN : faults.disk_errors > errors);
	}
}

void check_some_pages(const struct page_table *table, const struct model *model, struct random *random)
{
	assert(table->count == model->count);
	const uint32_t first = one_in(random, 2) ? some_number(random) : 1 + random_below(random, model->count + 1);
	const uint32_t count = 1 + random_below(random, one_in(random, 10) ? CHUNK_PAGES : 8);
	if (one_in(random, 4)) {
		page_table_read_ahead(table, first, count);
	}
	for (uint32_t number = first; number < first + count && number <= model->count; number++) {
		check_page(table, model, number, (enum page_read)random_below(random, READ_ONCE + 1));
	}
}

void check_snapshot(const struct snapshot *snapshot)
{
	size_t count = 0;
	for (unsigned i = 0; i < DATABASES; i++) {
		count += snapshot->models[i].count > 0;
	}
	assert(snapshot->image->count == count);
	for (size_t place = 0; place < count; place++) {
		const struct page_table *table = &snapshot->image->databases[place].table;
		const struct model *model = model_in(snapshot, place);
		assert(table->count == model->count);
		for (uint32_t number = 1; number <= model->count; number++) {
			check_page(table, model, number, READ_ONCE);
		}
	}
}
