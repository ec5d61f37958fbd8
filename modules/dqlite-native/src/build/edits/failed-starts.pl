# A start that fails leaves no memory, thread or file descriptor behind.
#
# A node whose disk fails may try thousands of starts in one process.
change 'src/server.c', qr/"raft_init\(\): %s",.*?\Kgoto err;/s, 'goto err_after_raft_fsm_init;';
change 'src/server.c', qr/^err_after_vfs_init:\n\K/m, "\tsqlite3_vfs_unregister(&d->vfs);\n";
change 'src/raft/raft.c', qr/^err_after_callbacks_alloc:\n\K/m, "\tlogClose(r->log);\n";
change 'src/server.c', qr/"raft_start\(\): %s",.*?;\n\K/s, <<'C';
		uv_timer_stop(&d->startup);
		d->running = true;
		stopCb(&d->stop);
		uv_run(&d->loop, UV_RUN_DEFAULT);
C
change 'src/server.c', qr/\t\ttracef\("!taskReady"\);\n\K/, "\t\tpthread_join(t->thread, NULL);\n";
include 'src/server.c', 'hooks/node/unstarted_node.h';
change 'src/server.c', qr/(?=\traft_free\(d->listener\);\n\trv = sem_destroy)/, "\tunstarted_node_close(d);\n";
1;
