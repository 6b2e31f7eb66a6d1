// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/api/edge/http.h"
#include "server/api/limitedlog.h"

#include <optional>

namespace baton {

/// Which client certificates are accepted.
struct UnitRules {
    bool demanded = false;  ///< UseMutualTLS
    QStringList units;      ///< SSLValidOUs; compared as they are
    bool statusToo = false; ///< StatusOUVerify: the status path is not open either
};

/// Why a client with this certificate (null: none) is refused, as a sentence; empty when it is accepted.
QString whyNotEntering(const UnitRules &rules, const ClientCertificate *certificate);

/// Checks clients' certificates before a request is looked at any further. Main thread.
class CertificateGuard
{
public:
    CertificateGuard(UnitRules rules, const Clock &clock) : m_rules(std::move(rules)), m_log(clock) {}

    /// The answer (403) to a client whose certificate is not accepted; nothing for the others.
    std::optional<HttpReply> refusal(const HttpRequest &request, bool isStatus);
    /// Takes over SSLValidOUs and StatusOUVerify. UseMutualTLS changes only by a restart.
    void reconfigure(const UnitRules &rules);
    bool demands() const { return m_rules.demanded; }

private:
    UnitRules m_rules;
    LimitedLog m_log;
};

} // namespace baton
