#ifndef DQLITE4J_PAGED_FSM_H
#define DQLITE4J_PAGED_FSM_H

/* Takes and restores the snapshots of a node as images, in place of the functions of fsm.c, which handle all pages. */

struct dqlite_node;
struct page_image;

void paged_fsm_init(struct dqlite_node *node);

/* Returns what the databases have committed, and the drafts. */
struct page_image *paged_fsm_image(struct dqlite_node *node);

/* The same without the drafts, and without the commits in each WAL that can't be merged now */
struct page_image *paged_fsm_image_without_wal(struct dqlite_node *node);

#endif
