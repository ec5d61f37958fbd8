#ifndef DQLITE4J_NODE_NOTICES_H
#define DQLITE4J_NODE_NOTICES_H

#include <stddef.h>

#include "include/dqlite.h"

/* Like notices_take. Any thread may call this until the node is destroyed. */
DQLITE_API int dqlite_node_take_notice(dqlite_node *node, char *text, size_t size);

#endif
