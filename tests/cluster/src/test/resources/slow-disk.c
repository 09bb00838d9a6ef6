/* Loaded with LD_PRELOAD by Bottleneck. Limits writes to the segments of the topic "load" to 1 MB/s. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <stdio.h>
#include <string.h>
#include <sys/uio.h>
#include <unistd.h>

static ssize_t delayed(int fd, ssize_t bytes) {
    char link[64], path[4096] = {0};
    if (bytes >= 512) {
        snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
        if (readlink(link, path, sizeof path - 1) > 0 && strstr(path, "/load-0/") && strstr(path, ".log")) {
            usleep(bytes);
        }
    }
    return bytes;
}

#define REAL(name) ((__typeof__(&name)) dlsym(RTLD_NEXT, #name))

ssize_t write(int fd, const void *bytes, size_t count) {
    return delayed(fd, REAL(write)(fd, bytes, count));
}

ssize_t writev(int fd, const struct iovec *parts, int count) {
    return delayed(fd, REAL(writev)(fd, parts, count));
}

ssize_t pwrite64(int fd, const void *bytes, size_t count, off64_t position) {
    return delayed(fd, REAL(pwrite64)(fd, bytes, count, position));
}
