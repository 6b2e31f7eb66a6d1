// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the console's drawing costs, on standard output as lines of `name value`, in milliseconds or megabytes. The figures of
// `./dev bench layout` and `./dev bench console`, which say what they mean.
#include "app/layout/treelayout.h"
#include "tests/qml/bench.h"

#include <QElapsedTimer>
#include <QGuiApplication>
#include <QQmlApplicationEngine>
#include <QQuickItem>
#include <QQuickStyle>
#include <QQuickWindow>
#include <cstdio>
#include <ctime>
#include <functional>
#include <sys/resource.h>

// Made by qt_add_qml_module. The linker drops a static library's registration unless something refers to it.
void qml_register_types_Baton_Ui();

using namespace baton;

namespace {

void tell(const QString &name, double value)
{
    std::printf("%s %.3f\n", qPrintable(name), value);
    std::fflush(stdout);
}

double msOf(const QElapsedTimer &timer)
{
    return double(timer.nsecsElapsed()) / 1e6;
}

double share(QList<double> values, double part)
{
    std::sort(values.begin(), values.end());
    return values[std::min(values.size() - 1, qsizetype(double(values.size()) * part))];
}

/// The console's window on a fleet of one large cluster.
class Drawing
{
public:
    explicit Drawing(int servers) : m_servers(servers)
    {
        qml_register_types_Baton_Ui();
        m_bench = std::make_unique<Bench>(m_engine);
        m_engine.load(QUrl(QStringLiteral("qrc:/qt/qml/Baton/Ui/Main.qml")));
        m_window = qobject_cast<QQuickWindow *>(m_engine.rootObjects().value(0));
        QObject::connect(m_window, &QQuickWindow::frameSwapped, m_window, [this] { ++m_frames; });
        m_bench->playLarge(servers);
        m_bench->settle();
        frame();
    }

    /// From the choice of the cluster to the first picture with its servers in it.
    double open()
    {
        QElapsedTimer timer;
        timer.start();
        m_window->setProperty("cluster", QStringLiteral("big-0001.big.example:3306"));
        m_window->setProperty("page", QStringLiteral("topology"));
        m_canvas = m_window->findChild<QQuickItem *>(QStringLiteral("canvas"));
        while (!m_canvas->property("settled").toBool())
            frame();
        frame();
        return msOf(timer);
    }
    /// Until everything stands.
    void show(int density)
    {
        QMetaObject::invokeMethod(m_canvas, "showDensity", Q_ARG(QVariant, density));
        for (int i = 0; i < 10; ++i) {
            m_window->update();
            frame();
        }
    }
    /// Times of `count` frames, each after a step of `move`; `processor` gets the part that this process used itself.
    QList<double> frames(int count, const std::function<void(int)> &move)
    {
        QList<double> times;
        processor.clear();
        for (int i = 0; i < count; ++i) {
            QElapsedTimer timer;
            timer.start();
            const std::clock_t before = std::clock();
            move(i);
            frame();
            processor << double(std::clock() - before) * 1000 / CLOCKS_PER_SEC;
            times << msOf(timer);
        }
        return times;
    }
    QList<double> pan(int count)
    {
        return frames(count, [this](int i) {
            QMetaObject::invokeMethod(m_canvas, "pan", Q_ARG(QVariant, i % 40 < 20 ? 17 : -17), Q_ARG(QVariant, 5));
        });
    }
    QList<double> zoom(int count)
    {
        return frames(count, [this](int i) {
            QMetaObject::invokeMethod(m_canvas, "zoomBy", Q_ARG(QVariant, i % 20 < 10 ? 1.05 : 1 / 1.05));
        });
    }
    /// From a new layout of all servers to the frame that shows it.
    QList<double> relayouts(int count)
    {
        QObject *topology = m_canvas->property("topology").value<QObject *>();
        topology->setProperty("moveMs", 0);
        const double gap = topology->property("rowGap").toDouble();
        return frames(count, [topology, gap](int i) { topology->setProperty("rowGap", gap + 1 - i % 2); });
    }
    QList<double> processor;
    /// From a message of the feed to the frame that shows it.
    QList<double> changes(int count)
    {
        return frames(count, [this](int i) { m_bench->changeLarge(2 + i * 37 % (m_servers - 1)); });
    }

private:
    void frame()
    {
        for (const int before = m_frames; m_frames == before;)
            QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
    }

    const int m_servers;
    int m_frames = 0;
    QQmlApplicationEngine m_engine;
    std::unique_ptr<Bench> m_bench;
    QQuickWindow *m_window = nullptr;
    QQuickItem *m_canvas = nullptr;
};

QList<int> tree(int servers)
{
    QList<int> parents{-1};
    for (int i = 1; i < servers; ++i)
        parents << (i <= 40 ? 0 : i % 40 + 1);
    return parents;
}

void layout(int servers)
{
    const QList<int> parents = tree(servers);
    const QList<ui::EdgeStyle::Value> styles(servers, ui::EdgeStyle::Solid);
    QList<double> arranging, lines;
    for (int round = 0; round < 30; ++round) {
        QElapsedTimer timer;
        timer.start();
        const Layout arranged = arrange(parents, LayoutMetrics{});
        arranging << msOf(timer);
        timer.start();
        drawEdges(parents, styles, QList<bool>(servers, false), arranged, arranged.places, LayoutMetrics{});
        lines << msOf(timer);
    }
    tell(QStringLiteral("arrange.%1").arg(servers), share(arranging, 0.5));
    tell(QStringLiteral("lines.%1").arg(servers), share(lines, 0.5));
    Drawing drawing(servers);
    tell(QStringLiteral("first.%1").arg(servers), drawing.open());
    for (int density = 2; density >= 0; --density) {
        drawing.show(density);
        const QList<double> pan = drawing.pan(60);
        tell(QStringLiteral("pan%1.%2").arg(density).arg(servers), share(pan, 0.5));
        tell(QStringLiteral("panworst%1.%2").arg(density).arg(servers), share(pan, 0.95));
        tell(QStringLiteral("pancpu%1.%2").arg(density).arg(servers), share(drawing.processor, 0.5));
    }
    drawing.show(2);
    tell(QStringLiteral("zoom.%1").arg(servers), share(drawing.zoom(60), 0.5));
    tell(QStringLiteral("zoomcpu.%1").arg(servers), share(drawing.processor, 0.5));
}

void console(int servers)
{
    Drawing drawing(servers);
    tell(QStringLiteral("first.%1").arg(servers), drawing.open());
    for (int density = 2; density >= 0; --density) {
        drawing.show(density);
        tell(QStringLiteral("pan%1.%2").arg(density).arg(servers), share(drawing.pan(80), 0.5));
        tell(QStringLiteral("relayout%1.%2").arg(density).arg(servers), share(drawing.relayouts(20), 0.5));
        const QList<double> times = drawing.changes(200);
        tell(QStringLiteral("p50.%1.%2").arg(density).arg(servers), share(times, 0.5));
        tell(QStringLiteral("p99.%1.%2").arg(density).arg(servers), share(times, 0.99));
    }
    rusage used{};
    getrusage(RUSAGE_SELF, &used);
    tell(QStringLiteral("resident.%1").arg(servers), double(used.ru_maxrss) / 1024);
}

} // namespace

int main(int argc, char **argv)
{
    QQuickStyle::setStyle(QStringLiteral("Basic"));
    QGuiApplication app(argc, argv);
    const QStringList words = QCoreApplication::arguments();
    const int servers = words.value(2).toInt();
    if (servers < 42) {
        std::fputs("bench_drawing layout|console SERVERS (42 or more)\n", stderr);
        return 2;
    }
    words[1] == u"layout" ? layout(servers) : console(servers);
    return 0;
}
