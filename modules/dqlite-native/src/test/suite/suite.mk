# Compiles the programs of dqlite's tests without Autotools. run-suite.sh has laid out source and libraries.

CC = $(ARCHITECTURE)-cc
CFLAGS = -std=gnu17 -O0 -g1 -w -pipe -fno-strict-aliasing -MMD -MP -D_GNU_SOURCE -DHAVE_LINUX_AIO_ABI_H -DLZ4_AVAILABLE \
	-DLZ4_ENABLED -DCHECKED_BUILD -DDQLITE_VERSION_BUILD_TAG='""' -DMUNIT_TEST_NAME_LEN=60 -Isource -iquote source/src -Isource/include \
	-Isource/src/dqlite4j -isystem work/libraries/include

# The words that dqlite's Makefile.am gives to one of its variables
listed = $(shell perl -0ne 's/\\\n//g; print "$$_ " for /^$(1) \+?=(.*)/mg' source/Makefile.am)
tests_of = $(sort $(patsubst %.c,objects/%.o,$(filter test/%,$(call listed,$(subst -,_,$(1))_SOURCES))))

programs := $(addprefix programs/,$(call listed,check_PROGRAMS))
engine := $(patsubst source/%.c,objects/%.o,$(wildcard $(addsuffix /*.c,source/src $(addprefix source/src/,lib client raft dqlite4j/* dqlite4j/hooks/*))))

all: $(programs)

# The engine has inline functions that can only be linked if they are inlined.
objects/%.o: source/%.c
	mkdir -p $(@D)
	$(CC) $(CFLAGS) $(if $(filter src/%,$*),-O1) -c -o $@ $<

libtest.a: $(call tests_of,libtest_la)
	rm -f $@
	ar qcs $@ $^

.SECONDARY:
.SECONDEXPANSION:
programs/%: $$(call tests_of,$$*) $(engine) libtest.a
	mkdir -p $(@D)
	$(CC) -o $@ $^ work/libraries/$(ARCHITECTURE)/*/*.o -lm -lpthread -ldl

-include $(shell find objects -name '*.d' 2>/dev/null)
