#ifndef DQLITE4J_NODE_FAULT_H
#define DQLITE4J_NODE_FAULT_H

/*
 * What the engine does when its disk fails, or Raft can't go on for another reason: it stops as if it had crashed.
 *
 * After the first error no segment is written, renamed or deleted, and no vote is stored. So the directory is one that a crash
 * could have left, and a start knows how to read it. Going on would not be safe. If the removal of replaced entries has failed,
 * for example, the next entries would follow them in the files, and get other numbers after a restart.
 *
 * The class DiskWatch asks for the fault, stops the engine, and starts a new one when the disk works.
 *
 * Raft's own tests have no node. There these functions do nothing, and dqlite's handling of errors remains.
 */

#include <pthread.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stddef.h>

#include "include/dqlite.h"

struct uv;

enum { NODE_FAULT_SIZE = 512 };

struct node_fault {
	atomic_bool exists;
	atomic_bool has_damaged_snapshot; /* until the node's thread has heard of it */
	pthread_mutex_t mutex;            /* guards the texts */
	char cause[NODE_FAULT_SIZE];      /* of the first fault */
	char warning[NODE_FAULT_SIZE];    /* of a failure that the node repeats while it goes on, or empty */
	char damage[NODE_FAULT_SIZE];     /* of bad pages with which it goes on, or empty */
};

/* Any thread may call these two. `step` continues "it could not". Only the first fault is logged. */
void node_fault_of_disk(struct uv *uv, const char *step, const char *error);
bool node_fault_exists(const struct uv *uv);

/*
 * Stops Raft if there is a fault, and says so. Its requests fail as after a lost leadership, since their entries may have reached
 * the disk or another node. Call this on the node's thread before Raft hears of a result, and never from within Raft.
 */
bool node_fault_stops_raft(struct uv *uv);

/* The same after a write to an open segment. It has failed too if no start would find that file. */
void node_fault_after_write(struct uv *uv, int status, unsigned long long counter, int fd);

/* Gives the node a fault if an open file has lost its name. Returns whether the node has none. Any thread may call this. */
bool node_fault_require_name(struct uv *uv, const char *name, int fd);

/* Notices a directory that vanishes while nothing is written, and a Raft that has stopped by itself. */
void node_fault_watch(dqlite_node *node);

/* Gives the node a fault that it can't see itself. `cause` continues "because". Any thread may call this. */
DQLITE_API void dqlite_node_report_fault(dqlite_node *node, const char *cause);

void node_fault_set_warning(struct node_fault *fault, const char *text);
void node_fault_set_damage(struct node_fault *fault, const char *text);

/* These copy a text, which is empty if all is well. Any thread may call them until the node is destroyed. */
DQLITE_API void dqlite_node_fault(dqlite_node *node, char *text, size_t size);
DQLITE_API void dqlite_node_warning(dqlite_node *node, char *text, size_t size);

#endif
