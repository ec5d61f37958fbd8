# The number of connections has a limit.
#
# Before, leaked connections took the descriptors that the node needs for its log and for the other members.
needs 'readers';
include 'src/config.h', 'hooks/clients/connection_limit.h';
change 'src/config.h', qr/(?=\tstruct notices notices;)/, "\tstruct connection_limit connection_limit;\n";
change 'src/gateway.c', qr/(?=\trc = registry__get_or_create\(g->registry, request\.filename)/, <<'C';
	if (connection_limit_refuses(g, req, request.filename)) {
		return 0;
	}
C
change 'src/server.c', qr/(?=\tqueue_insert_tail\(&t->conns, )/, "\tconnection_limit_make_room(t);\n";
1;
