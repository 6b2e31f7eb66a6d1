// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/api/auth/certificateguard.h"

#include "server/api/reply.h"

#include <algorithm>

namespace baton {

using namespace Qt::StringLiterals;

QString whyNotEntering(const UnitRules &rules, const ClientCertificate *certificate)
{
    if (!rules.demanded)
        return {};
    if (certificate == nullptr)
        return u"This service is for clients who show a certificate; none was shown."_s;
    if (!certificate->trouble.isEmpty())
        return u"The client's certificate (%1) is not believed: %2"_s.arg(certificate->subject, certificate->trouble);
    const bool known = std::any_of(certificate->units.begin(), certificate->units.end(),
                                   [&rules](const QString &unit) { return rules.units.contains(unit); });
    if (known)
        return {};
    return certificate->units.isEmpty()
        ? u"The client's certificate (%1) names no organizational unit."_s.arg(certificate->subject)
        : u"The client's certificate (%1) is of %2, which is no organizational unit that may enter here."_s.arg(
            certificate->subject, certificate->units.join(u", "));
}

std::optional<HttpReply> CertificateGuard::refusal(const HttpRequest &request, bool isStatus)
{
    if (isStatus && !m_rules.statusToo)
        return std::nullopt;
    const QString why = whyNotEntering(m_rules, request.certificate.get());
    if (why.isEmpty())
        return std::nullopt;
    m_log.tell(u"HTTPS, %1: %2"_s.arg(request.peer.toString(), why));
    return textReply(403, why.toUtf8() + '\n');
}

void CertificateGuard::reconfigure(const UnitRules &rules)
{
    m_rules.units = rules.units;
    m_rules.statusToo = rules.statusToo;
}

} // namespace baton
