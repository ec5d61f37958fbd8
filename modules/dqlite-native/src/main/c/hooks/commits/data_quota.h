#ifndef DQLITE4J_DATA_QUOTA_H
#define DQLITE4J_DATA_QUOTA_H

/*
 * The limit for the size of all databases together. The leader refuses to append pages beyond it. Pages that a database already
 * has can always be written, so that deleting rows makes room without any further step.
 */

#include <stdbool.h>
#include <stdint.h>

struct exec;
struct gateway;
struct handle;
struct raft;

/* What a transaction is for, as far as its statements have shown. It decides by how much the quota may be passed. */
enum write_purpose {
	WRITES_TO_DELETE,   /* only DELETE and DROP, which need new pages if a trigger keeps the old rows: by an eighth */
	WRITES_TO_ADD,      /* not at all */
	WRITES_TO_MAINTAIN, /* a restore, or committing and pruning versions: by half */
};

/* In bytes, or 0 for no limit */
uint64_t data_quota(struct raft *r);

/* Whether a disk allows less than the memory */
bool data_quota_follows_disk(const struct raft *r);

/* Sets the limit for a statement that is about to run. */
void data_quota_before(struct exec *exec);

/* Answers the request if its statement has failed because of the quota, and says whether it has. */
bool data_quota_report(struct gateway *g, struct handle *req, int status);

/* Reserves so many bytes for the copy of a database. If they don't fit, it answers the request and returns false. */
bool data_quota_reserve(struct gateway *g, struct handle *req, uint64_t bytes);

/* Ends a reservation, when the copy exists or has failed. */
void data_quota_release(struct gateway *g, uint64_t bytes);

#endif
