# A new request lists the databases, so that scheduled backups cover all of them.
change 'src/protocol.h', qr/(?=\tDQLITE_REQUEST_LEADER,)/, <<'C';
	DQLITE_REQUEST_DATABASES = 106,
};

enum {
C
change 'src/request.h', qr/(?=#define REQUEST__TYPES\()/, "#define REQUEST_DATABASES(X, ...) X(uint64, unused, ##__VA_ARGS__)\n";
change 'src/request.h', qr/(?=\tX\(weight, WEIGHT, )/, "\tX(databases, DATABASES, __VA_ARGS__) \\\n";
include 'src/gateway.c', 'hooks/clients/database_list.h';
1;
