#include "node_notices.h"

#include "base/notices.h"
#include "src/server.h"

int dqlite_node_take_notice(dqlite_node *node, char *text, size_t size)
{
	return (int)notices_take(&node->config.notices, text, size);
}
