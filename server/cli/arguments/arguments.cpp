// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/arguments/arguments.h"

#include "model/api/commandspec.h"
#include "model/text/nearestword.h"

#include <QRegularExpression>
#include <algorithm>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// A word taken apart: `-name` or `-name=value`.
struct FlagWord {
    QString name;
    QString value;
    bool hasValue = false;
};

bool isFlag(const QString &word)
{
    return word.size() > 1 && word.startsWith(u'-');
}

Result<FlagWord> takeApart(const QString &word)
{
    const QString body = word.mid(word.startsWith(u"--") ? 2 : 1);
    if (body.isEmpty() || body.startsWith(u'-') || body.startsWith(u'='))
        return Error{ErrorCode::InvalidArgument, u"bad flag syntax: %1"_s.arg(word)};
    const qsizetype equals = body.indexOf(u'=');
    if (equals < 0)
        return FlagWord{body, {}, false};
    return FlagWord{body.left(equals), body.mid(equals + 1), true};
}

bool isOutputFlag(const QString &word)
{
    const Result<FlagWord> flag = takeApart(word);
    return flag && flag->name == u"output";
}

/// The spellings of true and false that upstream's flags know.
Result<bool> parseBool(const FlagWord &flag)
{
    static const QStringList yes{u"1"_s, u"t"_s, u"T"_s, u"true"_s, u"TRUE"_s, u"True"_s};
    static const QStringList no{u"0"_s, u"f"_s, u"F"_s, u"false"_s, u"FALSE"_s, u"False"_s};
    if (yes.contains(flag.value))
        return true;
    if (no.contains(flag.value))
        return false;
    return Error{ErrorCode::InvalidArgument, u"-%1 is true or false, not '%2'"_s.arg(flag.name, flag.value)};
}

Error noSuchFlag(const QString &name)
{
    QStringList names;
    for (const FlagSpec &spec : flagSpecs())
        names << u'-' + QString::fromLatin1(spec.name);
    const QString typed = u'-' + name;
    return {ErrorCode::InvalidArgument, u"there is no flag %1%2"_s.arg(typed, didYouMean(typed, names))};
}

/// Stores one flag; `next` is the word after it, null at the end. True when it was used as the value.
Result<bool> store(Arguments &into, const FlagSpec &spec, const FlagWord &flag, const QString *next)
{
    if (const auto *member = std::get_if<bool Arguments::*>(&spec.member)) {
        bool value = true;
        if (flag.hasValue) {
            BATON_TRY(given, parseBool(flag));
            value = given;
        }
        into.*(*member) = value;
        return false;
    }
    if (!flag.hasValue && !next)
        return Error{ErrorCode::InvalidArgument, u"flag needs a value: -%1"_s.arg(flag.name)};
    const QString &value = flag.hasValue ? flag.value : *next;
    if (flag.name == u"c" && (value.contains(u'/') || value.endsWith(u".json"))) {
        into.config = value;
        into.hasConfigAsCommand = true;
        return !flag.hasValue;
    }
    if (flag.name == u"output" && value != u"text" && value != u"json")
        return Error{ErrorCode::InvalidArgument, u"-output is text or json, not '%1'"_s.arg(value)};
    QString &text = into.*(std::get<QString Arguments::*>(spec.member));
    // These flags name servers or a cluster, so two different values are a mistake. Of other flags the last one counts, so that a
    // wrapper script's defaults can be overridden.
    static const QStringList naming{u"i"_s, u"s"_s, u"d"_s, u"alias"_s};
    if (naming.contains(flag.name) && into.given.contains(flag.name) && text != value) {
        const QString several = flag.name == u"i" ? u", with a comma between several servers"_s : QString();
        return Error{ErrorCode::InvalidArgument,
                     u"-%1 is given twice, as '%2' and as '%3': give it once%4"_s.arg(flag.name, text, value, several)};
    }
    text = value;
    into.given << flag.name;
    return !flag.hasValue;
}

const FlagSpec *flagNamed(const QList<FlagSpec> &specs, const QString &name)
{
    const auto spec =
        std::ranges::find_if(specs, [&name](const FlagSpec &one) { return name == QLatin1StringView(one.name); });
    return spec == specs.end() ? nullptr : &*spec;
}

/// The client's short flags for the login work with verbs too.
QString longName(const QString &name)
{
    return name == u"b" ? u"auth"_s : name == u"e" ? u"headers-auth"_s : name;
}

Result<Arguments> parseVerb(const CommandSpec &verb, const QStringList &words)
{
    Arguments arguments;
    for (qsizetype at = 0; at < words.size(); ++at) {
        if (!isFlag(words[at])) {
            arguments.positional << words[at];
            continue;
        }
        BATON_TRY(flag, takeApart(words[at]));
        if (flag.name == u"h" || flag.name == u"help") {
            arguments.help = true;
            continue;
        }
        if (!verbFlags(verb).contains(longName(flag.name)))
            return Error{ErrorCode::InvalidArgument,
                         u"%1 has no flag --%2%3"_s.arg(QString::fromLatin1(verb.name), flag.name,
                                                        didYouMean(flag.name, verbFlags(verb)))};
        const QString *next = at + 1 < words.size() ? &words[at + 1] : nullptr;
        BATON_TRY(tookNext, store(arguments, *flagNamed(verbFlagSpecs(), longName(flag.name)), flag, next));
        // With an unset shell variable, Baton would choose a server, or take --dry-run for the value.
        if (tookNext ? next->isEmpty() || next->startsWith(u"--") : flag.hasValue && flag.value.isEmpty())
            return Error{ErrorCode::InvalidArgument, u"flag needs a value: --%1"_s.arg(flag.name)};
        at += tookNext ? 1 : 0;
    }
    return arguments;
}

/// A flag of the program, or one of the verbs' that this word takes too. `word` may be null.
const FlagSpec *flagOf(const CommandSpec *word, const QString &name)
{
    const bool isBorrowed = word && QString::fromLatin1(word->word.flags).split(u' ').contains(longName(name));
    return isBorrowed ? flagNamed(verbFlagSpecs(), longName(name)) : flagNamed(flagSpecs(), name);
}

bool isFollowedByFlags(const QString &word)
{
    const CommandSpec *spec = findWord(word);
    return spec ? spec->word.kind == CommandSpec::Word::Kind::TakesFlags : word == u"cli";
}

} // namespace

QString firstWord(const QStringList &words)
{
    return words.value(firstWordAt(words));
}

qsizetype firstWordAt(const QStringList &words)
{
    for (qsizetype at = 0; at < words.size(); ++at) {
        if (!isFlag(words[at]))
            return at;
        const Result<FlagWord> flag = takeApart(words[at]);
        if (!flag)
            return -1;
        const FlagSpec *spec = flagNamed(flagSpecs(), flag->name);
        spec = spec ? spec : flagNamed(verbFlagSpecs(), longName(flag->name));
        if (!flag->hasValue && (!spec || std::holds_alternative<QString Arguments::*>(spec->member)))
            ++at;
    }
    return -1;
}

Result<Arguments> parseArguments(const QStringList &words)
{
    const CommandSpec *word = findWord(firstWord(words));
    if (word && word->word.kind == CommandSpec::Word::Kind::Verb)
        return parseVerb(*word, words);
    Arguments arguments;
    qsizetype at = 0;
    for (; at < words.size(); ++at) {
        const bool readsOwnFlags = !arguments.positional.isEmpty() && !isFollowedByFlags(arguments.positional.first());
        if (!isFlag(words[at]) || (readsOwnFlags && !isOutputFlag(words[at]))) {
            arguments.positional << words[at];
            continue;
        }
        if (words[at] == u"--") {
            ++at;
            break;
        }
        BATON_TRY(flag, takeApart(words[at]));
        const FlagSpec *spec = flagOf(word, flag.name);
        if (!spec && (flag.name == u"h" || flag.name == u"help")) {
            arguments.help = true;
            return arguments;
        }
        if (!spec)
            return noSuchFlag(flag.name);
        BATON_TRY(tookNext, store(arguments, *spec, flag, at + 1 < words.size() ? &words[at + 1] : nullptr));
        at += tookNext ? 1 : 0;
    }
    arguments.positional << words.mid(at);
    const bool meansService = arguments.hasConfigAsCommand || arguments.given.contains(u"http");
    if (meansService && arguments.positional.isEmpty() && arguments.command.isEmpty())
        arguments.positional << u"http"_s;
    return arguments;
}

QStringList splitInstances(const QString &text)
{
    static const QRegularExpression separators(u"[, \\t\\r\\n]+"_s);
    return text.split(separators, Qt::SkipEmptyParts);
}

} // namespace baton
