// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/session/recoverydossier.h"

#include "app/session/session.h"
#include "app/state/reading.h"

#include <QJsonArray>
#include <QJsonDocument>

namespace baton {

namespace {

QVariantList stepsOf(const QJsonArray &steps)
{
    const auto startOf = [](const QJsonValue &step) {
        return QDateTime::fromString(step[u"startedAt"].toString(), Qt::ISODateWithMs);
    };
    QVariantList list;
    QDateTime first;
    for (const QJsonValue step : steps) { // parallel steps are not recorded in the order of their starts
        if (const QDateTime began = startOf(step); began.isValid() && (!first.isValid() || began < first))
            first = began;
    }
    for (const QJsonValue step : steps) {
        const QDateTime began = startOf(step);
        list << QVariantMap{{QStringLiteral("kind"), step[u"kind"].toString()},
                            {QStringLiteral("targetKey"), keyText(step[u"target"])},
                            {QStringLiteral("otherKey"), keyText(step[u"other"])},
                            {QStringLiteral("state"), step[u"state"].toString()},
                            {QStringLiteral("outcome"), step[u"outcome"].toString()},
                            {QStringLiteral("unreachable"), step[u"unreachable"].toBool()},
                            {QStringLiteral("afterMs"), began.isValid() ? first.msecsTo(began) : 0},
                            {QStringLiteral("tookMs"), double(step[u"tookUs"].toInteger()) / 1000}};
    }
    return list;
}

QString htmlRow(const QStringList &cells, const QString &tag)
{
    QString row = QStringLiteral("<tr>");
    for (const QString &cell : cells)
        row += QStringLiteral("<%1>%2</%1>").arg(tag, cell.toHtmlEscaped());
    return row + QStringLiteral("</tr>\n");
}

} // namespace

void RecoveryDossier::ask(const QString &uid)
{
    m_call = {};
    if (uid != m_uid) {
        m_told = {};
        m_steps.clear();
        m_log.clear();
        reset();
    }
    m_uid = uid;
    m_message.clear();
    m_refusal = ui::Refusal::None;
    m_asking = false;
    const ApiClient *api = apiFor(*this);
    if (api && !uid.isEmpty()) {
        m_asking = true;
        m_call = api->ask(ApiMethod::Get, {QStringLiteral("v2"), QStringLiteral("recovery"), uid},
                          [this](const ApiAnswer &answer) { take(answer); });
    }
    Q_EMIT changed();
}

void RecoveryDossier::take(const ApiAnswer &answer)
{
    m_asking = false;
    m_message = answer.message;
    if (answer.outcome == ApiOutcome::Done) {
        m_told = answer.details.toObject();
        m_steps = stepsOf(m_told[u"steps"].toArray());
        m_log.clear();
        for (const QJsonValue line : m_told[u"audit"].toArray())
            m_log << line[u"Message"].toString();
    } else {
        m_refusal = refusalOf(answer.outcome);
    }
    Q_EMIT changed();
}

void RecoveryDossier::saveJson(const QString &name)
{
    write(name, QJsonDocument(m_told).toJson());
}

void RecoveryDossier::saveReport(const QString &name, const QString &title, const QStringList &facts,
                                 const QVariantList &rows)
{
    QString html =
        QStringLiteral("<!DOCTYPE html>\n<meta charset=\"utf-8\">\n<title>%1</title>\n"
                       "<style>body{font:11pt sans-serif;margin:2em}table{border-collapse:collapse}"
                       "th,td{border-bottom:1px solid #bbb;padding:3pt 8pt;text-align:left;vertical-align:top}"
                       "</style>\n<h1>%1</h1>\n")
            .arg(title.toHtmlEscaped());
    for (const QString &fact : facts)
        html += QStringLiteral("<p>%1</p>\n").arg(fact.toHtmlEscaped());
    html += QStringLiteral("<table>\n");
    for (qsizetype i = 0; i < rows.size(); ++i)
        html += htmlRow(rows.at(i).toStringList(), i == 0 ? QStringLiteral("th") : QStringLiteral("td"));
    html += QStringLiteral("</table>\n");
    for (const QString &line : std::as_const(m_log))
        html += QStringLiteral("<p>%1</p>\n").arg(line.toHtmlEscaped());
    write(name, html.toUtf8());
}

} // namespace baton
