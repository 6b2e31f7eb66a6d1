// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/api/format/openapi.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace baton {

namespace {

QString text(std::string_view view)
{
    return QString::fromUtf8(view.data(), qsizetype(view.size()));
}

QJsonObject parameter(const QString &name, const QString &where, const QString &help)
{
    QJsonObject one{{QStringLiteral("name"), name},
                    {QStringLiteral("in"), where},
                    {QStringLiteral("required"), where == u"path"},
                    {QStringLiteral("schema"), QJsonObject{{QStringLiteral("type"), QStringLiteral("string")}}}};
    if (!help.isEmpty())
        one.insert(QStringLiteral("description"), help);
    return one;
}

QJsonObject answers(const Operation &row)
{
    const auto described = [](const QString &what) { return QJsonObject{{QStringLiteral("description"), what}}; };
    QJsonObject answers;
    if (row.packing == Packing::WebSocket) {
        answers.insert(QStringLiteral("101"), described(text(row.shape)));
    } else if (row.shape == "302") {
        answers.insert(QStringLiteral("302"), described(QStringLiteral("Elsewhere")));
    } else {
        const bool html = row.shape == "html";
        QJsonObject ok = described(row.packing == Packing::Response
                                       ? QStringLiteral("APIResponse with Details: %1").arg(text(row.shape))
                                       : text(row.shape));
        QJsonObject schema;
        if (row.packing == Packing::Response)
            schema.insert(QStringLiteral("$ref"), QStringLiteral("#/components/schemas/APIResponse"));
        ok.insert(QStringLiteral("content"),
                  QJsonObject{{html ? QStringLiteral("text/html") : QStringLiteral("application/json"),
                               QJsonObject{{QStringLiteral("schema"), schema}}}});
        answers.insert(QStringLiteral("200"), ok);
    }
    QJsonObject failed = described(QStringLiteral("An error, in words"));
    failed.insert(QStringLiteral("content"),
                  QJsonObject{{QStringLiteral("application/json"),
                               QJsonObject{{QStringLiteral("schema"),
                                            QJsonObject{{QStringLiteral("$ref"),
                                                         QStringLiteral("#/components/schemas/APIResponse")}}}}}});
    answers.insert(QStringLiteral("500"), failed);
    return answers;
}

/// `/api/instance/:host` as `/api/instance/{host}`, with its parameters.
struct Template {
    QString path;
    QJsonArray parameters;
};
Template templateOf(std::string_view path)
{
    Template made;
    QStringList parts = text(path).split(u'/');
    for (QString &part : parts) {
        if (!part.startsWith(u':'))
            continue;
        made.parameters.append(parameter(part.sliced(1), QStringLiteral("path"), {}));
        part = u'{' + part.sliced(1) + u'}';
    }
    made.path = parts.join(u'/');
    return made;
}

QJsonObject pathItem(const Operation &row, size_t number, const Template &path)
{
    QJsonArray parameters = path.parameters;
    for (const QueryParameter &query : row.query)
        parameters.append(parameter(text(query.name), QStringLiteral("query"), text(query.help)));
    QJsonObject item;
    for (const QString &method : {QStringLiteral("get"), QStringLiteral("post")}) {
        if (method == u"post" && row.right == Right::Read)
            continue;
        QString id = text(row.name);
        if (number > 0)
            id += u'-' + QString::number(number + 1);
        QJsonObject operation{
            {QStringLiteral("operationId"), method == u"post" ? id + QStringLiteral("-post") : id},
            {QStringLiteral("summary"), text(row.summary)},
            {QStringLiteral("parameters"), parameters},
            {QStringLiteral("responses"), answers(row)},
            {QStringLiteral("x-right"), row.right == Right::Write ? QStringLiteral("write") : QStringLiteral("read")},
            {QStringLiteral("x-answered-by"),
             row.where == Where::Leader ? QStringLiteral("leader") : QStringLiteral("every node")}};
        item.insert(method, operation);
    }
    return item;
}

QJsonObject apiResponse()
{
    const auto type = [](const QString &name) { return QJsonObject{{QStringLiteral("type"), name}}; };
    QJsonObject code = type(QStringLiteral("string"));
    code.insert(QStringLiteral("enum"), QJsonArray{QStringLiteral("OK"), QStringLiteral("ERROR")});
    return {{QStringLiteral("type"), QStringLiteral("object")},
            {QStringLiteral("required"),
             QJsonArray{QStringLiteral("Code"), QStringLiteral("Message"), QStringLiteral("Details")}},
            {QStringLiteral("properties"),
             QJsonObject{{QStringLiteral("Code"), code},
                         {QStringLiteral("Message"), type(QStringLiteral("string"))},
                         {QStringLiteral("Details"), QJsonObject{{QStringLiteral("nullable"), true}}}}}};
}

} // namespace

QByteArray openApi(std::span<const Operation> rows, const QString &prefix)
{
    QJsonObject paths;
    for (const Operation &row : rows) {
        for (size_t number = 0; number < row.paths.size(); ++number) {
            const Template path = templateOf(row.paths[number]);
            paths.insert(path.path, pathItem(row, number, path));
        }
    }
    const QJsonObject document{
        {QStringLiteral("openapi"), QStringLiteral("3.0.3")},
        {QStringLiteral("info"),
         QJsonObject{{QStringLiteral("title"), QStringLiteral("Baton")},
                     {QStringLiteral("version"), QStringLiteral("3.2.6")}}},
        {QStringLiteral("servers"),
         QJsonArray{QJsonObject{{QStringLiteral("url"), prefix.isEmpty() ? QStringLiteral("/") : prefix}}}},
        {QStringLiteral("paths"), paths},
        {QStringLiteral("components"),
         QJsonObject{{QStringLiteral("schemas"), QJsonObject{{QStringLiteral("APIResponse"), apiResponse()}}}}}};
    return QJsonDocument(document).toJson(QJsonDocument::Compact);
}

} // namespace baton
