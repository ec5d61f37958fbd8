#ifndef DQLITE4J_UNSTARTED_NODE_H
#define DQLITE4J_UNSTARTED_NODE_H

struct dqlite_node;

/* Closes Raft and the socket of a node whose thread has never run. Otherwise that thread has done it. */
void unstarted_node_close(struct dqlite_node *node);

#endif
