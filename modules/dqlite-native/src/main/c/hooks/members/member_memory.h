#ifndef DQLITE4J_MEMBER_MEMORY_H
#define DQLITE4J_MEMBER_MEMORY_H

/*
 * Tells the leader the smallest workspace and disk among the members that hold the data. A follower can't refuse what is committed,
 * so the leader must do it for them.
 *
 * A follower puts its own size into the features of its answers. The leader puts the smallest size into its pulses, in place of the
 * term of the previous entry, which a pulse does not have. So the next leader still leaves room for a small member that is down.
 * The same goes for the quota that the memory allows, in place of the commit index. Other builds read none of these fields.
 *
 * A disk only counts while its member answers. Otherwise a member that has stopped for a full disk would stop the writes of the others.
 */

#include <stdbool.h>
#include <stdint.h>

struct raft;
struct raft_append_entries;
struct raft_append_entries_result;

/* In megabytes, 0 if unknown */
struct member_memory {
	uint64_t own;
	uint64_t smallest;
	uint64_t smallest_quota; /* the data that the memory allows, in bytes */
	uint64_t own_disk;       /* the data that it has room for */
	uint64_t smallest_disk;
	bool is_on_disk;
};

/* What a leader knows of a follower */
struct follower_memory {
	uint64_t workspace;  /* in megabytes, 0 if unknown */
	uint64_t settled_at; /* the last entry after which it had nothing to apply, and wrote no snapshot */
	uint64_t disk;       /* in megabytes of data, 0 if unknown */
	bool is_on_disk;     /* neither on tmpfs, nor of a release that has all data in memory */
	bool is_busy;        /* its log is full until its snapshot is written */
};

/* Sets the node's own workspace in bytes, 0 for no limit. */
void member_memory_start(struct raft *r, uint64_t workspace, bool is_on_disk);

/* Sets the bytes of data that its disk has room for. */
void member_memory_set_disk(struct raft *r, uint64_t bytes);

/* On the leader: finds the smallest member. Not from a callback of Raft, which may have freed what it knows of the followers. */
void member_memory_update(struct raft *r);

/* The smallest workspace in bytes, or 0 if no member has a limit */
uint64_t member_memory_smallest(const struct raft *r);

/* The bytes of data that the memory of all members allows, and that their disks do. 0 is no limit. */
uint64_t member_memory_quota(const struct raft *r);
uint64_t member_memory_disk_quota(const struct raft *r);

/* Whether the smallest member has all data in memory */
bool member_memory_holds_data(const struct raft *r);

/* The values for a leader's pulse */
uint64_t member_memory_announce(const struct raft *r);
uint64_t member_memory_announce_quota(const struct raft *r);

/* On a follower: completes the answer to new entries. */
void member_memory_report(const struct raft *r, struct raft_append_entries_result *answer);

/* On a follower: reads a message of the current leader, and completes the answer. */
void member_memory_on_append(struct raft *r, const struct raft_append_entries *message, struct raft_append_entries_result *answer);

/* On the leader: reads an answer of the follower at place `i` of the configuration. */
void member_memory_on_answer(struct raft *r, unsigned i, const struct raft_append_entries_result *answer);

/*
 * Whether that follower has room for the entry after `previous`. It keeps a large entry until its next snapshot is written, so
 * another one must wait for that.
 */
bool member_memory_admits(const struct raft *r, unsigned i, uint64_t previous, uint64_t bytes);

#endif
