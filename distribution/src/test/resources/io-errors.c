/*
 * Preloaded into a node, makes calls on its files fail. The file that IO_ERRORS names holds the order, and without it nothing fails:
 *
 *     CALLS ERRNO PERCENT PATH        such as: write,sync 5 100 /data/store/
 *
 * CALLS are of open, create (an open that may make a file), read, write, sync, rename and unlink. They fail for files whose path contains PATH. With ERRNO 0 they succeed after half a second.
 * With a negative one the process dies before the call: by a power cut that keeps the file system's journal (-1) or loses it (-2), or by a kill (-3).
 * The order "clone 11 100 /" refuses new threads.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <linux/fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/random.h>
#include <unistd.h>

#define EXT4_IOC_SHUTDOWN 0x8004587D
#define KILL_ONLY 3

static void crash(char *path, unsigned how) {
    *strrchr(path, '/') = 0;
    FILE *disk = fopen(path, "re");
    if (disk && how != KILL_ONLY) ioctl(fileno(disk), EXT4_IOC_SHUTDOWN, &how);
    kill(getpid(), SIGKILL);
}

/* The file is given by its name, or else by its descriptor. */
static int fails(const char *call, const char *name, int descriptor) {
    char calls[64], part[256], link[32], target[512] = "";
    int error, percent, before = errno;
    FILE *order = fopen(getenv("IO_ERRORS"), "re");
    errno = before;
    if (!order) return 0;
    int fields = fscanf(order, "%63s %d %d %255s", calls, &error, &percent, part);
    fclose(order);
    if (fields != 4 || !(strstr(calls, call) || (!strcmp(call, "create") && strstr(calls, "open")))) return 0;
    snprintf(link, sizeof link, "/proc/self/fd/%d", descriptor);
    if (!name && readlink(link, target, sizeof target - 1) < 0) return 0;
    unsigned short chance;
    if (!strstr(name ? name : target, part) || getrandom(&chance, sizeof chance, 0) < 0 || chance % 100 >= percent) return 0;
    if (error < 0) crash(part, -error);
    if (error == 0) usleep(500000);
    errno = error;
    return error != 0;
}

#define WRAP(type, function, call, name, descriptor, parameters, arguments)   \
    type function parameters {                                                \
        static type(*real) parameters;                                        \
        if (!real) real = dlsym(RTLD_NEXT, #function);                        \
        return fails(call, name, descriptor) ? (type)FAILED : real arguments; \
    }

#define FAILED -1
WRAP(int, open, flags & O_CREAT ? "create" : "open", path, -1, (const char *path, int flags, int mode), (path, flags, mode))
WRAP(int, open64, flags & O_CREAT ? "create" : "open", path, -1, (const char *path, int flags, int mode), (path, flags, mode))
WRAP(ssize_t, read, "read", NULL, file, (int file, void *bytes, size_t count), (file, bytes, count))
WRAP(ssize_t, pread, "read", NULL, file, (int file, void *bytes, size_t count, off_t at), (file, bytes, count, at))
WRAP(ssize_t, pread64, "read", NULL, file, (int file, void *bytes, size_t count, off_t at), (file, bytes, count, at))
WRAP(ssize_t, write, "write", NULL, file, (int file, const void *bytes, size_t count), (file, bytes, count))
WRAP(ssize_t, pwrite64, "write", NULL, file, (int file, const void *bytes, size_t count, off_t at), (file, bytes, count, at))
WRAP(int, fsync, "sync", NULL, file, (int file), (file))
WRAP(int, fdatasync, "sync", NULL, file, (int file), (file))
WRAP(int, rename, "rename", from, -1, (const char *from, const char *to), (from, to))
WRAP(int, unlink, "unlink", path, -1, (const char *path), (path))
#undef FAILED
#define FAILED NULL
WRAP(void *, opendir, "open", path, -1, (const char *path), (path))
#undef FAILED
#define FAILED errno
WRAP(int, pthread_create, "clone", "/", -1, (pthread_t *id, const pthread_attr_t *how, void *(*run)(void *), void *with), (id, how, run, with))
