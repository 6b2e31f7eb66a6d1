// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/publishing/etcd.h"

#include "server/publishing/jsonendpoint.h"
#include "server/publishing/keyvaluestore.h"

#include <QJsonArray>
#include <QJsonObject>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

class Etcd final : public KeyValueStore
{
public:
    explicit Etcd(EtcdOptions options)
        : m_options(std::move(options))
        , m_endpoint(u"KV"_s, m_options.tls, kDestinationTimeout)
    {
    }

private:
    static QString encoded(const QString &text) { return QString::fromLatin1(text.toUtf8().toBase64()); }
    static QString decoded(const QJsonValue &value)
    {
        return QString::fromUtf8(QByteArray::fromBase64(value.toString().toLatin1()));
    }

    Result<QJsonObject> post(const QString &path, const QJsonObject &body)
    {
        QUrl url = m_options.members.at(m_member);
        url.setPath(url.path() + path);
        BATON_TRY(reply, m_endpoint.ask("POST", url, {{"Authorization", m_token}}, QJsonDocument(body)));
        if (reply.status == 200)
            return reply.json.object();
        if (const QString said = reply.json[u"message"].toString(); !said.isEmpty())
            reply.text = said;
        if (reply.text.contains(u"CommonName"))
            reply.text =
                u"with authentication enabled, etcd's JSON gateway refuses a client certificate that has a common "
                "name; use one without a CN as KVSSLCertFile, with EtcdUser and EtcdPassword"_s;
        else if (reply.text.contains(u"user name") || reply.text.contains(u"auth") || reply.status == 403)
            reply.text +=
                u"; check EtcdUser, EtcdPassword and the user's permission to write below KVClusterMasterPrefix"_s;
        return reply.error();
    }

    Result<QJsonObject> transactAtMember(const QJsonObject &transaction)
    {
        if (!m_token.isEmpty()) {
            const Result<QJsonObject> done = post(u"/v3/kv/txn"_s, transaction);
            if (done.ok() || done.error().native == 0)
                return done;
            m_token.clear(); // it may have expired
        }
        if (!m_options.user.isEmpty()) {
            BATON_TRY(
                login,
                post(u"/v3/auth/authenticate"_s, {{u"name"_s, m_options.user}, {u"password"_s, m_options.password}}));
            m_token = login[u"token"].toString();
        }
        return post(u"/v3/kv/txn"_s, transaction);
    }

    /// At the first member that answers. Repeating a write elsewhere is safe, because it has a condition.
    Result<QJsonObject> transact(const QJsonObject &transaction)
    {
        for (qsizetype left = m_options.members.size() - 1;; --left) {
            const Result<QJsonObject> done = transactAtMember(transaction);
            if (done.ok() || done.error().code == ErrorCode::Refused)
                return done;
            m_member = (m_member + 1) % m_options.members.size();
            if (left == 0)
                return done;
        }
    }

    Result<Reading> read(const QStringList &keys) override
    {
        QJsonArray ranges;
        for (const QString &key : keys)
            ranges << QJsonObject{{u"request_range"_s, QJsonObject{{u"key"_s, encoded(key)}}}};
        BATON_TRY(reply, transact({{u"success"_s, ranges}}));
        Reading found;
        for (const QJsonValue response : reply.value(u"responses").toArray()) {
            // The gateway writes numbers of 64 bits as texts.
            for (const QJsonValue one : response[u"response_range"][u"kvs"].toArray())
                found.insert(decoded(one[u"key"]),
                             {decoded(one[u"value"]), one[u"mod_revision"].toString().toLongLong()});
        }
        return found;
    }

    Result<bool> write(const Pairs &pairs, const QString &guard, const Reading &before) override
    {
        QJsonArray puts;
        for (const auto &[key, text] : pairs)
            puts << QJsonObject{{u"request_put"_s, QJsonObject{{u"key"_s, encoded(key)}, {u"value"_s, encoded(text)}}}};
        const QJsonObject unchanged{{u"key"_s, encoded(guard)},
                                    {u"target"_s, u"MOD"_s},
                                    {u"result"_s, u"EQUAL"_s},
                                    {u"mod_revision"_s, QString::number(before.value(guard).version)}};
        BATON_TRY(reply, transact({{u"compare"_s, QJsonArray{unchanged}}, {u"success"_s, puts}}));
        return reply.value(u"succeeded").toBool();
    }

    const EtcdOptions m_options;
    JsonEndpoint m_endpoint;
    qsizetype m_member = 0; ///< the one that answered last
    QString m_token;
};

} // namespace

DestinationSpec etcdDestination(const EtcdOptions &options)
{
    QStringList places;
    for (const QUrl &member : options.members)
        places << member.adjusted(QUrl::RemoveUserInfo).authority();
    return {u"etcd at "_s + places.join(u','), 50s, [options] { return std::make_unique<Etcd>(options); }};
}

} // namespace baton
