# A snapshot or backup of a database that VACUUM has just made smaller does not write beyond its list of pages.
#
# The list has the new size, but all pages of the old size were copied to it. This crashed the node.
change 'src/vfs.c', qr/for \(unsigned i = 0; i < f->database->n_pages\K(?=; i\+\+\) \{\n\t\tpages\[i\] = )/, ' && i < page_count';
1;
