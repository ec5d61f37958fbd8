# A node tells clients which cluster it belongs to, and takes no message of Raft from a node of another one.
#
# Raft accepts entries from anybody with a higher term. A cluster that listed the address of a node of another cluster
# overwrote the log of that node, or continued it with its own entries.
needs 'node-limits';
include 'src/config.h', 'hooks/clients/cluster_identity.h';
change 'src/config.h', qr/(?=\tstruct node_limits limits;)/, "\tstruct cluster_identity cluster;\n";
change 'src/config.c', qr/(?=\tnotices_init\()/, "\tc->cluster = (struct cluster_identity){ 0 };\n";
change 'src/gateway.c', qr/(?=\tSUCCESS_V0\(server, SERVER\);)/, <<'C';
	if (request.__unused__ == LEADER_AND_CLUSTER) {
		cluster_identity_respond(&g->config->cluster, req, &response);
		return 0;
	}
C
change 'src/conn.c', qr/(?=\traftProxyAccept\()/, <<'C';
	if (!cluster_identity_admits(c->config, request.address, cursor)) {
		conn__stop(c);
		return;
	}
C
include 'src/transport.c', 'hooks/clients/cluster_identity.h';
change 'src/transport.c', qr/(?=\traft_uv_accept_cb accept_cb;)/, "\tconst struct cluster_identity *cluster;\n";
change 'src/transport.c', qr/(?=\ti->connect.f = transportDefaultConnect;)/, "\ti->cluster = NULL;\n";
change 'src/transport.c', qr/n2 = request_connect__sizeof\(&request\)\K/, ' + sizeof(uint64_t)';
change 'src/transport.c', qr/\trequest_connect__encode\(&request, &cursor\);\n\K/, <<'C';
	const uint64_t cluster = i->cluster != NULL ? i->cluster->value : CLUSTER_NONE;
	uint64__encode(&cluster, &cursor);
C
change 'src/transport.c', qr/(?=^void raftProxyClose\()/m, <<'C';
void cluster_identity_send_by(struct raft_uv_transport *transport, const struct cluster_identity *own)
{
	((struct impl *)transport->impl)->cluster = own;
}

C
change 'src/server.c', qr/(?=\trv = raft_uv_init\()/, "\tcluster_identity_send_by(&d->raft_transport, &d->config.cluster);\n";
1;
