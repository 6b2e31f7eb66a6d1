// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/verbs/service.h"
#include "server/core/systemuser.h"

#include <QJsonArray>
#include <thread>

namespace baton::verbs {

using namespace Qt::StringLiterals;

namespace {

/// Empty without a value.
QString queryItem(const QString &name, const QString &value)
{
    return value.isEmpty() ? QString() : u"&%1=%2"_s.arg(name, encoded(value));
}

Status checkSelection(Call &call)
{
    if (QStringList{call.operand(), call.arguments.drainedHost, call.arguments.dataCenter}.count(QString()) == 2)
        return Done{};
    return call.failure(kExitUsage,
                        u"Usage: baton %1 SERVER | --host HOST | --data-center NAME; see baton help %1"_s.arg(
                            QString::fromLatin1(call.spec.name)));
}

QString callingUser()
{
    return invokingUser().isEmpty() ? systemUser() : invokingUser();
}

/// The verb's endpoint, with the selection and the owner.
Result<QString> drainRequest(Service &service, const Call &call, const QString &owner)
{
    BATON_TRY(server, call.operand().isEmpty() ? Result(QString()) : service.serverNamed(call.operand()));
    const QString query = queryItem(u"server"_s, server) + queryItem(u"host"_s, call.arguments.drainedHost)
        + queryItem(u"data-center"_s, call.arguments.dataCenter) + queryItem(u"owner"_s, owner);
    return QString::fromLatin1(call.spec.name) + u'?' + query.mid(1);
}

Result<QJsonObject> readDrain(Service &service, const QJsonObject &known)
{
    BATON_TRY(drains, service.getFromLeader(u"v2/drains"_s));
    for (const QJsonValue one : drains.toArray()) {
        if (one[u"id"] == known[u"id"])
            return one.toObject();
    }
    return Error{ErrorCode::NotFound, u"Somebody has ordered another drain in its place."_s};
}

/// Shows the progress until `isOver` or the drain stays blocked. Errors are retried for a while, since the leader may change.
Result<QJsonObject> followDrain(Call &call, Service &service, QJsonObject drain,
                                const std::function<bool(const QJsonObject &)> &isOver)
{
    constexpr int kMostErrors = 30, kBlockedFor = 3;
    QStringList shown;
    for (int errors = 0, blocked = 0; !isOver(drain) && blocked < kBlockedFor;) {
        std::this_thread::sleep_for(1s);
        const Result<QJsonObject> next = readDrain(service, drain);
        if (!next && (++errors == kMostErrors || next.error().code == ErrorCode::NotFound))
            return next.error().within(u"Its progress cannot be read; see baton drains"_s);
        if (!next)
            continue;
        errors = 0;
        drain = *next;
        blocked = drain.value(u"state") == u"blocked"_s ? blocked + 1 : 0;
        const QStringList reasons =
            blocked > 0 || isOver(drain) ? shown : drain.value(u"reasons").toVariant().toStringList();
        for (const QString &line : reasons) {
            if (!shown.contains(line))
                call.say(line);
        }
        shown = reasons;
    }
    call.json.insert(u"result", drain);
    return drain;
}

} // namespace

Result<int> drain(Call &call)
{
    const Arguments &arguments = call.arguments;
    BATON_CHECK(checkSelection(call));
    BATON_TRY(service, Service::find(call));
    BATON_TRY(request, drainRequest(service, call, arguments.owner.isEmpty() ? callingUser() : arguments.owner));
    request += queryItem(u"reason"_s, arguments.reason) + queryItem(u"expect"_s, arguments.expected)
        + queryItem(u"parallel"_s, arguments.parallel)
        + (arguments.allowsUnprotected ? u"&allow-unprotected=1"_s : QString());
    BATON_TRY(previewed, service.post(request + u"&plan=1"_s, false));
    const QJsonObject plan = previewed[u"Details"].toObject();
    call.json.insert(u"plan", plan);
    call.say(plan[u"text"].toString());
    if (const QStringList names = plan[u"unprotected"].toVariant().toStringList();
        !names.isEmpty() && !arguments.allowsUnprotected) {
        const QString text = u"To accept that for %1, add --allow-unprotected."_s.arg(names.join(u", "));
        if (!arguments.dryRun)
            return call.failure(kExitNotConfirmed, u"Nothing was changed. "_s + text);
        call.say(text);
    }
    if (arguments.dryRun)
        return kExitDone;
    BATON_CHECK(call.confirm());
    BATON_TRY(response, service.post(request + queryItem(u"confirm"_s, plan[u"hash"].toString()), true));
    BATON_TRY(end, followDrain(call, service, response[u"Details"].toObject(), [](const QJsonObject &one) {
                  return one[u"state"] == u"safe"_s || !one[u"isInForce"].toBool();
              }));
    if (!end.value(u"isInForce").toBool())
        return Error{ErrorCode::Conflict, u"Somebody has undrained it, so it is not safe to switch off."_s};
    if (end.value(u"state") != u"safe"_s)
        return Error{ErrorCode::Conflict,
                     end.value(u"text").toString()
                         + u"\nThe drain stays in force, and goes on if it can. baton undrain ends it."_s};
    call.say(end.value(u"line").toString());
    return kExitDone;
}

Result<int> undrain(Call &call)
{
    BATON_CHECK(checkSelection(call));
    BATON_TRY(service, Service::find(call));
    BATON_TRY(request, drainRequest(service, call, callingUser()));
    request += queryItem(u"drained-by"_s, call.arguments.owner);
    BATON_TRY(previewed, service.post(request + u"&plan=1"_s, false));
    call.json.insert(u"plan", previewed[u"Details"]);
    const QJsonValue drain = previewed[u"Details"];
    call.say(u"This ends the drain of %1 (%2)."_s.arg(drain[u"name"].toString(), drain[u"reason"].toString()));
    if (const QString owner = drain[u"owner"].toString(); !owner.isEmpty() && owner != callingUser())
        call.say(u"That drain is by %1."_s.arg(owner));
    const QJsonArray others = drain[u"notes"].toArray();
    for (const QJsonValue other : others)
        call.say(other[u"text"].toString());
    if (others.isEmpty())
        call.say(u"Its servers will serve again once they have caught up. No master moves back."_s);
    if (call.arguments.dryRun)
        return kExitDone;
    BATON_CHECK(call.confirm());
    BATON_TRY(response, service.post(request, true));
    BATON_TRY(end, followDrain(call, service, response[u"Details"].toObject(), [](const QJsonObject &one) {
                  return one[u"state"] == u"ended"_s;
              }));
    if (end.value(u"state") != u"ended"_s || !end.value(u"leftUndone").toString().isEmpty())
        return Error{ErrorCode::Conflict, end.value(u"text").toString()};
    call.say(u"Done. The drain has ended."_s);
    return kExitDone;
}

} // namespace baton::verbs
