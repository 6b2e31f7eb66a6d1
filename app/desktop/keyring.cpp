// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/desktop/keyring.h"

#include <QSettings>
#include <qt6keychain/keychain.h>

namespace baton {

static const QString kKeyringAccounts = QStringLiteral("session/inKeyring");

/// A job deletes itself when it has ended. It has no parent: the library's callbacks may come after the keyring is destroyed.
template<typename Job>
static Job *keyringJob(const QString &account)
{
    auto *job = new Job(QStringLiteral("baton-console"));
    job->setKey(account);
    return job;
}

QStringList Keyring::accounts() const
{
    return m_settings.value(kKeyringAccounts).toStringList();
}

void Keyring::note(const QString &account, bool isHeld)
{
    m_settings.sync(); // other consoles share the list
    QStringList all = accounts();
    all.removeAll(account);
    if (isHeld)
        all << account;
    m_settings.setValue(kKeyringAccounts, all);
    m_settings.sync();
}

void Keyring::keep(const QString &account, const QString &password)
{
    auto *job = keyringJob<QKeychain::WritePasswordJob>(account);
    job->setTextData(password);
    connect(job, &QKeychain::Job::finished, this, [this, job, account] {
        if (job->error() == QKeychain::NoError)
            note(account, true);
        else
            Q_EMIT failed(job->errorString());
    });
    job->start();
}

void Keyring::read(const QString &account, const QObject *context, const std::function<void(const QString &)> &found)
{
    auto *job = keyringJob<QKeychain::ReadPasswordJob>(account);
    connect(job, &QKeychain::Job::finished, this, [this, job, account] {
        if (job->error() == QKeychain::EntryNotFound)
            note(account, false);
        else if (job->error() != QKeychain::NoError)
            Q_EMIT failed(job->errorString());
    });
    connect(job, &QKeychain::Job::finished, context, [job, found] { found(job->textData()); });
    job->start();
}

void Keyring::forget(const QString &account)
{
    if (!holds(account))
        return;
    auto *job = keyringJob<QKeychain::DeletePasswordJob>(account);
    connect(job, &QKeychain::Job::finished, this, [this, job, account] {
        if (job->error() == QKeychain::NoError || job->error() == QKeychain::EntryNotFound)
            note(account, false);
        else
            Q_EMIT failed(job->errorString());
    });
    job->start();
}

void Keyring::forgetAllBut(const QStringList &addresses)
{
    for (const QString &account : accounts()) {
        const auto isFor = [&account](const QString &address) { return account.endsWith(accountOf(address, {})); };
        if (std::none_of(addresses.cbegin(), addresses.cend(), isFor))
            forget(account);
    }
}

} // namespace baton
