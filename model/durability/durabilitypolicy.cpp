// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/durability/durabilitypolicy.h"

#include <QCryptographicHash>

namespace baton {

using namespace Qt::StringLiterals;

QString toString(DurabilityPolicy policy)
{
    return policy == DurabilityPolicy::Strict  ? u"strict"_s
        : policy == DurabilityPolicy::Lossless ? u"lossless"_s
                                               : u"unmanaged"_s;
}

std::optional<DurabilityPolicy> parseDurabilityPolicy(const QString &text)
{
    using enum DurabilityPolicy;
    for (const DurabilityPolicy policy : {Unmanaged, Lossless, Strict}) {
        if (toString(policy) == text)
            return policy;
    }
    return std::nullopt;
}

QString toString(FailureDomain domain)
{
    return domain == FailureDomain::Environment ? u"environment"_s
        : domain == FailureDomain::Host         ? u"host"_s
                                                : u"server"_s;
}

std::optional<FailureDomain> parseFailureDomain(const QString &text)
{
    for (const FailureDomain domain : {FailureDomain::Server, FailureDomain::Host, FailureDomain::Environment}) {
        if (toString(domain) == text)
            return domain;
    }
    return std::nullopt;
}

QString DurabilitySettings::digest() const
{
    QStringList words = acrossDataCenters;
    for (const auto &[filter, policy] : byFilter.asKeyValueRange())
        words << filter + u'\t' + toString(policy);
    for (const auto &[filter, domain] : failureDomains.asKeyValueRange())
        words << filter + u'\t' + toString(domain);
    const QByteArray hash = QCryptographicHash::hash(words.join(u'\n').toUtf8(), QCryptographicHash::Sha256);
    return QString::fromLatin1(hash.left(4).toHex());
}

} // namespace baton
