# A follower closes its connection after each entry.
change 'src/fsm.c', qr/(?=\tsqlite3_free\(c->frames\.page_numbers\);\n\tsqlite3_free\(c->frames\.pages\);\n\treturn rv;)/, "\tfollower_close(db);\n";
1;
