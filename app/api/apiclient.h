// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/feed/feedclient.h"
#include "model/base/phrasejson.h"

#include <QJsonValue>
#include <QNetworkReply>
#include <QPointer>
#include <QVariantMap>

class QNetworkAccessManager;

namespace baton {

enum class ApiMethod { Get, Post };

enum class ApiOutcome {
    Done,
    Refused,         ///< wrong user or password, a user who may only read, or a service that is read-only
    LeaderElsewhere, ///< this node does not lead, and the leader is to be asked
    Outdated,        ///< nothing was done: the confirmed plan would be another one by now, see `details`
    NotReached,      ///< no complete answer came; a request that was sent may have been carried out all the same
    Failed,          ///< the service says why, or something other than the service answered
};

struct ApiAnswer {
    ApiOutcome outcome = ApiOutcome::Failed;
    Phrase message; ///< the service's own words, else a description of the answer or error; in English
    /// What the answer is about; some errors have it, too. The whole answer of a reading route that has no envelope.
    QJsonValue details;
    QString warning{};   ///< what a change has left undone, in English
    QJsonValue reason{}; ///< the code and the arguments of `message`
};

/// What a request has besides its path.
struct ApiTerms {
    QList<std::pair<QString, QString>> query; ///< parameters, with any characters
    /// Replaces the client's own patience, for requests that are answered only when something has ended.
    std::optional<std::chrono::milliseconds> patience;
};
/// A query that QML gives as an object.
ApiTerms termsOf(const QVariantMap &query);

/// A request under way. Destroying or replacing it cancels the request: its answer is not delivered.
class ApiCall
{
public:
    ApiCall() = default;
    ApiCall(QNetworkReply &reply, QMetaObject::Connection answers);
    ApiCall(ApiCall &&other) noexcept;
    ApiCall &operator=(ApiCall other) noexcept;
    ~ApiCall();

private:
    QPointer<QNetworkReply> m_reply;
    QMetaObject::Connection m_answers;
};

/// The operations of one service, for every part of the console. It logs in as the feed does, and trusts the same
/// certificates: those of QSslConfiguration::defaultConfiguration(). Main thread.
class ApiClient
{
public:
    using Taker = std::function<void(const ApiAnswer &answer)>;

    /// `network` outlives it. `patience` is how long the service may be silent: a probe of a server that hangs takes as long
    /// as the service's read timeout, 10 s as shipped.
    ApiClient(QNetworkAccessManager &network, FeedTarget service,
              std::chrono::milliseconds patience = std::chrono::seconds(20));

    /// `path` is what follows `/api/`, one text for each part, with any characters. `take` is called once, later.
    [[nodiscard]] ApiCall ask(ApiMethod method, const QStringList &path, Taker take, const ApiTerms &terms = {}) const;

private:
    QNetworkAccessManager &m_network;
    FeedTarget m_service;
    std::chrono::milliseconds m_patience;
};

} // namespace baton
