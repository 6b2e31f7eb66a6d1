// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/testmain.h"

#include "tests/support/virtualtime.h"

#include <csignal>
#include <map>

namespace baton::test {

struct RegisteredTest {
    QObject *(*create)();
    bool inVirtualTime;
};

static std::vector<RegisteredTest> &tests()
{
    static std::vector<RegisteredTest> list;
    return list;
}

bool registerTest(QObject *(*create)(), bool inVirtualTime)
{
    tests().push_back({create, inVirtualTime});
    return true;
}

} // namespace baton::test

namespace {

/// Where stores are made: nothing for a binary that does not ask for more than the default, SQLite. The part of a URL after
/// `#` is its name in the output.
QStringList backends()
{
    QStringList list = {qEnvironmentVariable("BATON_TEST_BACKEND")};
#ifdef BATON_TEST_EVERY_BACKEND
    list = QStringList{QString()}
        + qEnvironmentVariable("BATON_TEST_BACKENDS").split(QLatin1Char(' '), Qt::SkipEmptyParts);
#endif
    return list;
}

/// Qt Test leaves its handlers of fatal signals installed. In the next class they would call themselves for ever, and write gigabytes.
int runClass(QObject *test, int argc, char **argv)
{
    std::map<int, struct sigaction> before;
    for (const int number : {SIGABRT, SIGBUS, SIGFPE, SIGILL, SIGSEGV, SIGTERM, SIGINT})
        sigaction(number, nullptr, &before[number]);
    const int failed = QTest::qExec(test, argc, argv);
    for (const auto &[number, action] : before)
        sigaction(number, &action, nullptr);
    return failed;
}

void announce(const QString &backend)
{
    const QString name = backend.isEmpty() ? QStringLiteral("sqlite") : backend.section(QLatin1Char('#'), 1);
    std::printf("backend: %s\n", qPrintable(name));
    std::fflush(stdout);
}

} // namespace

/// Runs every registered class, or only those named by `BATON_TEST_CLASS` (comma-separated), on each backend; of `BATON_TEST_PARTS`
/// parts only the one numbered `BATON_TEST_PART`. Parts share the backends if there are several, so that no two use one server, and
/// otherwise the classes. Fails when nothing ran.
int main(int argc, char **argv)
{
    // The service must not die of SIGPIPE. Ignoring the signal is not enough here: Qt Test would catch it and have gdb
    // print every thread, which takes seconds each time.
    sigset_t pipes;
    sigemptyset(&pipes);
    sigaddset(&pipes, SIGPIPE);
    pthread_sigmask(SIG_BLOCK, &pipes, nullptr);
    QCoreApplication app(argc, argv);
    QCoreApplication::setApplicationName(QStringLiteral("baton-test"));
    const QStringList wanted = qEnvironmentVariable("BATON_TEST_CLASS").split(u',', Qt::SkipEmptyParts);
    const int parts = std::max(1, qEnvironmentVariableIntValue("BATON_TEST_PARTS"));
    const int part = qEnvironmentVariableIntValue("BATON_TEST_PART");
    int failed = 0;
    int ran = 0;
    const QStringList where = backends();
    const bool sharesBackends = where.size() > 1;
    for (const QString &backend : where) {
        if (sharesBackends && where.indexOf(backend) % parts != part)
            continue;
        qputenv("BATON_TEST_BACKEND", backend.toUtf8());
        if (sharesBackends)
            announce(backend);
        int number = 0;
        for (const auto &[create, inVirtualTime] : baton::test::tests()) {
            if (!sharesBackends && number++ % parts != part)
                continue;
            std::optional<baton::test::VirtualTime> time;
            if (inVirtualTime && backend.isEmpty()) // a backend on a server runs in real time
                time.emplace(qEnvironmentVariableIntValue("BATON_TEST_SEED"), [](baton::Duration) {});
            const std::unique_ptr<QObject> test(create());
            if (!wanted.isEmpty() && !wanted.contains(QString::fromLatin1(test->metaObject()->className())))
                continue;
            ++ran;
            failed += runClass(test.get(), argc, argv) == 0 ? 0 : 1;
        }
    }
    return ran > 0 && failed == 0 ? 0 : 1;
}
