#ifndef DQLITE4J_SNAPSHOT_PARSER_H
#define DQLITE4J_SNAPSHOT_PARSER_H

/*
 * Makes a stored image of a snapshot that arrives in pieces of any size. The pages of a whole snapshot go straight to free slots,
 * so that it needs no memory and changes nothing that exists. One thread at a time uses a parser, and it waits for the disk.
 */

#include "page_image.h"

struct snapshot_parser;

/* `formats` are the bits of those that it accepts. Chunks that `earlier` has too are shared with that image, which may be NULL. */
struct snapshot_parser *snapshot_parser_create(struct page_file *file, unsigned formats, const struct page_image *earlier);

/* These two return 0 or an errno: ENOTSUP for another format, and EPROTO for a malformed snapshot. */
int snapshot_parser_feed(struct snapshot_parser *parser, const void *bytes, size_t size);
int snapshot_parser_finish(struct snapshot_parser *parser, struct page_image **image);

/* This does not wait for the disk. */
void snapshot_parser_free(struct snapshot_parser *parser);

#endif
