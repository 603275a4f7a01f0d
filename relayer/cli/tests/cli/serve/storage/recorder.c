/* Records a process's syncs, SQLite commits and HTTP responses, in the order in which they happen.
 *
 * Load it with LD_PRELOAD. It watches the files directly in the folder RECORDER_HOME, and adds a line for each event
 * to the file `events` in the folder RECORDER_OUTPUT. The data of the event on line N, from 0, is in the file `N`.
 */
#define _GNU_SOURCE
#include <dirent.h>
#include <dlfcn.h>
#include <fcntl.h>
#include <limits.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>

/* The header of a frame in SQLite's write-ahead log. Its second word is 0, except in the last frame of a commit. */
#define FRAME_HEADER_BYTES 24

static pthread_mutex_t events_lock = PTHREAD_MUTEX_INITIALIZER;
/* Keeps two copies of a file in order. It is separate, so that a response can overtake a sync that is under way. */
static pthread_mutex_t sync_lock = PTHREAD_MUTEX_INITIALIZER;
static unsigned event_count;

static FILE *open_output(const char *name) {
    char path[PATH_MAX];
    snprintf(path, sizeof path, "%s/%s", getenv("RECORDER_OUTPUT"), name);
    FILE *file = fopen(path, "ae");
    if (!file) abort();
    return file;
}

static void record(const char *kind, const char *name, const struct iovec *parts, size_t part_count) {
    char number[16];
    pthread_mutex_lock(&events_lock);
    snprintf(number, sizeof number, "%u", event_count++);
    FILE *data = open_output(number);
    for (size_t i = 0; i < part_count; i++) fwrite(parts[i].iov_base, 1, parts[i].iov_len, data);
    if (fclose(data)) abort();
    FILE *events = open_output("events");
    fprintf(events, "%s %s\n", kind, name);
    if (fclose(events)) abort();
    pthread_mutex_unlock(&events_lock);
}

/* Returns the name of a file in the watched folder, "" for that folder itself, and NULL for anything else. */
static const char *watched_name(int fd, char path[PATH_MAX]) {
    const char *home = getenv("RECORDER_HOME");
    char link[32];
    snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
    ssize_t length = readlink(link, path, PATH_MAX - 1);
    if (length < 0) return NULL;
    path[length] = '\0';
    if (strncmp(path, home, strlen(home))) return NULL;
    const char *rest = path + strlen(home);
    if (*rest == '\0') return rest;
    return *rest == '/' && !strchr(rest + 1, '/') ? rest + 1 : NULL;
}

/* Reads through the given descriptor, because closing another one would release SQLite's locks on the file. */
static struct iovec read_whole(int fd) {
    struct stat status;
    if (fstat(fd, &status)) abort();
    char *bytes = malloc(status.st_size + 1);
    ssize_t length = bytes ? pread(fd, bytes, status.st_size, 0) : -1;
    if (length < 0) abort();
    return (struct iovec){bytes, length};
}

static void record_file(int fd, const char *name) {
    struct iovec content = read_whole(fd);
    record("sync", name, &content, 1);
    free(content.iov_base);
}

/* The site replaces its other files by syncing a new file, renaming it, and syncing the folder. */
static void record_renamed_files(int folder_fd) {
    DIR *folder = opendir(getenv("RECORDER_HOME"));
    if (!folder) abort();
    for (struct dirent *entry; (entry = readdir(folder));) {
        const char *extension = strrchr(entry->d_name, '.');
        if (!extension || (strcmp(extension, ".json") && strcmp(extension, ".toml"))) continue;
        int fd = openat(folder_fd, entry->d_name, O_RDONLY | O_CLOEXEC);
        if (fd < 0) continue;
        record_file(fd, entry->d_name);
        close(fd);
    }
    closedir(folder);
}

static int sync_and_record(long call, int fd) {
    char path[PATH_MAX];
    const char *name = watched_name(fd, path);
    if (!name || (*name && !strstr(name, ".sqlite"))) return syscall(call, fd);
    pthread_mutex_lock(&sync_lock);
    /* A sync covers only the writes that came before it, and counts only once it has returned. */
    struct iovec content = *name ? read_whole(fd) : (struct iovec){NULL, 0};
    int result = syscall(call, fd);
    if (result == 0 && *name) record("sync", name, &content, 1);
    if (result == 0 && !*name) record_renamed_files(fd);
    free(content.iov_base);
    pthread_mutex_unlock(&sync_lock);
    return result;
}

int fsync(int fd) { return sync_and_record(SYS_fsync, fd); }

int fdatasync(int fd) { return sync_and_record(SYS_fdatasync, fd); }

ssize_t pwrite64(int fd, const void *bytes, size_t length, off64_t offset) {
    ssize_t (*next)(int, const void *, size_t, off64_t) = dlsym(RTLD_NEXT, "pwrite64");
    if (length == FRAME_HEADER_BYTES && memcmp((const char *)bytes + 4, "\0\0\0\0", 4)) {
        char path[PATH_MAX];
        const char *name = watched_name(fd, path);
        if (name && strstr(name, ".sqlite-wal")) record("commit", name, NULL, 0);
    }
    return next(fd, bytes, length, offset);
}

/* Runs before the bytes are sent, so that no client can have seen a response that isn't recorded. */
static void record_response(const struct iovec *parts, size_t count) {
    if (count > 0 && parts[0].iov_len >= 5 && !memcmp(parts[0].iov_base, "HTTP/", 5)) {
        record("response", "-", parts, count);
    }
}

ssize_t writev(int fd, const struct iovec *parts, int count) {
    record_response(parts, count);
    return syscall(SYS_writev, fd, parts, count);
}

ssize_t sendmsg(int fd, const struct msghdr *message, int flags) {
    record_response(message->msg_iov, message->msg_iovlen);
    return syscall(SYS_sendmsg, fd, message, flags);
}

ssize_t send(int fd, const void *bytes, size_t length, int flags) {
    record_response(&(struct iovec){(void *)bytes, length}, 1);
    return syscall(SYS_sendto, fd, bytes, length, flags, NULL, 0);
}
