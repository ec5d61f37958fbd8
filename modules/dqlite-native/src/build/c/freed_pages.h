#ifndef DQLITE4J_FREED_PAGES_H
#define DQLITE4J_FREED_PAGES_H

/* Called by a loop that frees pages, with the number that it has freed so far. Only a long loop returns memory to the system. */
void freed_pages_return(unsigned count);

#endif
