// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/wiring/configurationreader.h"

#include "server/config/checks/servertlscheck.h"
#include "server/wiring/options.h"

#include <QDateTime>
#include <QProcessEnvironment>
#include <system_error>
#include <thread>

namespace baton {

static ConfigurationReading readNow(const QStringList &asked, const QString &extraFile,
                                    const std::optional<TlsFiles> &listener)
{
    const QDateTime now = QDateTime::currentDateTimeUtc();
    ConfigurationReading reading{loadSettings(asked, QProcessEnvironment::systemEnvironment(), extraFile), {}, {}};
    if (!reading.settings.ok())
        return reading;
    if (const Status supported = checkSupported(*reading.settings); !supported.ok()) {
        reading.settings = supported.error();
        return reading;
    }
    const ListenerCheck certificates = checkServerTls(*reading.settings, now);
    if (!certificates.good()) {
        reading.settings = Error{ErrorCode::InvalidArgument, certificates.problems.join(u'\n'), 0};
        return reading;
    }
    reading.warnings = certificates.warnings;
    if (listener)
        reading.listener = readTlsFiles(*listener, now);
    return reading;
}

ConfigurationReader::ConfigurationReader(std::chrono::milliseconds patience)
    : m_patience(patience)
    , m_finished([this](Finished finished) {
        if (finished.number == m_number && !m_questions.empty()) // not one that was given up
            finish(std::move(finished.reading));
    })
{
    m_timer.setSingleShot(true);
    QObject::connect(&m_timer, &QTimer::timeout, [this] {
        giveUp(
            QStringLiteral(
                "not read within %1 s, with the files named there; see whether a disk hangs, or one of them is a pipe")
                .arg(std::chrono::ceil<std::chrono::seconds>(m_patience).count()));
    });
}

void ConfigurationReader::read(const QStringList &asked, const QString &extraFile,
                               const std::optional<TlsFiles> &listener, Answer answer)
{
    m_questions.push_back({asked, extraFile, listener, std::move(answer)});
    if (m_questions.size() == 1)
        begin();
}

ConfigurationReader::~ConfigurationReader()
{
    if (m_end.valid())
        m_end.wait_for(std::chrono::seconds(1));
}

/// Reads in a detached thread: while it waits for a disk it cannot be ended, and joining it would wait as well.
void ConfigurationReader::begin()
{
    const Question &question = m_questions.front();
    m_timer.start(m_patience);
    std::promise<void> end;
    m_end = end.get_future();
    try {
        std::thread([number = ++m_number, asked = question.asked, extraFile = question.extraFile,
                     listener = question.listener, post = m_finished.poster(), end = std::move(end)]() mutable {
            post({number, readNow(asked, extraFile, listener)});
            end.set_value();
        }).detach();
    } catch (const std::system_error &error) {
        QMetaObject::invokeMethod(
            &m_timer,
            [this, why = QString::fromLocal8Bit(error.what())] {
                giveUp(QStringLiteral("cannot start a thread: ") + why);
            },
            Qt::QueuedConnection);
    }
}

void ConfigurationReader::finish(ConfigurationReading reading)
{
    m_timer.stop();
    const Answer answer = std::move(m_questions.front().answer);
    m_questions.pop_front();
    if (!m_questions.empty())
        begin();
    answer(std::move(reading));
}

void ConfigurationReader::giveUp(const QString &why)
{
    QStringList files = m_questions.front().asked;
    if (files.isEmpty())
        files = defaultConfigFiles();
    if (!m_questions.front().extraFile.isEmpty())
        files.append(m_questions.front().extraFile);
    finish({Error{ErrorCode::Timeout, QStringLiteral("%1: %2").arg(files.join(QStringLiteral(", ")), why), 0}, {}, {}});
}

} // namespace baton
