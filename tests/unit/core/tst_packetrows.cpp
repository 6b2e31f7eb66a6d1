// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/core/packetrows.h"
#include "tests/support/testmain.h"

#include <QRandomGenerator>

using namespace baton;

namespace {

using Cells = QList<std::optional<QByteArray>>;
constexpr quint16 kMoreResults = 8;

QByteArray encoded(const std::optional<QByteArray> &text)
{
    if (!text)
        return "\xfb";
    const auto size = quint32(text->size());
    const QByteArray bytes = QByteArray(1, char(size)) + char(size >> 8) + char(size >> 16);
    return (size < 251 ? bytes.left(1) : size < 65536 ? "\xfc" + bytes.left(2) : "\xfd" + bytes) + *text;
}

QByteArrayList packetsOf(int width, const Cells &cells)
{
    const QByteArray eof = QByteArray::fromHex("fe00000800");
    QByteArrayList packets{QByteArray(1, char(width))};
    for (int column = 0; column < width; ++column)
        packets << encoded("def") + encoded("") + encoded("t") + encoded("t")
                + encoded("c" + QByteArray::number(column));
    packets << eof;
    for (qsizetype i = 0; i < cells.size(); ++i) {
        if (i % width == 0)
            packets << QByteArray();
        packets.last() += encoded(cells[i]);
    }
    return packets << eof;
}

/// Reads one result from `packets`, whose end is a broken connection.
struct Reading {
    QByteArrayList packets;
    qsizetype taken = 0;
    PacketRows rows{
        [this] { return taken < packets.size() ? std::optional<QByteArrayView>(packets[taken++]) : std::nullopt; }};
    Cells cells;

    explicit Reading(QByteArrayList all) : packets(std::move(all))
    {
        rows.begin();
        while (rows.next()) {
            for (int i = 0; i < rows.width(); ++i)
                cells << (rows.cell(i).isNull() ? std::nullopt : std::optional(rows.cell(i).toByteArray()));
        }
    }
};

Cells randomCells(QRandomGenerator &random, int count)
{
    constexpr std::array kSizes{0, 0, 1, 4, 7, 250, 251, 65535, 65536};
    Cells cells;
    for (int i = 0; i < count; ++i) {
        const QByteArray text(kSizes.at(random.bounded(quint32(kSizes.size()))), char(random.bounded(250, 256)));
        cells << (random.bounded(5) == 0 ? std::nullopt : std::optional(text));
    }
    return cells;
}

} // namespace

class TstPacketRows : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void everyCellIsReadAsItWasWritten()
    {
        QRandomGenerator random(59);
        for (int round = 0; round < 200; ++round) {
            const int width = random.bounded(1, 6);
            const Cells cells = randomCells(random, width * random.bounded(4));
            const Reading read(packetsOf(width, cells));
            QVERIFY(read.rows.areWhole() && read.cells == cells);
            QCOMPARE(read.rows.name(width - 1).toByteArray(), "c" + QByteArray::number(width - 1));
            QCOMPARE(read.rows.status(), kMoreResults);
        }
    }

    void aStatementWithoutRowsHasNoColumns()
    {
        const Reading read({QByteArray::fromHex("00fc00010008000000")});
        QVERIFY(read.rows.areWhole());
        QCOMPARE(read.rows.width(), 0);
        QCOMPARE(read.rows.status(), kMoreResults);
    }

    void aResultThatBreaksOffIsNotWhole()
    {
        const QByteArrayList packets = packetsOf(2, {"a", "b", "c", "d"});
        for (qsizetype count = 0; count < packets.size(); ++count) {
            const Reading read(packets.first(count));
            QVERIFY(!read.rows.areWhole() && !read.rows.isMalformed());
            QCOMPARE(read.rows.status(), 0);
        }
    }

    void aTruncatedPacketIsMalformed()
    {
        const QByteArrayList packets = packetsOf(2, {"a", QByteArray(300, 'b')});
        for (qsizetype packet = 0; packet < packets.size(); ++packet) {
            for (qsizetype size = 0; size < packets[packet].size(); ++size) {
                QByteArrayList damaged = packets;
                damaged[packet].truncate(size);
                QVERIFY(Reading(damaged).rows.isMalformed());
            }
        }
    }

    void aRequestForALocalFileIsMalformed() { QVERIFY(Reading({"\xfb/data.csv"}).rows.isMalformed()); }
};

BATON_TEST(TstPacketRows)
#include "tst_packetrows.moc"
