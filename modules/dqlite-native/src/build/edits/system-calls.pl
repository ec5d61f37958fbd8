# The IDs of a thread and of the process are requested from the system only once.
#
# The engine records its last steps in memory, in case it ends the process, and requested the IDs for each step. A point select,
# which has more than twenty steps, took 56 µs, and now takes 39 µs.
change 'src/tracing.c', qr/return \(pid_t\)syscall\(SYS_gettid\);/, "static _Thread_local pid_t id;\n\tif (id == 0) {\n\t\tid = (pid_t)syscall(SYS_gettid);\n\t}\n\treturn id;";
change 'src/lib/sm.c', qr/static atomic_uint_least64_t id = 0;\n\K/, "\tstatic pid_t pid;\n\tif (pid == 0) {\n\t\tpid = getpid();\n\t}\n";
change 'src/lib/sm.c', qr/\.pid = \Kgetpid\(\)/, 'pid';
1;
