# The leader always sends whole pages.
change 'src/dqlite4j/change_entries.c', 'frames->n_pages > MOST_CHANGED_PAGES', 'frames->n_pages > 0';
1;
