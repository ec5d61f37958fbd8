#ifndef DQLITE4J_TRANSACTION_SIZE_H
#define DQLITE4J_TRANSACTION_SIZE_H

/* The limit for the pages that one transaction changes. */

#include <stdbool.h>

struct gateway;
struct handle;
struct vfsConfig;

/* How many pages a transaction may write. `vfs` is a part of the configuration of a node. */
unsigned transaction_size_in_pages(const struct vfsConfig *vfs);

/* How many of them stay in memory. A transaction with more is committed in parts (large_commit.h). */
unsigned transaction_size_in_memory(const struct vfsConfig *vfs);

/* Answers the request if its statement has failed because of the limit, or its parts with RAFT_TOOBIG, and says whether it has. */
bool transaction_size_report(struct gateway *g, struct handle *req, int status);

#endif
