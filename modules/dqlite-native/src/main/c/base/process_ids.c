#include "process_ids.h"

#include <sys/syscall.h>
#include <unistd.h>

pid_t known_process_id(void)
{
	static _Thread_local pid_t id;
	if (id == 0) {
		id = getpid();
	}
	return id;
}

pid_t known_thread_id(void)
{
	static _Thread_local pid_t id;
	if (id == 0) {
		id = (pid_t)syscall(SYS_gettid);
	}
	return id;
}
