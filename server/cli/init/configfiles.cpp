// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/init/configfiles.h"

#include "server/config/reading/textfile.h"
#include "server/core/syncedfile.h"

#include <QDir>
#include <QTemporaryFile>
#include <cerrno>
#include <cstdio>
#include <grp.h>
#include <sys/stat.h>
#include <unistd.h>

namespace baton::init {

using namespace Qt::StringLiterals;

namespace {

constexpr auto kNewConfig = R"({"#": "All keys: baton config --print-sample. One of them: baton config --explain KEY",
    "ListenAddress": "127.0.0.1:3000"})";

struct FileAccess {
    uid_t owner;
    gid_t group;
    mode_t mode;
};

FileAccess accessOf(const QString &path)
{
    struct stat status {
    };
    if (::stat(QFile::encodeName(path).constData(), &status) != 0)
        return {::geteuid(), ::getegid(), 0600};
    return {status.st_uid, status.st_gid, status.st_mode & 0777};
}

/// The packaged service reads root's files through the group baton. Any other service runs as the configuration's owner.
FileAccess serviceAccess(const ConfigFile &config)
{
    const FileAccess own = accessOf(config.path);
    const group *service = own.owner == 0 ? ::getgrnam("baton") : nullptr;
    return service ? FileAccess{0, service->gr_gid, 0640} : FileAccess{own.owner, own.group, 0600};
}

Status writeWhole(const QString &path, const QByteArray &content, const FileAccess &access, bool replaces)
{
    QTemporaryFile file(path + u".XXXXXX"_s);
    const auto publish = replaces ? ::rename : ::link;
    if (file.open() && file.write(content) == content.size() && file.flush()
        && ::fchown(file.handle(), access.owner, access.group) == 0 && ::fchmod(file.handle(), access.mode) == 0
        && ::fsync(file.handle()) == 0
        && publish(QFile::encodeName(file.fileName()).constData(), QFile::encodeName(path).constData()) == 0)
        return syncNameOf(path);
    const QString cause = qt_error_string(errno);
    return Error{ErrorCode::Storage, u"Cannot write %1: %2. Fix that, and run baton init again."_s.arg(path, cause)};
}

QString defaultConfigPath()
{
    const QStringList places = defaultConfigFiles();
    for (const QString &place : places) {
        if (QFileInfo::exists(place))
            return place;
    }
    return ::geteuid() == 0 ? places.first() : places.last();
}

} // namespace

QString ConfigFile::credentialsPath() const
{
    return QFileInfo(path).dir().filePath(u"baton-topology.cnf"_s);
}

QString ConfigFile::replicationPath() const
{
    const QString &configured = settings.replicationCredentialsConfigFile;
    return configured.isEmpty() ? QFileInfo(path).dir().filePath(u"baton-replication.cnf"_s) : configured;
}

Result<ConfigFile> openConfig(const QString &named)
{
    const QFileInfo file(named.isEmpty() ? defaultConfigPath() : named);
    ConfigFile config;
    config.exists = file.exists();
    config.path = config.exists ? file.canonicalFilePath()
        : file.isSymLink()      ? file.symLinkTarget()
                                : file.absoluteFilePath();
    config.content = kNewConfig;
    const QFileInfo directory(QFileInfo(config.path).path());
    if (!directory.isDir())
        return Error{
            ErrorCode::NotFound,
            u"There is no directory %1. Create it, or name another file with -config."_s.arg(directory.filePath())};
    if (!directory.isWritable() || (config.exists && !file.isWritable()))
        return Error{
            ErrorCode::Forbidden,
            u"Cannot write %1. Run baton init with sudo, or name another file with -config."_s.arg(config.path)};
    if (config.exists) {
        BATON_TRY(settings, loadSettings({config.path}, QProcessEnvironment::systemEnvironment()));
        BATON_TRY(content, readSmallFile(config.path));
        config.settings = settings;
        config.content = content;
    }
    return config;
}

Status saveCredentials(const ConfigFile &config, const QString &path, const QString &text)
{
    return writeWhole(path, text.toUtf8(), serviceAccess(config), false);
}

Result<QString> saveConfig(const ConfigFile &config, const QString &text)
{
    const FileAccess access = config.exists ? accessOf(config.path) : serviceAccess(config);
    QString backup;
    if (config.exists) {
        if (readSmallFile(config.path).valueOr({}) != config.content)
            return Error{ErrorCode::Conflict, u"%1 was changed meanwhile. Run baton init again."_s.arg(config.path)};
        for (int number = 1; backup.isEmpty() || QFileInfo::exists(backup); ++number)
            backup = config.path + u".before-init."_s + QString::number(number);
        BATON_CHECK(writeWhole(backup, config.content, access, false));
    }
    BATON_CHECK(writeWhole(config.path, text.toUtf8(), access, config.exists));
    return backup;
}

Result<QString> readPassword(const QString &path, const QString &flag)
{
    const Result<QByteArray> bytes = readSmallFile(path);
    if (!bytes)
        return bytes.error().within(flag); // not the path, which may be the password itself
    return TextFile::decode(*bytes, u'a').text.section(u'\n', 0, 0);
}

} // namespace baton::init
