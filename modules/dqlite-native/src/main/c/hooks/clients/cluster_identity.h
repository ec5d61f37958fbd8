#ifndef DQLITE4J_CLUSTER_IDENTITY_H
#define DQLITE4J_CLUSTER_IDENTITY_H

/* The cluster that a node belongs to. The application chooses and stores it; the engine tells and compares it. */

#include <stdatomic.h>
#include <stdbool.h>
#include <stdint.h>

#include "include/dqlite.h"
#include "src/lib/serialize.h"

/* A node without an identity talks to all nodes, and a joining one to none that has an identity. */
#define CLUSTER_NONE 0
#define CLUSTER_JOINING UINT64_MAX

/* The word of a request for the leader that asks for the cluster too. Other builds ignore the word. */
#define LEADER_AND_CLUSTER 107

struct cluster_identity {
	_Atomic uint64_t value;
	_Atomic uint64_t recovered_from;
	uint64_t refused; /* the last other cluster that the log has named */
};

struct config;
struct handle;
struct raft_uv_transport;
struct response_server;

/* Any thread may call this until the node is destroyed. */
DQLITE_API void dqlite_node_set_cluster(dqlite_node *node, uint64_t value, uint64_t recovered_from);

/* Answers a request for the leader, with two more words. */
void cluster_identity_respond(const struct cluster_identity *own, struct handle *req, const struct response_server *leader);

/* Returns whether Raft may take a connection. The cursor is behind the sender's address, where other builds send nothing. */
bool cluster_identity_admits(struct config *config, const char *address, struct cursor *cursor);

/* Makes a transport send the identity when it connects. The edit adds this to the engine's file. */
void cluster_identity_send_by(struct raft_uv_transport *transport, const struct cluster_identity *own);

#endif
