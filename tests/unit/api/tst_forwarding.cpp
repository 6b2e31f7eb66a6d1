// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/api/edge/forwarding.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace Qt::StringLiterals;

class TstForwarding : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aRequestKeepsItsLoginAndLosesWhatConcernsThisNode()
    {
        HttpRequest request;
        request.head = std::get<RequestHead>(
            parseHead("POST /api/tag/a/1?tag=x%3Dy HTTP/1.1\r\nHost: follower\r\nAuthorization: Basic eDp5\r\nOrigin: "
                      "http://follower\r\nAccept-Encoding: gzip\r\nTransfer-Encoding: chunked\r\nCookie: a=b\r\n\r\n",
                      {}));
        request.body = "body";
        QCOMPARE(forwardedRequest(request, "leader:3000"),
                 "POST /api/tag/a/1?tag=x%3Dy HTTP/1.0\r\nhost: leader:3000\r\nauthorization: Basic eDp5\r\ncookie: "
                 "a=b\r\nx-baton-forwarded: 1\r\ncontent-length: 4\r\n\r\nbody"_ba);
    }

    void anAnswerComesBackWholeOrNotAtAll()
    {
        const QByteArray bytes = "HTTP/1.1 302 Found\r\nDate: now\r\nContent-Type: text/plain\r\nSet-Cookie: a=b; "
                                 "Path=/\r\nConnection: close\r\nContent-Length: 4\r\n\r\nbody";
        const Result<HttpReply> reply = forwardedReply(bytes);
        QVERIFY(reply.ok() && reply->status == 302 && reply->contentType == "text/plain" && reply->body == "body");
        QVERIFY(reply->fields == QList{std::pair("Set-Cookie"_ba, "a=b; Path=/"_ba)});
        for (qsizetype size = 0; size < bytes.size(); ++size)
            QVERIFY(!forwardedReply(bytes.first(size)).ok());
    }
};

BATON_TEST(TstForwarding)
#include "tst_forwarding.moc"
