// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/config/keys/settingsrows.h"
#include "server/config/keys/settingstext.h"
#include "server/config/reading/jsonreader.h"
#include "server/config/settings.h"
#include "tests/fuzz/fuzz.h"

#include <QJsonDocument>
#include <sys/mman.h>
#include <unistd.h>

using namespace baton;
using namespace baton::test;

/// A file that only this process can see; its path has no blanks.
class MemoryFile
{
public:
    explicit MemoryFile(const QByteArray &bytes) : m_descriptor(::memfd_create("config", MFD_CLOEXEC))
    {
        FUZZ_LAW(m_descriptor >= 0 && ::write(m_descriptor, bytes.constData(), size_t(bytes.size())) == bytes.size());
    }
    ~MemoryFile() { ::close(m_descriptor); }
    QString path() const { return QStringLiteral("/proc/self/fd/%1").arg(m_descriptor); }

private:
    const int m_descriptor;
};

/// What Qt's reader takes, ours takes too, but for what JSON forbids inside a text, and below a certain depth.
static void checkReader(const QByteArray &bytes)
{
    const auto ours = readJson(bytes);
    if (!ours.ok()) {
        FUZZ_LAW(!ours.error().message.isEmpty());
        QJsonParseError error;
        QJsonDocument::fromJson(bytes, &error);
        const auto says = [&ours](QStringView words) { return ours.error().message.contains(words); };
        const bool stricter =
            says(u"nested") || says(u"does not end on its line") || says(u"escape") || says(u"after '\\u'");
        FUZZ_LAW(error.error != QJsonParseError::NoError || stricter);
        return;
    }
    FUZZ_LAW(ours->line >= 1 && !ours->shown().isEmpty());
}

/// Numbers are within what their rows allow, and every value can be shown.
static void checkSettings(const Settings &settings)
{
    for (const SettingRow &row : settingRows()) {
        if (const auto *member = std::get_if<qint64 Settings::*>(&row.member))
            FUZZ_LAW(row.least == kAnyNumber || settings.**member >= row.least || !settings.isGiven(row.name()));
        const QString shown = valueText(row, settings);
        FUZZ_LAW(!shown.isEmpty());
        if (row.secret)
            FUZZ_LAW(shown == u"\"***\"" || shown == u"\"\"" || shown == u"[]" || shown == u"***");
    }
    for (const QString &key : settings.given)
        FUZZ_LAW(findSetting(key) != nullptr && settings.places.contains(key));
}

extern "C" int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const QByteArray bytes = inputBytes(data, size);
    // Files that a configuration names are read, and a host to listen on is looked up; an input must not make the fuzzer wait.
    if (bytes.contains("/dev") || bytes.contains("/proc") || bytes.toLower().contains("listenaddress"))
        return 0;
    checkReader(bytes);
    const MemoryFile file(bytes);
    QProcessEnvironment environment;
    environment.insert(QStringLiteral("HOME"), QStringLiteral("/nowhere"));
    const auto settings = loadSettings({file.path()}, environment);
    const FileCheck check = checkFiles({file.path()}, environment);
    if (!settings.ok()) {
        FUZZ_LAW(!settings.error().message.isEmpty() && !check.good);
        return 0;
    }
    checkSettings(*settings);
    const auto again = loadSettings({file.path(), file.path()}, environment);
    FUZZ_LAW(again.ok() && again->given == settings->given);
    return 0;
}
