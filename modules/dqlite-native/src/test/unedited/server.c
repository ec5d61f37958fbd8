/* Runs one node of dqlite with its default settings, as another program than ours would. It uses only the public API.
 *
 * usage: dqlite-server ID ADDRESS DIRECTORY
 *
 * The node with ID 1 founds a cluster, and the others wait until a client adds them. When the node listens, the program prints
 * "ready" and the version of dqlite. It ends with its standard input, so that it never outlives a test. */

#include <dqlite.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>

int main(int argc, char **argv)
{
	if (argc != 4) {
		fputs("usage: dqlite-server ID ADDRESS DIRECTORY\n", stderr);
		return 2;
	}
	const char *address = argv[2];
	const char *directory = argv[3];
	/* dqlite writes to sockets whose other end may be gone. */
	signal(SIGPIPE, SIG_IGN);

	dqlite_node *node = NULL;
	if (dqlite_node_create(strtoull(argv[1], NULL, 10), address, directory, &node) != 0 ||
	    dqlite_node_set_bind_address(node, address) != 0 || dqlite_node_start(node) != 0) {
		fprintf(stderr, "The node %s in %s can't start: %s\n", address, directory, dqlite_node_errmsg(node));
		return 1;
	}
	printf("ready %s\n", dqlite_version_string);
	fflush(stdout);
	while (getchar() != EOF) {
	}
	/* The threads of the node are still running. */
	_Exit(0);
}
