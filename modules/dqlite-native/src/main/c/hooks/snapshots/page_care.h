#ifndef DQLITE4J_PAGE_CARE_H
#define DQLITE4J_PAGE_CARE_H

/*
 * Looks after the page file of a running node: scrubs it after the start and then daily, returns its free space, and acts on damage.
 *
 * A member that the others can do without gets a fault when it finds a damaged page. Its restart checks all pages, and it gets the
 * data from the others. Any other node would take all data away by stopping, so only the statements that need the page fail.
 */

#include "src/raft.h"
#include "storage/page_file.h"
#include "storage/page_scrub.h"

struct dqlite_node;
struct gateway;
struct handle;

struct page_care {
	struct raft_io_async_work work;
	bool is_working; /* meanwhile, another thread has the scrub */
	struct page_scrub scrub;
	struct page_scrub reported;
	uint64_t step_began_at;
	uint64_t next_step_at;
	bool has_damage;
	struct raft_transfer handover;
	uint64_t next_handover_at;
	uint64_t process_bytes; /* at the last look of container_room.h */
};

void page_care_watch(struct dqlite_node *node);

/* Gives any node a fault, because it can't apply its log without a slot that has failed with this errno. */
void page_care_give_up(struct dqlite_node *node, slot_ref ref, int error);

/* Answers the request if its statement has met a damaged page, and says whether it has. */
bool page_care_report(struct gateway *g, struct handle *req, int status);

/* When the node has stopped, perhaps for a full disk in the middle of the leader's snapshot */
void page_care_close(struct dqlite_node *node);

#endif
