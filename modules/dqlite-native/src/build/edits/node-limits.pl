# A node has limits that the application sets, and messages that the application logs. Other edits use both.
include 'src/config.h', 'hooks/node/node_limits.h';
include 'src/config.h', 'base/notices.h';
change 'src/config.h', qr/(?=\tstruct logger logger; )/, "\tstruct node_limits limits;\n\tstruct notices notices;\n";
change 'src/config.c', qr/(?=\treturn 0;\n\}\n\nvoid config__close)/, "\tc->limits = (struct node_limits){ 0 };\n\tnotices_init(&c->notices);\n";
1;
