#ifndef DQLITE4J_DELETED_DATABASES_H
#define DQLITE4J_DELETED_DATABASES_H

#include <stdint.h>

#include "src/registry.h"
#include "storage/page_image.h"

/* Deletes each database that is not in a snapshot that was just loaded. Returns a code of Raft. */
int deleted_databases_remove(struct registry *registry, const struct page_image *image);

/* In vfs.c: makes the header of a database that of a deleted one. */
void vfsResetDatabaseFileHeader(uint8_t *header, uint32_t max_transaction_count);

#endif
