# FTS5 fills a page of its index up to 60 KB at most, whatever the option pgsz says.
#
# A page may end a few bytes beyond pgsz, and its header has offsets of 16 bits. Near 64 KB they wrapped, which cut lists of positions.
change 'ext/fts5/fts5_config.c', 'pConfig->pgsz = pgsz;', 'pConfig->pgsz = MIN(pgsz, 60*1024);';
1;
