#ifndef DQLITE4J_RECEIPTS_H
#define DQLITE4J_RECEIPTS_H

/*
 * A receipt says that a session has committed. The leader writes one for each commit behind the pages of its entry, where
 * decoding ignores it, and every node keeps the last one that it has applied for each session. So the next leader can tell a
 * client what became of a commit whose response was lost (commit_outcome.h).
 *
 * In an entry, a receipt has 24 bytes in little-endian order: the session and the last rowid with 8 each, then the number of
 * changed rows and the failure with 4 each. Snapshots have no receipts.
 */

#include <stddef.h>
#include <stdint.h>

struct exec;
struct raft;
struct raft_buffer;

/* The failure of a commit that is not all that its request did, such as the first of "INSERT ...; INSERT ...". */
#define RECEIPT_INCOMPLETE UINT32_MAX

struct receipt {
	uint64_t index; /* of its entry */
	uint64_t session;
	uint64_t rowid;
	uint32_t changes;
	uint32_t failure; /* 0, RECEIPT_INCOMPLETE, or SQLite's code if the statement has failed and kept rows (OR FAIL) */
};

/* Of a node */
struct receipts {
	struct raft *raft;     /* NULL in those of dqlite's tests that create no node */
	struct receipt *table; /* allocated for the first receipt */
	uint64_t dropped_index; /* the last entry whose receipts found no memory */
};

enum receipt_search { RECEIPT_FOUND, RECEIPT_ABSENT, RECEIPT_FORGOTTEN };

/* The bytes that the commit of a statement needs in its entry. A client without a session gets no receipts. */
size_t receipt_size(const struct exec *exec);

/* Writes those bytes in front of a place in an entry, and returns where they begin. */
char *receipt_encode_before(const struct exec *exec, char *end);

/* Keeps the receipts of the entry that Raft is applying. */
void receipts_apply(struct receipts *receipts, const struct raft_buffer *entry);

/* Looks for a receipt of a session in the applied entries after an index. */
enum receipt_search receipts_find(const struct receipts *receipts, uint64_t session, uint64_t after, struct receipt *found);

void receipts_close(struct receipts *receipts);

#endif
