#ifndef DQLITE4J_SNAPSHOT_FILE_H
#define DQLITE4J_SNAPSHOT_FILE_H

/* Reads and writes the files of snapshots, which are LZ4 frames, with little memory. The functions return 0 or an errno. */

#include "page_image.h"
#include "snapshot_parser.h"

/* Feeds the content to a parser. A damaged file gives EPROTO. */
int snapshot_file_parse(const char *path, struct snapshot_parser *parser);

/* Creates a file with a WHOLE_SNAPSHOT, and syncs it. Fails with ECANCELED once `is_cancelled` is set, and then leaves no file. */
int snapshot_file_export(struct page_image *image, const char *path, const atomic_bool *is_cancelled);

#endif
