// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/api/apiclient.h"
#include "app/models/storemodel.h"

namespace baton {

/// One change of a topology: its plan, the run and its end, and the undo. Nothing is changed before confirm().
/// Properties: app/README.md.
class PlannedChange : public QObject, public QQmlParserStatus, public StoreListener
{
    Q_OBJECT
    Q_INTERFACES(QQmlParserStatus)
    QML_ELEMENT
    Q_PROPERTY(int state READ state NOTIFY changed)
    Q_PROPERTY(bool open READ isOpen NOTIFY changed)
    Q_PROPERTY(bool confirmable READ isConfirmable NOTIFY changed)
    Q_PROPERTY(QString verb READ verb NOTIFY changed)
    Q_PROPERTY(QString serverKey READ serverKey NOTIFY changed)
    Q_PROPERTY(QString otherKey READ otherKey NOTIFY changed)
    Q_PROPERTY(int refusal READ refusal NOTIFY changed)
    Q_PROPERTY(QString message READ message NOTIFY changed)
    Q_PROPERTY(QVariant codedMessage READ codedMessage NOTIFY changed)
    Q_PROPERTY(QVariant summary READ summary NOTIFY changed)
    Q_PROPERTY(QVariant formerSummary READ formerSummary NOTIFY changed)
    Q_PROPERTY(QString method READ method NOTIFY changed)
    Q_PROPERTY(QVariantList otherMethods READ otherMethods NOTIFY changed)
    Q_PROPERTY(QVariantList steps READ steps NOTIFY changed)
    Q_PROPERTY(QVariantList differences READ differences NOTIFY changed)
    Q_PROPERTY(QVariant outageMs READ outageMs NOTIFY changed)
    Q_PROPERTY(QVariant measuredOutageMs READ measuredOutageMs NOTIFY changed)
    Q_PROPERTY(QVariantList candidates READ candidates NOTIFY changed)
    Q_PROPERTY(bool replacesMaster READ replacesMaster NOTIFY changed)
    Q_PROPERTY(double knownLoss READ knownLoss NOTIFY changed)
    Q_PROPERTY(QVariant unknownLoss READ unknownLoss NOTIFY changed)
    Q_PROPERTY(bool sent READ isSent NOTIFY changed)
    Q_PROPERTY(QVariantList warnings READ warnings NOTIFY changed)
    Q_PROPERTY(QString command READ command NOTIFY changed)
    Q_PROPERTY(QString nameToType READ nameToType NOTIFY changed)
    Q_PROPERTY(QJsonValue danger READ danger NOTIFY changed)
    Q_PROPERTY(QJsonValue afterwards READ afterwards NOTIFY changed)
    Q_PROPERTY(bool destroys READ destroys NOTIFY changed)
    Q_PROPERTY(QVariant undoes READ undoes NOTIFY changed)
    Q_PROPERTY(QVariant obstacle READ obstacle NOTIFY changed)
    Q_PROPERTY(QStringList confirmed READ confirmed NOTIFY changed)
    Q_PROPERTY(QStringList errors READ errors NOTIFY changed)
    Q_PROPERTY(QString remarks READ remarks NOTIFY changed)
    Q_PROPERTY(bool undone READ undone NOTIFY changed)
    Q_PROPERTY(bool undoable READ undoable NOTIFY changed)
    Q_PROPERTY(QVariant undoWhy READ undoWhy NOTIFY changed)

public:
    void classBegin() override {}
    void componentComplete() override;

    int state() const { return m_state; }
    bool isOpen() const { return m_state != ui::ChangeState::Idle; }
    bool isConfirmable() const { return m_state == ui::ChangeState::Ready || m_state == ui::ChangeState::Changed; }
    QString verb() const { return m_operation.value(0); }
    QString serverKey() const { return keyAt(1); }
    QString otherKey() const { return keyAt(3); }
    int refusal() const { return m_refusal; }
    QString message() const { return m_message; }
    QVariant codedMessage() const { return textForQml(m_message); }
    QVariant summary() const { return textForQml(m_plan.summary); }
    QVariant formerSummary() const { return textForQml(m_former.summary); }
    QString method() const { return m_plan.method; }
    QVariantList otherMethods() const;
    QVariantList steps() const;
    QVariantList differences() const;
    QVariant outageMs() const;
    QVariant measuredOutageMs() const;
    QVariantList candidates() const;
    bool replacesMaster() const;
    double knownLoss() const { return double(m_plan.knownLoss); }
    QVariant unknownLoss() const { return m_plan.unknownLoss ? textForQml(*m_plan.unknownLoss) : QVariant(); }
    bool isSent() const { return m_isSent; }
    QVariantList warnings() const;
    QString command() const;
    QString nameToType() const;
    QJsonValue danger() const { return m_plan.danger; }
    QJsonValue afterwards() const { return m_plan.afterwards; }
    bool destroys() const;
    QVariant undoes() const { return textForQml(m_undoes); }
    QVariant obstacle() const;
    QStringList confirmed() const { return m_confirmed; }
    QStringList errors() const { return m_run.errors; }
    /// What it has left undone besides its errors, such as killed sessions.
    QString remarks() const;
    bool undone() const { return m_run.undone; }
    bool undoable() const { return m_isUndoable; }
    QVariant undoWhy() const { return textForQml(m_undoWhy); }

    /// Asks for the plan of an operation, as Destinations::operationTo() gives it. Not while a change runs.
    Q_INVOKABLE void preview(const QStringList &operation);
    /// The same for a change of one server that keeps its place; `value`: the argument of the operation, if it has one.
    Q_INVOKABLE void previewOn(const QString &key, const QString &verb, const QString &value = {});
    /// Asks for the plan that puts a replica in its master's place, whatever the state of that master.
    Q_INVOKABLE void previewTakeoverBy(const QString &key)
    {
        previewSuccession(QStringLiteral("force-master-takeover"), key);
    }
    /// Asks for the plan by which its master hands over to a replica.
    Q_INVOKABLE void previewSwitchTo(const QString &key)
    {
        previewSuccession(QStringLiteral("graceful-master-takeover-auto"), key);
    }
    /// Asks for a new plan of the same operation.
    Q_INVOKABLE void again() { preview(QStringList(m_operation)); }
    /// Asks for the plan that undoes the last change of a server.
    Q_INVOKABLE void previewUndoOf(const QString &key);
    /// The same for this change.
    Q_INVOKABLE void undo() { previewOpposite(serverKey(), verb(), m_plan.summary); }
    /// Carries out exactly the plan that is shown. `typedName` has to equal nameToType, where there is one.
    Q_INVOKABLE void confirm(const QString &typedName = {});
    /// Forgets the change. Not while it runs.
    Q_INVOKABLE void close();

Q_SIGNALS:
    void changed();

protected:
    void refresh(const Changes &changes) override;

private:
    QString keyAt(qsizetype part) const;
    void previewSuccession(const QString &verb, const QString &key);
    void previewOpposite(const QString &key, const QString &verb, const Phrase &summary);
    void send(const QString &parameter, const QString &value, std::chrono::milliseconds patience,
              void (PlannedChange::*take)(const ApiAnswer &));
    void forget();
    void enter(ui::ChangeState::Value state);
    void fail(const ApiAnswer &answer, ui::ChangeState::Value state);
    void takePlan(const ApiAnswer &answer);
    void takeEnd(const ApiAnswer &answer);
    bool followRun();
    void askForRecord();
    void takeRecord(const QJsonObject &dossier);
    QVariantMap rowOf(const PlannedStep &step) const;
    void askForUndo();
    QStringList mastersNow() const;

    ApiCall m_call, m_undoCall, m_recordCall;
    QStringList m_operation; ///< path parts of the API
    ui::ChangeState::Value m_state = ui::ChangeState::Idle;
    ui::Refusal::Value m_refusal = ui::Refusal::None;
    Phrase m_message;
    QString m_warning;
    QJsonValue m_reason; ///< of the last refusal or failure
    KnownPlan m_plan, m_former;
    QStringList m_before;      ///< operations and recoveries known at confirmation: none of them is this change
    bool m_isSent = false;     ///< it was confirmed
    KnownOperation m_run;      ///< as last told by the feed; its uid is empty until then
    bool m_isRecorded = false; ///< m_run is from the record, which the feed does not overrule
    bool m_isUndoable = false;
    Phrase m_undoWhy, m_undoes;
    QStringList m_confirmed; ///< the hash of each plan that was sent to be carried out
    QStringList m_masters;   ///< the masters of the servers concerned when the undo was last asked for
};

} // namespace baton
