#include "single_node.h"

#include <assert.h>
#include <dirent.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "src/protocol.h"

void single_node_create(struct single_node *node)
{
	char name[64];
	signal(SIGPIPE, SIG_IGN);
	*node = (struct single_node){ .address.sun_family = AF_UNIX };
	snprintf(node->directory, sizeof node->directory, "%s/node-XXXXXX", getenv("TMPDIR") != NULL ? getenv("TMPDIR") : "/tmp");
	assert(mkdtemp(node->directory) != NULL);
	snprintf(name, sizeof name, "@dqlite4j-%d-%s", (int)getpid(), strrchr(node->directory, '-') + 1);
	strcpy(node->address.sun_path + 1, name + 1);
	assert(dqlite_node_create(1, name, node->directory, &node->engine) == 0 && dqlite_node_set_bind_address(node->engine, name) == 0);
}

void single_node_start(struct single_node *node)
{
	assert(dqlite_node_start(node->engine) == 0);
}

void single_node_stop(struct single_node *node)
{
	assert(dqlite_node_stop(node->engine) == 0);
	dqlite_node_destroy(node->engine);
	DIR *files = opendir(node->directory);
	for (const struct dirent *file; (file = readdir(files)) != NULL;) {
		unlinkat(dirfd(files), file->d_name, 0);
	}
	closedir(files);
	rmdir(node->directory);
}

int single_node_connect(const struct single_node *node)
{
	const uint64_t version = DQLITE_PROTOCOL_VERSION;
	const struct sockaddr_un *address = &node->address;
	const int fd = socket(AF_UNIX, SOCK_STREAM, 0);
	assert(connect(fd, (const struct sockaddr *)address, (socklen_t)(sizeof address->sun_family + 1 + strlen(address->sun_path + 1))) == 0);
	assert(write(fd, &version, sizeof version) == sizeof version);
	return fd;
}

bool send_request(int fd, uint8_t type, const uint8_t version_and_mark[3], const struct input *body)
{
	static struct input message;
	message.size = 0;
	put_number(&message, body->size / WORD, 4);
	put_number(&message, type, 1);
	put_bytes(&message, version_and_mark != NULL ? version_and_mark : (const uint8_t[3]){ 0 }, 3);
	put_bytes(&message, body->bytes, body->size);
	return write(fd, message.bytes, message.size) == (ssize_t)message.size;
}

static bool receive(int fd, void *target, size_t size)
{
	assert(poll(&(struct pollfd){ .fd = fd, .events = POLLIN }, 1, PATIENCE_MILLISECONDS) != 0);
	return recv(fd, target, size, MSG_WAITALL) == (ssize_t)size;
}

struct response receive_response(int fd)
{
	static uint8_t *body;
	uint8_t header[WORD];
	if (!receive(fd, header, WORD)) {
		return (struct response){ .type = CLOSED };
	}
	const size_t size = (header[0] | header[1] << 8u | (size_t)header[2] << 16) * WORD;
	assert((body = realloc(body, size + 1)) != NULL);
	const size_t trailer = (size_t)header[6] * WORD;
	return (struct response){ size == 0 || receive(fd, body, size) ? header[4] : CLOSED, body, size - trailer };
}
