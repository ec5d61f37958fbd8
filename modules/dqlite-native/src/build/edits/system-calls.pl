# The IDs of a thread and of the process are requested from the system only once.
#
# The engine records its last steps in memory, in case it ends the process, and requested the IDs for each step. A point select
# has more than twenty steps.
include 'src/tracing.c', 'base/process_ids.h';
change 'src/tracing.c', qr/return \K\(pid_t\)syscall\(SYS_gettid\)/, 'known_thread_id()';
include 'src/lib/sm.c', 'base/process_ids.h';
change 'src/lib/sm.c', qr/\.pid = \Kgetpid\(\)/, 'known_process_id()';
1;
