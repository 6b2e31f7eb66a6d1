// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>
#include <functional>

class QSettings;

namespace baton {

/// Passwords in the desktop's keyring (Secret Service or KWallet). The settings only name the accounts that have one, so that the
/// keyring, which may ask to be unlocked, is opened for no other. Main thread.
class Keyring final : public QObject
{
    Q_OBJECT

public:
    /// The settings outlive it.
    explicit Keyring(QSettings &settings) : m_settings(settings) {}

    /// The name of an entry.
    static QString accountOf(const QString &address, const QString &user)
    {
        return user + QStringLiteral(" @ ") + address;
    }

    bool holds(const QString &account) const { return accounts().contains(account); }
    void keep(const QString &account, const QString &password);
    /// `found` gets an empty text when the keyring does not tell. It is not called once `context` is destroyed.
    void read(const QString &account, const QObject *context, const std::function<void(const QString &)> &found);
    void forget(const QString &account);
    /// Deletes the passwords for all other services, of every user.
    void forgetAllBut(const QStringList &addresses);

Q_SIGNALS:
    /// A password could not be stored, read or deleted; `why` is in the keyring's words.
    void failed(const QString &why);

private:
    QStringList accounts() const;
    void note(const QString &account, bool isHeld);

    QSettings &m_settings;
};

} // namespace baton
