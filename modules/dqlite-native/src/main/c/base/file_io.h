#ifndef DQLITE4J_FILE_IO_H
#define DQLITE4J_FILE_IO_H

/* Reads and writes at a place in a file, whatever the system does in one call. Both block, and return 0 or an errno. */

#include <stddef.h>
#include <sys/types.h>

int file_write_all(int fd, const void *buffer, size_t size, off_t offset);

/* Gives ENODATA if the file is too short. */
int file_read_all(int fd, void *buffer, size_t size, off_t offset);

#endif
