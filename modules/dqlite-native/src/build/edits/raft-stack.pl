# The thread of Raft gets the stack of our threads for statements.
#
# It runs quick statements, and SQLite begins to compile one again there after the schema has changed. That recurses as deeply as
# views are nested, which overflows musl's default stack of 128 KB.
include 'src/server.c', 'hooks/statements/statement_threads.h';
change 'src/server.c', qr/pthread_create\(&t->thread, 0, /, 'thread_start_for_sql(&t->thread, ';
1;
