// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/pagecache.h"

#include <QFile>
#include <map>
#include <mutex>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

namespace {

/// The first unsynced offset of each file, by device and inode.
struct UnsyncedFiles {
    std::mutex mutex;
    std::map<std::pair<dev_t, ino_t>, qint64> offsets;
};

UnsyncedFiles &unsyncedFiles()
{
    static auto *const files = new UnsyncedFiles; // SQLite may write while the program exits
    return *files;
}

int noteSync(int descriptor)
{
    struct stat file = {};
    if (fstat(descriptor, &file) != 0)
        return -1;
    UnsyncedFiles &files = unsyncedFiles();
    const std::lock_guard lock(files.mutex);
    files.offsets.erase({file.st_dev, file.st_ino});
    return 0;
}

} // namespace

// NOLINTBEGIN(readability-inconsistent-declaration-parameter-name): the C library's names are reserved
extern "C" {

ssize_t pwrite64(int descriptor, const void *bytes, size_t count, off64_t offset)
{
    if (struct stat file = {}; fstat(descriptor, &file) == 0) {
        UnsyncedFiles &files = unsyncedFiles();
        const std::lock_guard lock(files.mutex);
        qint64 &first = files.offsets.try_emplace({file.st_dev, file.st_ino}, offset).first->second;
        first = std::min<qint64>(first, offset);
    }
    return syscall(SYS_pwrite64, descriptor, bytes, count, offset);
}

int fsync(int descriptor)
{
    return noteSync(descriptor);
}

int fdatasync(int descriptor)
{
    return noteSync(descriptor);
}

} // extern "C"
// NOLINTEND(readability-inconsistent-declaration-parameter-name)

std::optional<qint64> baton::test::firstUnsyncedByte(const QString &path)
{
    struct stat file = {};
    if (stat(QFile::encodeName(path).constData(), &file) != 0)
        return std::nullopt;
    UnsyncedFiles &files = unsyncedFiles();
    const std::lock_guard lock(files.mutex);
    const auto found = files.offsets.find({file.st_dev, file.st_ino});
    return found == files.offsets.end() ? std::nullopt : std::optional(found->second);
}
