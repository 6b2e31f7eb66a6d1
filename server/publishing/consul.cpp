// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/publishing/consul.h"

#include "server/publishing/jsonendpoint.h"
#include "server/publishing/keyvaluestore.h"

#include <QJsonArray>
#include <QJsonObject>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

bool isSocket(const QUrl &url)
{
    return url.scheme() == u"unix";
}

class Consul final : public KeyValueStore
{
public:
    explicit Consul(ConsulOptions options)
        : m_options(std::move(options))
        , m_endpoint(u"KV"_s, m_options.tls, kDestinationTimeout)
    {
        if (isSocket(m_options.url))
            m_endpoint.useSocket(m_options.url.path());
    }

    Result<QList<DestinationSpec>> branches() override
    {
        QList<DestinationSpec> specs;
        if (!m_options.distributes)
            return specs;
        BATON_TRY(reply, ask("GET", u"/v1/catalog/datacenters"_s, {}));
        if (reply.status != 200)
            return errorOf(reply);
        for (const QJsonValue name : reply.json.array())
            specs << consulDestination({m_options.url, m_options.token, m_options.tls, false, name.toString()});
        return specs;
    }

private:
    /// Consul's keys do not begin with a slash.
    static QString nameOf(const QString &key) { return key.startsWith(u'/') ? key.mid(1) : key; }

    static Error errorOf(const JsonEndpoint::Reply &reply)
    {
        if (reply.status != 403 && !reply.text.contains(u"Permission denied"))
            return reply.error();
        return {
            ErrorCode::Refused,
            u"%1; ConsulAclToken must be allowed to write below KVClusterMasterPrefix"_s.arg(reply.error().message)};
    }

    Result<JsonEndpoint::Reply> ask(const QByteArray &verb, const QString &path, QStringList query,
                                    const QJsonDocument &body = {})
    {
        if (!m_options.dataCenter.isEmpty())
            query << u"dc="_s + m_options.dataCenter;
        QUrl url = isSocket(m_options.url) ? QUrl() : m_options.url;
        url.setPath(url.path() + path, QUrl::DecodedMode);
        url.setQuery(query.join(u'&'));
        return m_endpoint.ask(verb, url, {{"X-Consul-Token", m_options.token}}, body);
    }

    Result<Reading> read(const QStringList &keys) override
    {
        BATON_TRY(reply, ask("GET", u"/v1/kv/"_s + nameOf(keys.first()), {u"recurse"_s, u"consistent"_s}));
        if (reply.status != 200 && reply.status != 404)
            return errorOf(reply);
        const QString slash = keys.first().startsWith(u'/') ? u"/"_s : QString();
        Reading found;
        for (const QJsonValue one : reply.json.array())
            found.insert(slash + one[u"Key"].toString(),
                         {QString::fromUtf8(QByteArray::fromBase64(one[u"Value"].toString().toLatin1())),
                          one[u"ModifyIndex"].toInteger()});
        return found;
    }

    Result<bool> write(const Pairs &pairs, const QString &guard, const Reading &before) override
    {
        QJsonArray operations;
        for (const auto &[key, text] : pairs) {
            QJsonObject operation{{u"Verb"_s, key == guard ? u"cas"_s : u"set"_s},
                                  {u"Key"_s, nameOf(key)},
                                  {u"Value"_s, QString::fromLatin1(text.toUtf8().toBase64())}};
            if (key == guard)
                operation.insert(u"Index", before.value(guard).version); // 0: it must not exist
            operations << QJsonObject{{u"KV"_s, operation}};
        }
        BATON_TRY(reply, ask("PUT", u"/v1/txn"_s, {}, QJsonDocument(operations)));
        if (reply.status == 409 && reply.text.contains(u"index is stale"))
            return false;
        return reply.status == 200 ? Result<bool>(true) : errorOf(reply);
    }

    const ConsulOptions m_options;
    JsonEndpoint m_endpoint;
};

} // namespace

DestinationSpec consulDestination(const ConsulOptions &options)
{
    const QString place =
        isSocket(options.url) ? options.url.path() : options.url.adjusted(QUrl::RemoveUserInfo).authority();
    return {options.dataCenter.isEmpty() ? u"Consul at "_s + place : u"Consul's data centre "_s + options.dataCenter,
            50s, [options] { return std::make_unique<Consul>(options); }};
}

} // namespace baton
