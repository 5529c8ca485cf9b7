// Library for LD_PRELOAD. Imitates a disk that hangs and a firewall that drops packets, for one process.
//
// While the file ESEP_STALL_SYNCS exists, no sync returns.
// While the file ESEP_STALL_STORES exists, no write to a database returns.
// While the file ESEP_STALL_PORT contains a port, all bytes that the process sends to this port are lost.
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <dlfcn.h>
#include <fcntl.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <sys/uio.h>
#include <unistd.h>

static const char *syncs, *stores, *port;

__attribute__((constructor)) static void read_paths(void) {
    syncs = getenv("ESEP_STALL_SYNCS");
    stores = getenv("ESEP_STALL_STORES");
    port = getenv("ESEP_STALL_PORT");
}

// Waits while the file exists, for ten minutes at most.
static void hang(const char *file) {
    for (int round = 0; round < 30000 && file && access(file, F_OK) == 0; round++) usleep(20000);
}

// SQLite writes with this function; the Raft log uses `pwrite`.
ssize_t pwrite64(int descriptor, const void *bytes, size_t length, off64_t offset) {
    hang(stores);
    return ((ssize_t(*)(int, const void *, size_t, off64_t))dlsym(RTLD_NEXT, "pwrite64"))(
        descriptor, bytes, length, offset);
}

static int sync_later(const char *name, int descriptor) {
    hang(syncs);
    return ((int (*)(int))dlsym(RTLD_NEXT, name))(descriptor);
}

int fsync(int descriptor) { return sync_later("fsync", descriptor); }

int fdatasync(int descriptor) { return sync_later("fdatasync", descriptor); }

static int is_blocked(int descriptor) {
    struct sockaddr_in peer;
    socklen_t length = sizeof peer;
    if (!port || getpeername(descriptor, (struct sockaddr *)&peer, &length) != 0) return 0;
    if (peer.sin_family != AF_INET) return 0;
    int file = open(port, O_RDONLY | O_CLOEXEC);
    if (file < 0) return 0;
    char text[8] = {0};
    ssize_t count = read(file, text, sizeof text - 1);
    close(file);
    return count > 0 && atoi(text) == ntohs(peer.sin_port);
}

ssize_t write(int descriptor, const void *bytes, size_t length) {
    if (is_blocked(descriptor)) return (ssize_t)length;
    return ((ssize_t(*)(int, const void *, size_t))dlsym(RTLD_NEXT, "write"))(descriptor, bytes, length);
}

ssize_t writev(int descriptor, const struct iovec *parts, int count) {
    if (!is_blocked(descriptor)) {
        return ((ssize_t(*)(int, const struct iovec *, int))dlsym(RTLD_NEXT, "writev"))(descriptor, parts, count);
    }
    size_t length = 0;
    for (int place = 0; place < count; place++) length += parts[place].iov_len;
    return (ssize_t)length;
}
