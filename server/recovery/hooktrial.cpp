// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/recovery/hooktrial.h"

#include "server/config/reading/textfile.h"

#include <QFileInfo>
#include <QRegularExpression>
#include <QStandardPaths>
#include <unistd.h>

namespace baton {

namespace {

/// Keywords and commands of the shell itself, for which there need not be a file.
bool isShellWord(const QString &word)
{
    static const QStringList words =
        QStringLiteral(
            ". [ alias bg builtin case cd command declare disown do done echo elif else esac eval exec exit export "
            "false fi for function if kill let local printf pwd read readonly return select set shift shopt "
            "source test then time trap true type typeset ulimit umask unset until wait while")
            .split(u' ');
    return words.contains(word);
}

/// The last statement, whose exit code is the command's. Quoted text is replaced by characters that isPlain() does not accept.
QString lastStatement(const QString &command)
{
    constexpr QChar kHidden = u'?';
    QString bare;
    QChar quote, before = u' ';
    for (qsizetype i = 0; i < command.size(); ++i) {
        const QChar letter = command.at(i);
        const bool opens = letter == u'\'' || letter == u'"' || letter == u'`';
        if (quote.isNull() && letter == u'#' && before.isSpace())
            break; // a comment
        if (!quote.isNull() || opens || letter == u'\\')
            bare += kHidden;
        else
            bare += letter;
        if (letter == u'\\' && quote != u'\'')
            ++i;
        else if (quote.isNull() ? opens : letter == quote)
            quote = quote.isNull() ? letter : QChar();
        before = letter;
    }
    static const QRegularExpression ends(QStringLiteral("[;|\n\\s]+$"));
    return bare.remove(ends).section(QRegularExpression(QStringLiteral("[;\n]|\\|(?!\\|)")), -1);
}

/// Whether the shell takes a word literally.
bool isPlain(const QString &word)
{
    static const QRegularExpression plain(QStringLiteral("^[A-Za-z0-9_./,:@%+-]+$"));
    return plain.match(word).hasMatch();
}

Phrase programTrouble(const QString &statement)
{
    static const QRegularExpression firstWord(QStringLiteral("^\\s*([^\\s;|&<>()]+)"));
    const QString word = firstWord.match(statement).captured(1);
    if (!isPlain(word) || isShellWord(word))
        return {};
    if (!word.contains(u'/'))
        return QStandardPaths::findExecutable(word).isEmpty() ? Phrase(u"%1 is not found in PATH").arg(word) : Phrase();
    const QFileInfo file(word);
    if (!file.exists())
        return Phrase(u"there is no %1").arg(word);
    return file.isFile() && ::access(word.toUtf8().constData(), X_OK) == 0
        ? Phrase()
        : Phrase(u"%1 may not be executed by the user that Baton runs as").arg(word);
}

/// The files to which output is redirected by an absolute path.
QStringList outputFiles(const QString &statement)
{
    static const QRegularExpression output(QStringLiteral(">+\\s*(/[^\\s;|&<>()]+)"));
    QStringList files;
    for (const QRegularExpressionMatch &match : output.globalMatch(statement)) {
        if (isPlain(match.captured(1)))
            files << match.captured(1);
    }
    return files;
}

bool canBeWritten(const QString &file)
{
    const QFileInfo info(file);
    if (info.exists())
        return !info.isDir() && ::access(file.toUtf8().constData(), W_OK) == 0;
    return ::access(info.path().toUtf8().constData(), W_OK | X_OK) == 0;
}

Phrase troubleOf(const QString &command)
{
    if (command.trimmed().endsWith(u'&') || command.contains(QStringLiteral("||")))
        return {}; // runs in the background, or handles its own failure
    if (command.contains(QStringLiteral("<<")) || command.contains(QStringLiteral("()")))
        return {}; // the last line may be text, or call a function of the command's own
    const QString statement = lastStatement(command);
    if (const Phrase trouble = programTrouble(statement); !trouble.isEmpty())
        return trouble;
    for (const QString &file : outputFiles(statement)) {
        if (!canBeWritten(file))
            return Phrase(u"the user that Baton runs as may not write %1").arg(file);
    }
    return {};
}

} // namespace

Phrases troublesBeforeFailover(const HookSettings &settings)
{
    const QString list = QStringLiteral("PreFailoverProcesses");
    Phrases troubles;
    int number = 0;
    for (const QString &command : settings.lists.value(list)) {
        ++number;
        if (const Phrase trouble = troubleOf(command); !trouble.isEmpty())
            troubles << Phrase(u"%1 would fail: %2 (hook %3)").arg(list, trouble, QString::number(number));
    }
    return troubles;
}

bool offersRebuildTrial(const QString &command)
{
    static const QRegularExpression oneProgram(
        QStringLiteral(R"re((?(DEFINE)(?<word>(?:'[^']*'|"[^"`(\\]*"|\d?>&\d|[^\s'"`;&|()\\])++)))re"
                       R"re(\A(?:env +)?(?:(?!BATON_)\w+=(?&word)? +)*(?<program>/[\w./,:@%+-]+)(?: +(?&word))*\z)re"));
    const QString program = oneProgram.match(command.trimmed()).captured(u"program");
    return QFileInfo(program).isFile() && readSmallFile(program).valueOr({}).contains(kTrialServers.toLatin1());
}

} // namespace baton
