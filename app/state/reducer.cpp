// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/state/reducer.h"

#include "app/state/statewriter.h"

#include <QJsonDocument>

namespace baton {

namespace {

constexpr int kProtocol = 1;

struct Sequence {
    qint64 epoch = 0;
    quint64 number = 0;
};

std::optional<Sequence> sequenceOf(const QJsonObject &message)
{
    const QStringList parts = message[u"seq"].toString().split(u':');
    bool epochOk = false, numberOk = false;
    if (parts.size() != 2)
        return {};
    const Sequence sequence{parts[0].toLongLong(&epochOk), parts[1].toULongLong(&numberOk)};
    return epochOk && numberOk ? std::optional(sequence) : std::nullopt;
}

Applied change(FleetState &state, const QJsonObject &message, LocalMs now)
{
    const std::optional<Sequence> sequence = sequenceOf(message);
    if (!sequence)
        return {Reading::Malformed, QStringLiteral("a change without a sequence number"), {}};
    if (!state.complete || sequence->epoch != state.epoch)
        return {Reading::Gap, QStringLiteral("a change from another run of the service"), {}};
    if (sequence->number <= state.sequence)
        return {Reading::Ignored, QStringLiteral("known already"), {}};
    if (sequence->number > state.sequence + 1)
        return {Reading::Gap, QStringLiteral("%1 follows %2").arg(sequence->number).arg(state.sequence), {}};
    state.sequence = sequence->number;
    const std::optional<Changes> changes = StateWriter(state, now).takeChange(message);
    if (!changes)
        return {Reading::Malformed, QStringLiteral("%1 has no payload").arg(message[u"kind"].toString()), {}};
    return {changes->any() ? Reading::Applied : Reading::Ignored, {}, *changes};
}

} // namespace

Applied applyMessage(FleetState &state, const QByteArray &text, LocalMs now)
{
    const QJsonDocument document = QJsonDocument::fromJson(text);
    if (!document.isObject())
        return {Reading::Malformed, QStringLiteral("not a JSON object"), {}};
    const QJsonObject message = document.object();
    const QString type = message[u"type"].toString();
    if (type == u"hello") {
        const bool ours = message[u"protocol"].toInt() == kProtocol;
        return {ours ? Reading::Greeted : Reading::Unsupported,
                ours ? QString() : QStringLiteral("protocol %1").arg(message[u"protocol"].toInt()),
                {}};
    }
    if (type == u"change")
        return change(state, message, now);
    if (type != u"snapshot")
        return {Reading::Ignored, QStringLiteral("a message of type \"%1\"").arg(type), {}};
    const std::optional<Sequence> sequence = sequenceOf(message);
    if (!sequence)
        return {Reading::Malformed, QStringLiteral("a snapshot without a sequence number"), {}};
    const Changes changes = StateWriter(state, now).takeSnapshot(message);
    state.epoch = sequence->epoch;
    state.sequence = sequence->number;
    return {Reading::Applied, {}, changes};
}

} // namespace baton
