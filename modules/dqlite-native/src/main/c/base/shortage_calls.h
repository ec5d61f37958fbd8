#ifndef DQLITE4J_SHORTAGE_CALLS_H
#define DQLITE4J_SHORTAGE_CALLS_H

/* Calls that need a file descriptor or memory, repeated as shortage_retries says. Those of libuv block. */

#include <lz4frame.h>
#include <uv.h>

int shortage_open(uv_fs_t *request, const char *path, int flags, int mode);
int shortage_mkstemp(uv_fs_t *request, const char *template);
int shortage_scandir(uv_fs_t *request, const char *directory);

int shortage_eventfd(unsigned value, int flags);
int shortage_memfd_create(const char *name, unsigned flags);

size_t shortage_create_compression(LZ4F_cctx **context);
size_t shortage_begin_compression(LZ4F_cctx *context, void *target, size_t capacity, const LZ4F_preferences_t *preferences);

#endif
