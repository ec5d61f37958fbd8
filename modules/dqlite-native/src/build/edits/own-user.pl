# A node can admit only its own user and root.
#
# Before, every user of the machine could read and change all data of a node without a secret.
needs 'tls-links';
include 'src/config.h', 'hooks/clients/own_user.h';
change 'src/config.h', qr/(?=\tstruct notices notices;)/, "\tstruct own_user own_user;\n";
change 'src/server.c', "\tnode_serve(t, stream);\n", <<'C';
	if (own_user_admits(t, stream)) {
		node_serve(t, stream);
	}
C
change 'src/server.c', qr/(?=\ttls_admission_close\()/, "\town_user_close(s);\n";
1;
