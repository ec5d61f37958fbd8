# New requests name a client, list and end connections, and return the state of Raft and of the write locks.
needs 'watched-clients';
change 'src/protocol.h', qr/(?=\tDQLITE_REQUEST_LEADER,)/, <<'C';
	DQLITE_REQUEST_CONNECTIONS = 101,
	DQLITE_REQUEST_END_CONNECTION,
	DQLITE_REQUEST_STATUS,
	DQLITE_REQUEST_INTRODUCE,
};

enum {
C
change 'src/request.h', qr/(?=#define REQUEST__TYPES\()/, <<'C';
#define REQUEST_CONNECTIONS(X, ...) X(uint64, unused, ##__VA_ARGS__)
#define REQUEST_END_CONNECTION(X, ...) X(uint64, id, ##__VA_ARGS__)
#define REQUEST_STATUS(X, ...) X(uint64, unused, ##__VA_ARGS__)
#define REQUEST_INTRODUCE(X, ...) X(text, client, ##__VA_ARGS__) X(uint64, may_idle, ##__VA_ARGS__)
C
change 'src/request.h', qr/(?=\tX\(weight, WEIGHT, )/, <<'C';
	X(connections, CONNECTIONS, __VA_ARGS__)             \
	X(end_connection, END_CONNECTION, __VA_ARGS__)       \
	X(status, STATUS, __VA_ARGS__)                       \
	X(introduce, INTRODUCE, __VA_ARGS__)                 \
C
change 'src/config.h', qr/\tstruct lock_meters lock_meters;\n\K/, "\tatomic_uint archive_state;\n";
include 'src/gateway.c', 'hooks/clients/monitoring.h';
1;
