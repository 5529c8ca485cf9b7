#ifndef ESEP_PAGE_DATA_H
#define ESEP_PAGE_DATA_H

#include <stddef.h>

/// A file that is compiled into the program.
struct esep_page_file {
    const char *name;
    const unsigned char *bytes;
    size_t length;
};

size_t esep_page_file_count(void);

/// Returns the file at a position below the count.
struct esep_page_file esep_page_file_at(size_t position);

#endif
