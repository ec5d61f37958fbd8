#ifndef DQLITE4J_PLAIN_WRITES_H
#define DQLITE4J_PLAIN_WRITES_H

/*
 * Writing Raft's log without Linux's asynchronous I/O (AIO), or without direct I/O, which AIO needs in order not to block.
 *
 * A thread of libuv's pool then calls pwrite. Log files are always opened with O_DSYNC, so the data is on the disk when that call
 * returns. The files are the same on both paths. After one refusal, a node stays with plain writes until it is restarted.
 */

struct UvWriter;
struct UvWriterReq;
struct dqlite_node;
struct uv;

/* After the probes of a new node: logs if they have found no AIO. */
void plain_writes_init(struct dqlite_node *node);

/* Describes a refused call in a buffer for Raft's error messages. The error is libuv's. */
void plain_writes_describe(char *cause, const char *call, int error);

/* Makes the writer of one file use plain writes, because a call was refused. */
void plain_writes_fall_back(struct UvWriter *writer, const char *call, int error);

/* If this writer has fallen back, makes the node do so for all later files, and logs that. */
void plain_writes_follow(struct uv *uv, const struct UvWriter *writer);

/* Writes all buffers of a request, and blocks until they are durable. Returns a status of Raft. */
int plain_writes_run(struct UvWriterReq *request);

#endif
