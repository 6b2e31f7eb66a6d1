// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/models/storemodel.h"
#include "app/state/facts.h"

namespace baton {

/// One problem of the service's assessment. Without one: a finding, or a problem of a server that no finding names.
struct Trouble {
    QString id; ///< the server's key and the code
    ServerFacts facts;
    QString cluster, clusterAlias;
    ui::Severity::Value severity = ui::Severity::Notice; ///< higher only for a `problem`
    bool counts = false; ///< no downtime silences it, and it is not only about the structure
    QString code, codes, sentence, why, remedy;
    ui::Gate::Value gate = ui::Gate::None;
    QString gateWhy, gateRemedy;
    QVariant sentencePhrase, gateWhyPhrase, gateRemedyPhrase; ///< see KnownFinding
    MaybeMs since;
    QJsonObject problem; ///< of the assessment; empty for a downtime, and with a service that makes none
    bool isSilenced() const { return facts.downtimed && !counts; }
    friend bool operator==(const Trouble &, const Trouble &) = default;
};

/// Whether servers in downtime are listed although no finding names them.
enum class Downtimed { Omitted, Listed };
/// All problems of a cluster or of the whole fleet; worst first, then by cluster and server.
QList<Trouble> troublesOf(Store &store, const QString &cluster = {}, Downtimed downtimed = Downtimed::Omitted);

/// The list of problems. Roles: app/README.md.
class FindingsModel : public StoreModel
{
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(QString cluster READ cluster WRITE setCluster NOTIFY clusterChanged)
    Q_PROPERTY(QString server READ server WRITE setServer NOTIFY serverChanged)
    Q_PROPERTY(bool unrecovered READ unrecovered WRITE setUnrecovered NOTIFY unrecoveredChanged)
    Q_PROPERTY(QStringList silencedBy READ silencedBy WRITE setSilencedBy NOTIFY silencedByChanged)

public:
    FindingsModel();
    int rowCount(const QModelIndex &parent) const override { return parent.isValid() ? 0 : int(m_rows.size()); }
    QVariant data(const QModelIndex &index, int role) const override;

    QString cluster() const { return m_cluster; }
    void setCluster(const QString &cluster);
    /// Lists only the problems of the server with this key; all when empty.
    QString server() const { return m_server; }
    void setServer(const QString &key);
    /// Whether only failures are listed from which Baton could recover and does not.
    bool unrecovered() const { return m_unrecovered; }
    void setUnrecovered(bool unrecovered);
    /// Lists only the problems that a downtime of these servers would silence; all when not set.
    QStringList silencedBy() const { return m_silencedBy.value_or(QStringList()); }
    void setSilencedBy(const QStringList &keys);

Q_SIGNALS:
    void clusterChanged();
    void serverChanged();
    void unrecoveredChanged();
    void silencedByChanged();

protected:
    void refresh(const Changes &changes) override;
    void reread();

private:
    QList<Trouble> silenced() const;
    virtual QList<Trouble> shown();

    QString m_cluster, m_server;
    bool m_unrecovered = false;
    std::optional<QStringList> m_silencedBy;
    QList<Trouble> m_rows;
};

} // namespace baton
