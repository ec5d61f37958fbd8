# Each running statement has a thread of its own.
#
# Before, statements shared the threads of libuv with the log. As many slow queries as there were threads stopped all commits.
include 'src/server.h', 'hooks/statements/statement_threads.h';
change 'src/server.h', qr/(?=\tbool running; )/, "\tstruct finished_work finished_work;\n";
change 'src/server.c', qr/(?=\td->raft\.data = d;\n)/, "\tfinished_work_init(&d->finished_work, &d->loop);\n";
change 'src/server.c', qr/\traft_uv_close\(&s->raft_io\);\n\K/, "\tfinished_work_close(&s->finished_work);\n";
include 'src/raft/uv_work.c', 'hooks/statements/statement_threads.h';
change 'src/raft/uv_work.c', qr/uv_queue_work(?=\()/, 'statement_threads_run';
1;
