#ifndef DQLITE4J_RECOUNT_H
#define DQLITE4J_RECOUNT_H

struct page_file;

/*
 * In a checked build, counts the users of every slot anew, and compares all counts of the file with what it finds. It holds the
 * lock meanwhile, so other threads may be at any step of their work. In a release, it does nothing.
 */
void recount_slots(struct page_file *file);

#endif
