// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
//
// bin/baton of the packages and the archive. It is linked statically, and runs the real program with the bundled dynamic loader and
// libraries. Nothing is passed through the environment, because hooks inherit that and must use the host's libraries.
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/auxv.h>
#include <sys/wait.h>
#include <unistd.h>

enum { CannotRun = 127, LoaderArguments = 8, PathSize = PATH_MAX + 32 };

static int fail(const char *path, const char *remedy)
{
    (void)fprintf(stderr, "baton: %s: %s. %s\n", path, strerror(errno), remedy);
    return CannotRun;
}

// Without /proc, as in a chroot, Qt looks for its plugins beside argv[0].
static char *nameWithin(const char *libraries, const char *called)
{
    static char path[PathSize + NAME_MAX];
    const char *slash = strrchr(called, '/');
    const char *name = slash ? slash + 1 : called;
    const int isLinked = strcmp(name, "orchestrator") == 0 || strcmp(name, "orchestrator-client") == 0;
    stpcpy(stpcpy(stpcpy(path, libraries), "/"), isLinked ? name : "baton");
    return path;
}

// A library that the host preloads may need a newer C library than the bundled one. Only a trial shows that.
static int failsWithPreloads(const char *loader, const char *libraries, const char *program)
{
    if (!getenv("LD_PRELOAD") && access("/etc/ld.so.preload", R_OK) != 0) // NOLINT(concurrency-mt-unsafe)
        return 0;
    void (*const inherited)(int) = signal(SIGCHLD, SIG_DFL); // if it is ignored, there is no status to wait for
    const pid_t child = fork();
    if (child == 0) {
        const int nowhere = open("/dev/null", O_WRONLY);
        for (int output = STDOUT_FILENO; output <= STDERR_FILENO; ++output) {
            if (nowhere < 0 || dup2(nowhere, output) < 0)
                close(output);
        }
        execl(loader, loader, "--library-path", libraries, program, "--version", (char *)NULL);
        _exit(CannotRun);
    }
    int status = 0;
    if (child > 0)
        waitpid(child, &status, 0);
    (void)signal(SIGCHLD, inherited);
    return status != 0;
}

int main(int argc, char **argv)
{
    char prefix[PATH_MAX];
    const int hasProc = realpath("/proc/self/exe", prefix) != NULL;
    if (!hasProc && !realpath((const char *)getauxval(AT_EXECFN), prefix)) // NOLINT(performance-no-int-to-ptr)
        return fail("/proc/self/exe", "Mount /proc.");
    for (int level = 0; level < 2; ++level) {
        char *slash = strrchr(prefix, '/');
        if (slash)
            *slash = '\0';
    }
    char libraries[PathSize];
    char loader[PathSize];
    char program[PathSize];
    stpcpy(stpcpy(libraries, prefix), "/lib/baton");
    // The kernel names the process after the loader's file, so that is called baton.
    stpcpy(stpcpy(loader, libraries), "/baton");
    stpcpy(stpcpy(program, libraries), "/baton.bin");

    // The loader would split the path at these characters, or expand it, and then use the host's libraries.
    if (strpbrk(libraries, ":;$")) {
        errno = EINVAL;
        return fail(libraries, "Move Baton to a directory without ':', ';' and '$' in its path.");
    }
    char **arguments = (char **)calloc((size_t)argc + LoaderArguments + 1, sizeof *arguments);
    if (!arguments)
        return fail(loader, "Free some memory.");
    // The program is the client if it is called orchestrator-client, so it gets the name that the launcher was called by.
    char *const name = hasProc ? argv[0] : nameWithin(libraries, argv[0]);
    char *const module = failsWithPreloads(loader, libraries, program) ? "libbaton-nopreload.so" : "";
    char *const first[LoaderArguments] = {loader, "--library-path", libraries, "--audit",
                                          module, "--argv0",        name,      program};
    for (int i = 0; i < LoaderArguments; ++i)
        arguments[i] = first[i];
    for (int i = 1; i < argc; ++i)
        arguments[LoaderArguments + i - 1] = argv[i];
    execv(loader, arguments);
    const int status =
        fail(loader, "Keep bin and lib of the archive together; link to bin/baton instead of copying it.");
    free((void *)arguments);
    return status;
}
