#ifndef DQLITE4J_PROCESS_IDS_H
#define DQLITE4J_PROCESS_IDS_H

/* The IDs of the process and of the current thread. The system is asked once in each thread. */

#include <sys/types.h>

pid_t known_process_id(void);
pid_t known_thread_id(void);

#endif
