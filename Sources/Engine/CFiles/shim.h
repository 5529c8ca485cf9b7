#pragma once
#include <linux/stat.h>
#include <stdint.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <sys/vfs.h>
#include <unistd.h>

// renameat2(2) with RENAME_NOREPLACE, by its number as well. Returns 0, or -1 with errno.
static inline int esep_rename_new(const char *from, const char *to) {
    const int relative_to_working_directory = -100;
    const unsigned int no_replace = 1;
    return (int)syscall(
        SYS_renameat2, relative_to_working_directory, from, relative_to_working_directory, to, no_replace);
}

// statx(2) by its number: the C library declares it for _GNU_SOURCE alone, which a module cannot ask for.
//
// Fills in a file's inode, and when it was made and last written, in nanoseconds since 1970; 0 for a birth that the
// file system does not keep. Returns 0, or -1 with errno.
static inline int esep_file_place(const char *path, uint64_t *inode, uint64_t *born, uint64_t *written) {
    struct statx found;
    memset(&found, 0, sizeof found);
    const int relative_to_working_directory = -100, follow_no_link = 0x100;
    long code = syscall(
        SYS_statx, relative_to_working_directory, path, follow_no_link, STATX_INO | STATX_MTIME | STATX_BTIME, &found);
    if (code != 0) return -1;
    *inode = found.stx_ino;
    *born = found.stx_mask & STATX_BTIME
        ? (uint64_t)found.stx_btime.tv_sec * 1000000000u + found.stx_btime.tv_nsec : 0;
    *written = (uint64_t)found.stx_mtime.tv_sec * 1000000000u + found.stx_mtime.tv_nsec;
    return 0;
}

// Fills in the kind of a path's file system (`f_type`) and its identity (`f_fsid`). Returns 0, or -1 with errno.
static inline int esep_file_system(const char *path, uint64_t *kind, uint64_t *identity) {
    struct statfs found;
    if (statfs(path, &found) != 0) return -1;
    *kind = (uint32_t)found.f_type;
    memcpy(identity, &found.f_fsid, sizeof *identity);
    return 0;
}

// The system writes no image of this process's memory: neither to a file nor to a program that waits for such images.
// (prctl(2) takes a varying number of arguments, which Swift does not call.)
static inline void esep_forbid_core_dumps(void) {
    struct rlimit none = {0, 0};
    setrlimit(RLIMIT_CORE, &none);
    prctl(PR_SET_DUMPABLE, 0, 0, 0, 0);
}

int sqlite3_config(int option, ...);

// SQLite counts no memory in this process. Without effect after the first use of SQLite. (`sqlite3_config` takes a
// varying number of arguments, too.)
static inline void esep_leave_sqlite_memory_uncounted(void) {
    const int memory_status = 9;
    sqlite3_config(memory_status, 0);
}

// Sets both thresholds of malloc, which also stops it from raising them.
static inline void esep_fix_malloc_thresholds(int trim_bytes, int map_bytes) {
    extern int mallopt(int parameter, int value);
    const int trim_threshold = -1, mmap_threshold = -3;
    mallopt(trim_threshold, trim_bytes);
    mallopt(mmap_threshold, map_bytes);
}

// Returns the free pages inside all arenas of malloc to the system.
static inline void esep_trim_malloc(void) {
    extern int malloc_trim(size_t pad);
    malloc_trim(0);
}
