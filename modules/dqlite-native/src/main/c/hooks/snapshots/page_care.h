#ifndef DQLITE4J_PAGE_CARE_H
#define DQLITE4J_PAGE_CARE_H

/* Looks after the page file of a running node: scrubs it after the start and then daily, and returns its free space. */

#include "src/raft.h"
#include "storage/page_file.h"
#include "storage/page_scrub.h"

struct dqlite_node;

struct page_care {
	struct raft_io_async_work work;
	bool is_working; /* meanwhile, another thread has the scrub */
	struct page_scrub scrub;
	struct page_scrub reported;
	uint64_t step_began_at;
	uint64_t next_step_at;
	uint64_t process_bytes; /* at the last look of container_room.h */
};

void page_care_watch(struct dqlite_node *node);

/* Damage seldom comes alone. */
void page_care_scrub_soon(struct page_care *care);

/* When the node has stopped, perhaps for a full disk in the middle of the leader's snapshot */
void page_care_close(struct dqlite_node *node);

#endif
