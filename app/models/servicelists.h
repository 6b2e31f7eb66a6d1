// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/models/polledmodel.h"

// The lists that are read from the service's routes. Their rows: app/README.md.
namespace baton {

/// Who did what, newest first. `subject`: the words to search for.
class AuditModel : public PolledModel
{
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(bool hasMarks MEMBER m_hasMarks NOTIFY answerChanged)
    Q_PROPERTY(bool isWhole MEMBER m_isWhole NOTIFY answerChanged)

public:
    AuditModel() : PolledModel(15s) {}

private:
    Question question() const override;
    Rows read(const QJsonValue &told) override;
    void refresh(const Changes &changes) override;

    bool m_hasMarks = true, m_isWhole = true;
};

/// The sessions of the server `subject`.
class SessionsModel : public PolledModel
{
    Q_OBJECT
    QML_ELEMENT

public:
    SessionsModel() : PolledModel(2s) {}

private:
    Question question() const override { return {pathOfServer({QStringLiteral("sessions")}), ApiMethod::Post}; }
    Rows read(const QJsonValue &told) override;
};

/// The binary logs of the server `subject`, newest first.
class BinaryLogsModel : public PolledModel
{
    Q_OBJECT
    QML_ELEMENT

public:
    BinaryLogsModel() : PolledModel(10s) {}

private:
    Question question() const override { return {pathOfServer({QStringLiteral("binary-logs")})}; }
    Rows read(const QJsonValue &told) override;
};

/// The pools that have servers of the cluster `subject`, by name.
class PoolsModel : public PolledModel
{
    Q_OBJECT
    QML_ELEMENT

public:
    PoolsModel() : PolledModel(15s) {}

private:
    Question question() const override;
    Rows read(const QJsonValue &told) override;
};

/// Has the store completed with what the feed's summary has left out of the cluster `subject`. It has no rows.
class ClusterLoader : public baton::PolledModel
{
    Q_OBJECT
    QML_ELEMENT

public:
    ClusterLoader() : PolledModel(2s) {}

private:
    Question question() const override;
    Rows read(const QJsonValue &told) override;
};

/// The response of one endpoint, as `value`. It has no rows.
class ServiceValue : public baton::PolledModel
{
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(QStringList path MEMBER m_path NOTIFY requestChanged)
    Q_PROPERTY(QVariantMap query MEMBER m_query NOTIFY requestChanged)
    /// While the endpoint fails, `value` stays as it was.
    Q_PROPERTY(bool keepsValue MEMBER m_keepsValue NOTIFY requestChanged)
    Q_PROPERTY(QVariant value MEMBER m_value NOTIFY valueChanged)

public:
    ServiceValue();

Q_SIGNALS:
    void requestChanged();
    void valueChanged();

private:
    Question question() const override;
    Rows read(const QJsonValue &told) override;

    QStringList m_path;
    QVariantMap m_query;
    bool m_keepsValue = false;
    QVariant m_value = QVariant::fromValue(nullptr);
};

/// The jobs of the cluster `subject`, or with `*` of all clusters. The open ones come first.
class JobsModel : public baton::PolledModel
{
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(QString controlError MEMBER m_controlError NOTIFY controlErrorChanged)

public:
    JobsModel() : PolledModel(2s) {}
    /// `operation`: pause-job or resume-job.
    Q_INVOKABLE void control(const QString &operation, const QString &id);

Q_SIGNALS:
    void controlErrorChanged();

private:
    Question question() const override;
    Rows read(const QJsonValue &told) override;

    ApiCall m_control;
    QString m_controlError;
};

/// The nodes of the service.
class NodesModel : public PolledModel
{
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(QVariantMap clocks MEMBER m_clocks NOTIFY clocksChanged)

public:
    NodesModel() : PolledModel(3s) {}

Q_SIGNALS:
    void clocksChanged();

private:
    Question question() const override { return {{QStringLiteral("health")}}; }
    Rows read(const QJsonValue &told) override;
    void askClocks();

    QVariantMap m_clocks; ///< by a node's token: the milliseconds by which its clock is ahead of this machine's
    std::vector<ApiCall> m_clockCalls;
};

/// The settings of the connected node: those that are set or, with a `subject`, all that have these words.
class SettingsModel : public PolledModel
{
    Q_OBJECT
    QML_ELEMENT

public:
    SettingsModel() : PolledModel(15s) {}

private:
    Question question() const override { return {{QStringLiteral("v2"), QStringLiteral("settings")}, ApiMethod::Post}; }
    Rows read(const QJsonValue &told) override;
};

/// Lag and time of answer of the server `subject`, or of the servers of that cluster.
class CurvesModel : public PolledModel
{
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(bool ofCluster MEMBER m_ofCluster)
    Q_PROPERTY(int servers MEMBER m_servers NOTIFY answerChanged)
    Q_PROPERTY(double periodMs MEMBER m_periodMs NOTIFY answerChanged)
    Q_PROPERTY(double endMs MEMBER m_endMs NOTIFY answerChanged)

public:
    CurvesModel() : PolledModel(15s) {}

private:
    Question question() const override;
    Rows read(const QJsonValue &told) override;

    bool m_ofCluster = false;
    int m_servers = 0;
    double m_periodMs = 0, m_endMs = 0;
};

} // namespace baton
