#ifndef DQLITE4J_NODE_SHORTAGE_H
#define DQLITE4J_NODE_SHORTAGE_H

/* What a node does in a shortage, by the rule of base/shortage.h. */

#include "base/shortage.h"

struct dqlite_node;
struct handle;
struct raft;

/* Beside the codes of Raft: the entry was neither stored nor sent. */
enum { RAFT_SHORTAGE = 153 };

/* Runs the loop of a node, with spare descriptors, and with warnings in its log. */
int shortage_run_loop(struct dqlite_node *node);

/* Whether the node should leave leading to another voter */
bool shortage_keeps_from_leading(const struct raft *r);

/* Keeps libuv from spinning after accept has failed with this errno. */
void shortage_on_failed_accept(struct dqlite_node *node, int error);

/* Answers a request that was not executed because of a shortage. */
void shortage_report(struct handle *request);

#endif
