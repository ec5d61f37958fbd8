# Tests that take one job of the thread pool to be done because another one is. On a busy machine they must wait for both.
change 'test/raft/integration/test_uv_append.c', qr/while \(!DirHasFile\(f->dir, "open-4"\)\K/, ' || DirHasFile(f->dir, "open-1")';
change 'test/raft/integration/test_uv_append.c', qr/^TEST\(append, counter,[^}]*\}\n\K/m, <<'C';
    while (DirHasFile(f->dir, "open-2")) {
        LOOP_RUN(1);
    }
C

# A handover lasts only milliseconds, and can be over before the test looks.
change 'test/integration/test_membership.c', qr/return server->dqlite->raft\.transfer != NULL\K/, ' || server->dqlite->raft.state != RAFT_LEADER';
1;
