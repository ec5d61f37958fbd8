#ifndef DQLITE4J_SINGLE_NODE_H
#define DQLITE4J_SINGLE_NODE_H

/* A node in this process, with an abstract socket and no other member, and the frames of its protocol. */

#include <limits.h>
#include <sys/un.h>

#include "include/dqlite.h"
#include "parsers/parsers.h"

enum { WORD = 8, PATIENCE_MILLISECONDS = 60000, CLOSED = -1 };

struct single_node {
	dqlite_node *engine;
	char directory[PATH_MAX / 2];
	struct sockaddr_un address;
};

struct response {
	int type; /* or CLOSED */
	const uint8_t *body; /* until the next response is received */
	size_t size;         /* without the index of the log that a session gets behind it */
};

/* Its engine takes settings until it is started. */
void single_node_create(struct single_node *node);
void single_node_start(struct single_node *node);

/* Also deletes its files. */
void single_node_stop(struct single_node *node);

/* Returns a socket that is ready for requests. */
int single_node_connect(const struct single_node *node);

/* The header has the version of the request and the mark of the schema, or zeros for NULL. Returns false if the connection is closed. */
bool send_request(int fd, uint8_t type, const uint8_t version_and_mark[3], const struct input *body);

/* A node may close a connection, but not leave it waiting. */
struct response receive_response(int fd);

#endif
