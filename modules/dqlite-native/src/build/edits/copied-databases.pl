# A new request copies a database. This creates a branch.
#
# Each node copies its own table of pages when it applies the entry, so that only the two names are replicated.
needs 'kept-follower';
change 'src/protocol.h', qr/DQLITE_REQUEST_WEIGHT\K(?=\n\})/, ",\n\tDQLITE_REQUEST_COPY = 100";
change 'src/request.h', qr/(?=#define REQUEST__TYPES\()/, "#define REQUEST_COPY(X, ...) X(text, source, ##__VA_ARGS__) X(text, target, ##__VA_ARGS__)\n";
change 'src/request.h', qr/X\(weight, WEIGHT, __VA_ARGS__\)\K/, " \\\n\tX(copy, COPY, __VA_ARGS__)";
change 'src/command.h', qr/COMMAND_CHECKPOINT\K(?= \};)/, ', COMMAND_COPY = 100';
change 'src/command.h', qr/(?=#define COMMAND__TYPES\()/, "#define COMMAND__COPY(X, ...) X(text, source, ##__VA_ARGS__) X(text, target, ##__VA_ARGS__)\n";
change 'src/command.h', qr/X\(checkpoint, CHECKPOINT, __VA_ARGS__\)\K/, " \\\n\tX(copy, COPY, __VA_ARGS__)";
include 'src/gateway.c', 'hooks/commits/database_copy.h';
include 'src/fsm.c', 'hooks/commits/database_copy.h';
change 'src/fsm.c', qr/(?=\t\tdefault:\n\t\t\trc = RAFT_MALFORMED;)/, <<'C';
		case COMMAND_COPY:
			rc = database_copy_apply(f->registry, command);
			break;
C
1;
