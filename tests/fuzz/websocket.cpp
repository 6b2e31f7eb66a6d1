// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/api/edge/httpedge.h"
#include "server/api/feed/feedhub.h"
#include "tests/fuzz/fuzz.h"

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QLocalSocket>
#include <QWebSocket>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

using namespace baton;
using namespace baton::test;

namespace {

class FewWords final : public FeedSource
{
public:
    QByteArray snapshot(bool) const override { return R"("instances":[])"; }
    QByteArray change(const Event &) const override { return R"("kind":"none")"; }
};

/// The entrance of a service with its feed: what answers here is what answers there.
struct Entrance {
    Entrance()
        : edge(
            limits(),
            [](const HttpRequest &request, const Responder &to) {
                to.answer({200, "text/plain", request.body, {}});
            },
            [](const HttpRequest &request, const UpgradeVerdict &verdict) { verdict(judge(request)); },
            [this](std::unique_ptr<QWebSocket> socket) { hub.attach(std::move(socket)); })
    {
        file = QStringLiteral("/tmp/baton-fuzz-%1").arg(::getpid());
        FUZZ_LAW(edge.listenOnFile(file).ok());
    }
    static EdgeLimits limits()
    {
        EdgeLimits few;
        few.maxHeaderBytes = 2048;
        few.maxBodyBytes = 1024;
        return few;
    }
    static std::optional<HttpReply> judge(const HttpRequest &request)
    {
        if (request.head.path == "/api/v2/feed")
            return std::nullopt;
        return HttpReply{404, "text/plain", "no", {}};
    }

    FewWords words;
    FeedHub hub{1, words};
    QString file;
    HttpEdge edge;
};

constexpr char kHandshake[] = "GET /api/v2/feed HTTP/1.1\r\nHost: b\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"
                              "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n\r\n";

int connectedTo(const QString &file)
{
    const int descriptor = ::socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    sockaddr_un address{};
    address.sun_family = AF_UNIX;
    const QByteArray path = file.toLocal8Bit();
    std::copy(path.begin(), path.end(), address.sun_path);
    FUZZ_LAW(::connect(descriptor, reinterpret_cast<const sockaddr *>(&address), sizeof address) == 0);
    return descriptor;
}

/// Runs the loop until the service has closed the connection; what it said.
QByteArray answerOf(int descriptor)
{
    QByteArray said;
    QElapsedTimer timer;
    timer.start();
    while (true) {
        QCoreApplication::processEvents(QEventLoop::AllEvents, 10);
        char buffer[4096];
        const ssize_t size = ::read(descriptor, buffer, sizeof buffer);
        if (size > 0)
            said.append(buffer, size);
        else if (size == 0 || errno != EAGAIN)
            return said;
        FUZZ_LAW(timer.elapsed() < 15000);
    }
}

} // namespace

/// First byte: whether what follows are bytes behind a handshake, or all that is sent. Then the client says no more.
extern "C" int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static int argc = 1;
    static char name[] = "fuzz";
    static char *argv[] = {name, nullptr};
    static QCoreApplication application(argc, argv);
    static Entrance entrance;
    if (size == 0 || size > 8192)
        return 0;
    const QByteArray bytes =
        (data[0] % 2 == 0 ? QByteArray(kHandshake) : QByteArray()) + inputBytes(data + 1, size - 1);
    const int descriptor = connectedTo(entrance.file);
    FUZZ_LAW(::send(descriptor, bytes.constData(), size_t(bytes.size()), MSG_NOSIGNAL) == bytes.size());
    ::shutdown(descriptor, SHUT_WR);
    const QByteArray said = answerOf(descriptor);
    ::close(descriptor);
    FUZZ_LAW(said.isEmpty() || said.startsWith("HTTP/1.1 "));
    QElapsedTimer timer;
    timer.start();
    while (entrance.edge.connections() > 0) {
        QCoreApplication::processEvents(QEventLoop::AllEvents, 10);
        FUZZ_LAW(timer.elapsed() < 15000);
    }
    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    entrance.hub.publish(event::RecoveriesAcknowledged{}); // readers that are gone are forgotten at the next change
    return 0;
}
