// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/base/time.h"

#include <QStringList>

namespace baton {

namespace {

struct CivilTime {
    std::chrono::year_month_day date;
    std::chrono::hh_mm_ss<Duration> clock;
};

/// Times after the year 9999 become its last second, the latest that the backends can store.
CivilTime civil(Wall time)
{
    constexpr Wall kLast = std::chrono::sys_days(std::chrono::year(10000) / 1 / 1) - 1s;
    time = std::min(time, kLast);
    const auto day = std::chrono::floor<std::chrono::days>(time);
    return {std::chrono::year_month_day(day), std::chrono::hh_mm_ss<Duration>(time - day)};
}

/// Writes `number` over the zeros that end before `end`.
void putDigits(char16_t *end, qint64 number)
{
    for (; number > 0; number /= 10)
        *--end = char16_t(u'0' + number % 10);
}

/// `0000-00-00 00:00:00`, with `between` in the middle. Written digit by digit for speed: each stored observation has three of these.
QString civilText(const CivilTime &at, char16_t between)
{
    char16_t text[] = u"0000-00-00 00:00:00";
    putDigits(text + 4, int(at.date.year()));
    putDigits(text + 7, unsigned(at.date.month()));
    putDigits(text + 10, unsigned(at.date.day()));
    text[10] = between;
    putDigits(text + 13, at.clock.hours().count());
    putDigits(text + 16, at.clock.minutes().count());
    putDigits(text + 19, at.clock.seconds().count());
    return QString::fromUtf16(text, 19);
}

/// The number in `count` characters of `text` from `at` on; -1 when one of them is no digit.
int digits(QStringView text, qsizetype at, qsizetype count)
{
    int number = 0;
    for (const QChar c : text.mid(at, count)) {
        if (c < u'0' || c > u'9')
            return -1;
        number = number * 10 + (c.unicode() - u'0');
    }
    return number;
}

/// `.5` as 500 ms; zero for an empty text; negative when it is no fraction.
Duration fraction(QStringView text)
{
    if (text.isEmpty())
        return Duration::zero();
    if (text.front() != u'.' || text.size() < 2 || digits(text, 1, text.size() - 1) < 0)
        return Duration(-1);
    return Duration(digits(text.mid(1, 6).toString().leftJustified(6, u'0'), 0, 6));
}

/// One decimal, none where it would be zero. `scale` is the unit in microseconds.
QString inUnit(qint64 micros, qint64 scale, QStringView unit)
{
    const qint64 tenths = (micros * 10 + scale / 2) / scale;
    const QString text = QString::number(tenths / 10);
    const QString decimal = tenths % 10 == 0 ? QString() : u'.' + QString::number(tenths % 10);
    return QStringLiteral("%1%2 %3").arg(text, decimal, unit);
}

QString inTwoUnits(qint64 large, QStringView largeUnit, qint64 small, QStringView smallUnit)
{
    const QString text = QStringLiteral("%1 %2").arg(large).arg(largeUnit);
    return small == 0 ? text : QStringLiteral("%1 %2 %3").arg(text).arg(small).arg(smallUnit);
}

} // namespace

QString toSqlText(Wall time)
{
    return time == Wall{} ? QString() : civilText(civil(time), u' ');
}

QString toIsoText(Wall time)
{
    if (time == Wall{})
        return {};
    const CivilTime at = civil(time);
    const qint64 milliseconds = at.clock.subseconds().count() / 1000;
    return civilText(at, u'T') + QStringLiteral(".%1Z").arg(milliseconds, 3, 10, QLatin1Char('0'));
}

Wall fromSqlText(const QString &text)
{
    using namespace std::chrono;
    QStringView view = QStringView(text).trimmed();
    if (view.endsWith(u'Z'))
        view.chop(1);
    constexpr QStringView kShape = u"....-..-.. ..:..:..";
    if (view.size() < kShape.size() || (view.at(10) != u' ' && view.at(10) != u'T'))
        return {};
    for (const qsizetype at : {4, 7, 13, 16}) {
        if (view.at(at) != kShape.at(at))
            return {};
    }
    const year_month_day date{year(digits(view, 0, 4)), month(unsigned(digits(view, 5, 2))),
                              day(unsigned(digits(view, 8, 2)))};
    const int hour = digits(view, 11, 2);
    const int minute = digits(view, 14, 2);
    const int second = digits(view, 17, 2);
    const Duration rest = fraction(view.mid(kShape.size()));
    const bool clockOk = hour >= 0 && hour < 24 && minute >= 0 && minute < 60 && second >= 0 && second < 60;
    if (digits(view, 0, 4) <= 0 || !date.ok() || !clockOk || rest < Duration::zero())
        return {};
    return Wall(sys_days(date) + hours(hour) + minutes(minute) + seconds(second) + rest);
}

QString toHumanText(Duration duration)
{
    if (duration < Duration::zero())
        return u'-' + toHumanText(-duration);
    const qint64 micros = duration.count();
    if (micros == 0)
        return QStringLiteral("0 s");
    if (micros < 1000)
        return QStringLiteral("%1 µs").arg(micros);
    if (micros < 999'950)
        return inUnit(micros, 1000, u"ms");
    if (micros < 59'950'000)
        return inUnit(micros, 1'000'000, u"s");
    const qint64 seconds = (micros + 500'000) / 1'000'000;
    if (seconds < 3600)
        return inTwoUnits(seconds / 60, u"min", seconds % 60, u"s");
    if (seconds < 86400)
        return inTwoUnits(seconds / 3600, u"h", seconds / 60 % 60, u"min");
    return inTwoUnits(seconds / 86400, u"d", seconds / 3600 % 24, u"h");
}

} // namespace baton
