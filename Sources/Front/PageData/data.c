#include "PageData.h"

static const unsigned char esep_css[] = {
#embed "esep.css"
};
static const unsigned char esep_js[] = {
#embed "esep.js"
};
static const unsigned char session_js[] = {
#embed "session.js"
};
static const unsigned char icon_svg[] = {
#embed "icon.svg"
};
static const unsigned char sentences_txt[] = {
#embed "sentences.txt"
};
static const unsigned char names_txt[] = {
#embed "names.txt"
};

static const struct esep_page_file files[] = {
    {"esep.css", esep_css, sizeof esep_css},
    {"esep.js", esep_js, sizeof esep_js},
    {"session.js", session_js, sizeof session_js},
    {"icon.svg", icon_svg, sizeof icon_svg},
    {"sentences.txt", sentences_txt, sizeof sentences_txt},
    {"names.txt", names_txt, sizeof names_txt},
};

size_t esep_page_file_count(void) { return sizeof files / sizeof files[0]; }

struct esep_page_file esep_page_file_at(size_t position) { return files[position]; }
