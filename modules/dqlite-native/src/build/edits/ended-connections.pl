# A connection ends its prepared statements before it is closed.
#
# Otherwise, a statement that knows a virtual table kept the connection open, and the write lock of its transaction was never released.
change 'src/leader.c', qr/(?=#include "leader\.h"\n)/, "#include \"gateway.h\"\n";
change 'src/leader.c', qr/static struct exec \*leader_finalize\(struct leader \*leader\)\n\{.*?tracef\("leader close"\);\n\K/s,
	"\tstmt__registry_close(&((struct gateway *)leader->data)->stmts);\n";
1;
