// Library for LD_PRELOAD. Counts the syncs of a process, and makes a chosen one fail. Can also make reads fail.
//
// The watched file is the one whose path ends in ESEP_SHIM_WATCHES, by default the store's write-ahead log.
// The test shares the file ESEP_SHIM with the process. The file has seven 64-bit words:
//   0  number of syncs, of any file
//   1  number of syncs of the watched file
//   2  number of the sync in (1) that fails with EIO, without reaching the kernel; 0 for none
//   3  number of syncs of the watched file after the failed one, which reveals a program that retries
//   4  1 after a sync has failed
//   5  bytes written with pwrite to the watched file after the failed sync
//   6  1 + the offset in the watched file from which pread fails with EIO; 0 for none
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

static _Atomic unsigned long *words;
static const char *watched = "/store.sqlite-wal";

__attribute__((constructor)) static void open_words(void) {
    const char *path = getenv("ESEP_SHIM");
    if (!path) return;
    if (getenv("ESEP_SHIM_WATCHES")) watched = getenv("ESEP_SHIM_WATCHES");
    int descriptor = open(path, O_RDWR | O_CLOEXEC);
    if (descriptor < 0) return;
    void *map = mmap(0, 4096, PROT_READ | PROT_WRITE, MAP_SHARED, descriptor, 0);
    close(descriptor);
    if (map != MAP_FAILED) words = map;
}

static int is_watched(int descriptor) {
    char link[64], path[4096];
    snprintf(link, sizeof link, "/proc/self/fd/%d", descriptor);
    ssize_t length = readlink(link, path, sizeof path - 1);
    if (length < 0) return 0;
    path[length] = 0;
    size_t tail = strlen(watched);
    return (size_t)length > tail && strcmp(path + length - tail, watched) == 0;
}

static int count(int descriptor, int (*real)(int)) {
    if (!words) return real(descriptor);
    atomic_fetch_add(&words[0], 1);
    if (!is_watched(descriptor)) return real(descriptor);
    unsigned long number = atomic_fetch_add(&words[1], 1) + 1;
    if (atomic_load(&words[4])) {
        atomic_fetch_add(&words[3], 1);
        return real(descriptor);
    }
    if (number == atomic_load(&words[2])) {
        atomic_store(&words[4], 1);
        errno = EIO;
        return -1;
    }
    return real(descriptor);
}

int fsync(int descriptor) {
    int (*real)(int) = (int (*)(int))dlsym(RTLD_NEXT, "fsync");
    return count(descriptor, real);
}

int fdatasync(int descriptor) {
    int (*real)(int) = (int (*)(int))dlsym(RTLD_NEXT, "fdatasync");
    return count(descriptor, real);
}

static void note_write(int descriptor, ssize_t written) {
    if (words && written > 0 && atomic_load(&words[4]) && is_watched(descriptor)) {
        atomic_fetch_add(&words[5], (unsigned long)written);
    }
}

ssize_t pwrite64(int descriptor, const void *bytes, size_t length, off64_t offset) {
    ssize_t (*real)(int, const void *, size_t, off64_t) =
        (ssize_t(*)(int, const void *, size_t, off64_t))dlsym(RTLD_NEXT, "pwrite64");
    ssize_t written = real(descriptor, bytes, length, offset);
    note_write(descriptor, written);
    return written;
}

static ssize_t read_at(const char *name, int descriptor, void *bytes, size_t length, off64_t offset) {
    unsigned long lost = words ? atomic_load(&words[6]) : 0;
    if (lost && (unsigned long)offset + length >= lost && is_watched(descriptor)) {
        errno = EIO;
        return -1;
    }
    ssize_t (*real)(int, void *, size_t, off64_t) = (ssize_t(*)(int, void *, size_t, off64_t))dlsym(RTLD_NEXT, name);
    return real(descriptor, bytes, length, offset);
}

ssize_t pread(int descriptor, void *bytes, size_t length, off_t offset) {
    return read_at("pread", descriptor, bytes, length, offset);
}

ssize_t pread64(int descriptor, void *bytes, size_t length, off64_t offset) {
    return read_at("pread64", descriptor, bytes, length, offset);
}
