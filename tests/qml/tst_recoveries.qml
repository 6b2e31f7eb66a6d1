// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import QtTest
import Baton
import Baton.Ui

Item {
    width: 10
    height: 10
    Main {
        id: win
        BatonCase {
            id: test
            name: "Recoveries"
            window: win

            function test_whatHappensAndWhatDoesNot() {
                openDemo()
                Navigation.page = "recoveries"
                waitUntil(() => find("noRecoveries") !== null)
                const held = "db-03.shop.example:3306"
                Bench.playOn(15100) // the master does not answer, and not all replicas have been heard
                waitUntil(() => find("unrecovered:" + held) !== null)
                verify(find("whyNotNote:" + held) === null)
                find("whyNot:" + held).clicked()
                waitUntil(() => find("whyNotNote:" + held) !== null)
                verify(find("whyNotNote:" + held).why !== "")
                Bench.playOn(20000) // a master has died and was replaced
                waitUntil(() => find("unrecovered:" + held) === null)
                waitUntil(() => find("step:set-writeable") !== null)
                verify(find("recoveryTitle").text.includes("took over from"), find("recoveryTitle").text)
                verify(find("saveReport").enabled)
                Languages.current = "zh_CN"
                waitUntil(() => find("recoveryTitle").text.includes("接替"))
                Languages.current = "en"
            }
        }
    }
}
