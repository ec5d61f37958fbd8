#ifndef DQLITE4J_MODEL_H
#define DQLITE4J_MODEL_H

/* Databases beside their model, in which a page is only a number: its version. Copying a model shares nothing. */

#include "random.h"
#include "storage/page_image.h"

enum { DATABASES = 3, MOST_PAGES = 2 * CHUNK_PAGES + 100 };

struct model {
	uint32_t count;
	uint32_t versions[MOST_PAGES + 1]; /* by the number of the page. Version 0 is all zeros. */
};

struct databases {
	struct page_table tables[DATABASES]; /* without pages if the database does not exist */
	struct model models[DATABASES];
};

struct snapshot {
	struct page_image *image;
	struct model models[DATABASES];
};

/* Each version could be the first page of a database. */
void fill_page(void *page, uint32_t version);
uint32_t new_version(struct random *random);

void databases_init(struct databases *databases, struct page_file *file);
void databases_drop(struct databases *databases, unsigned i);
void databases_close(struct databases *databases);

/* Writes new versions of pages. A new database gets its first page too. */
void databases_write(struct databases *databases, unsigned i, uint32_t first, uint32_t count, struct random *random);

/* Only notes a page that the caller has put into the table. */
void model_put(struct model *model, uint32_t number, uint32_t version);

/* Writes, resizes, branches or drops a database. */
void databases_change(struct databases *databases, struct random *random);

struct snapshot databases_copy(const struct databases *databases);
void databases_restore(struct databases *databases, const struct snapshot *snapshot);

/* Reads a page, which must be right. It may fail instead if it must not wait, or meets a fault of this thread. */
void check_page(const struct page_table *table, const struct model *model, uint32_t number, enum page_read how);

/* The same for a few pages, and for all */
void check_some_pages(const struct page_table *table, const struct model *model, struct random *random);
void check_snapshot(const struct snapshot *snapshot);

/* The model of a database in the image of a snapshot */
const struct model *model_in(const struct snapshot *snapshot, size_t place);

#endif
