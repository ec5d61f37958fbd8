#include "socket_owner.h"

#include <errno.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include <linux/inet_diag.h>
#include <linux/netlink.h>
#include <linux/sock_diag.h>

union endpoint {
	struct sockaddr any;
	struct sockaddr_in v4;
	struct sockaddr_in6 v6;
};

int socket_owner_open(void)
{
	return socket(AF_NETLINK, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, NETLINK_SOCK_DIAG);
}

static void copy_endpoint(const union endpoint *endpoint, __be16 *port, __be32 host[4])
{
	if (endpoint->any.sa_family == AF_INET) {
		*port = endpoint->v4.sin_port;
		host[0] = endpoint->v4.sin_addr.s_addr;
	} else {
		*port = endpoint->v6.sin6_port;
		memcpy(host, &endpoint->v6.sin6_addr, sizeof endpoint->v6.sin6_addr);
	}
}

/* Finds the socket at `local` that is connected to `remote`. If there is none, the kernel takes one that listens at `local`. */
static int find_socket(int kernel, const union endpoint *local, const union endpoint *remote, struct inet_diag_msg *found)
{
	struct {
		struct nlmsghdr head;
		struct inet_diag_req_v2 body;
	} question = {
		.head = { .nlmsg_len = sizeof question, .nlmsg_type = SOCK_DIAG_BY_FAMILY, .nlmsg_flags = NLM_F_REQUEST },
		.body = { .sdiag_family = (__u8)local->any.sa_family,
			  .sdiag_protocol = IPPROTO_TCP,
			  .idiag_states = ~0U,
			  .id.idiag_cookie = { INET_DIAG_NOCOOKIE, INET_DIAG_NOCOOKIE } },
	};
	copy_endpoint(local, &question.body.id.idiag_sport, question.body.id.idiag_src);
	copy_endpoint(remote, &question.body.id.idiag_dport, question.body.id.idiag_dst);

	if (send(kernel, &question, sizeof question, 0) < 0) {
		return errno;
	}
	/* The attributes that follow the message are cut off. */
	struct {
		struct nlmsghdr head;
		union {
			struct inet_diag_msg socket;
			struct nlmsgerr failure;
		};
	} answer = { 0 };
	struct sockaddr_nl sender = { 0 };
	socklen_t sender_size = sizeof sender;
	const ssize_t size = recvfrom(kernel, &answer, sizeof answer, 0, (struct sockaddr *)&sender, &sender_size);
	if (size < 0) {
		return errno;
	}
	if (sender.nl_pid != 0) {
		return EPROTO;
	}
	if (answer.head.nlmsg_type == NLMSG_ERROR && answer.failure.error < 0) {
		return -answer.failure.error;
	}
	if (answer.head.nlmsg_type != SOCK_DIAG_BY_FAMILY || (size_t)size < sizeof answer) {
		return EPROTO;
	}
	*found = answer.socket;
	return 0;
}

/* A socket that its process has closed stays for a while without an inode, and may show the user 0. One that is only shut down has both. */
static bool is_open_connection(const struct inet_diag_msg *found)
{
	const int state = found->idiag_state;
	return found->idiag_inode != 0 && (state == TCP_ESTABLISHED || state == TCP_FIN_WAIT1 || state == TCP_FIN_WAIT2);
}

int socket_owner_of_peer(int kernel, int descriptor, uid_t *user)
{
	union endpoint own, peer;
	socklen_t own_size = sizeof own, peer_size = sizeof peer;
	if (getsockname(descriptor, &own.any, &own_size) != 0 || getpeername(descriptor, &peer.any, &peer_size) != 0) {
		return errno;
	}
	struct inet_diag_msg found = { 0 };
	const int error = find_socket(kernel, &peer, &own, &found);
	if (error != 0 && error != ENOENT) {
		return error;
	}
	/* After a reset, the two addresses may already belong to the connection of another user. */
	if (error == ENOENT || !is_open_connection(&found) || getpeername(descriptor, &peer.any, &peer_size) != 0) {
		return ENOTCONN;
	}
	*user = found.idiag_uid;
	return 0;
}

bool socket_owners_are_known(void)
{
	const union endpoint nowhere = { .v4 = { .sin_family = AF_INET } };
	union endpoint own = { .v4 = { .sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK) } };
	socklen_t size = sizeof own.v4;
	const int listener = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
	if (listener < 0) {
		return false;
	}
	const int kernel = socket_owner_open();
	if (kernel < 0) {
		close(listener);
		return false;
	}
	struct inet_diag_msg found = { 0 };
	const bool is_found = bind(listener, &own.any, size) == 0 && listen(listener, 1) == 0 &&
			      getsockname(listener, &own.any, &size) == 0 && find_socket(kernel, &own, &nowhere, &found) == 0;
	close(kernel);
	close(listener);
	return is_found && found.idiag_inode != 0 && found.idiag_uid == geteuid();
}
