# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads, from what Baton published, what happened when. Values in, values out; nothing is printed here."""

import dataclasses
import datetime
import re

RESTARTED = re.compile(r"\brestarted\b")


@dataclasses.dataclass(frozen=True)
class Moment:
    """Something that was known from `ms` after the fault on."""

    ms: float
    who: str
    text: str
    tone: str = ""


class Clock:
    """Turns Baton's wall-clock times into milliseconds after the fault."""

    def __init__(self, fault_wall: float) -> None:
        self._fault = fault_wall

    def ms(self, iso: str) -> float:
        return (datetime.datetime.fromisoformat(iso.replace("Z", "+00:00")).timestamp() - self._fault) * 1000


class Names:
    """Short names for addresses, in any text."""

    def __init__(self, nodes) -> None:
        self._names = {node.address: node.name for node in nodes}
        longest = sorted(self._names, key=len, reverse=True)
        self._any = re.compile("|".join(re.escape(address) + r"(?!\d)" for address in longest))

    def of(self, key: dict | None) -> str:
        """Of a key in either of Baton's forms."""
        if not key:
            return ""
        address = f"{key.get('Hostname', key.get('host'))}:{key.get('Port', key.get('port'))}"
        return self._names.get(address, address)

    def within(self, text: str) -> str:
        return self._any.sub(lambda found: self._names[found.group()], text)


def testimonies(messages: list[dict], failed: dict, clock: Clock, names: Names) -> list[Moment]:
    """How the case against the dead master came together, in order of time: every change of a witness's word, the
    receiver test, and the verdict. Ends when the gate opens."""
    told: dict[str, str] = {}
    moments: list[Moment] = []
    last, tested = None, set()
    for message in messages:
        if message.get("kind") == "recovery-begun":
            break
        finding = message.get("finding")
        if not finding or finding["analysis"]["AnalyzedInstanceKey"] != failed or message["kind"] == "finding-closed":
            continue
        at, evidence = clock.ms(message["at"]), finding["evidence"]
        for index, witness in enumerate(evidence["witnesses"]):
            who, word = names.of(witness["key"]), witness["testimony"]
            if index and RESTARTED.search(witness["said"]) and who not in tested:
                tested.add(who)
                moments.append(Moment(at - witness["ageMs"], "test", f"Baton restarts {who}'s IO thread: can it still "
                                      f"connect to {names.of(failed)}?", "yellow"))
            if told.get(who) == word:
                continue
            told[who] = word
            if word == "not-fresh":
                continue
            moments.append(Moment(at - witness["ageMs"], "Baton" if index == 0 else who,
                                  f"{word}: {names.within(witness['said'])}", tone(word)))
        verdict = (finding["analysis"]["Analysis"], evidence["verdict"], (evidence["gate"] or {}).get("gate"))
        if verdict != last:
            last = verdict
            gate = evidence["gate"] or {}
            opened = gate.get("gate") == "open"
            text = f"{verdict[0]}, {verdict[1]}; {'the recovery may begin' if opened else 'no recovery yet: ' + names.within(gate.get('why', ''))}"
            moments.append(Moment(at, "verdict", text, "bold" if opened else "dim"))
            if opened:
                break
    return moments


def tone(testimony: str) -> str:
    return {"master-dead": "red", "master-alive": "green"}.get(testimony, "")


@dataclasses.dataclass(frozen=True)
class Done:
    """One executed step."""

    kind: str
    target: str
    why: str
    outcome: str
    state: str
    began: float
    took: float


@dataclasses.dataclass(frozen=True)
class Chapter:
    """One stage with its executed steps."""

    title: str
    no_return: bool
    steps: list[Done]


def chapters(dossier: dict, forecast: dict | None, clock: Clock, names: Names) -> list[Chapter]:
    """The stages as executed. Steps up to the checkpoint belong to the forecast, those after it to the final plan."""
    found: list[Chapter] = []
    plan, last = forecast or dossier["plan"], None
    steps = dossier["steps"]
    replanned = any(step["kind"] == "checkpoint" for step in steps)
    for step in steps:
        stage = plan["stages"][step["stage"]]
        if (id(plan), step["stage"]) != last:
            last = (id(plan), step["stage"])
            found.append(Chapter(stage["title"], stage["pointOfNoReturn"], []))
        target = names.of(step["target"]) or step["hooks"]
        if step["other"]:
            target += f" to {names.of(step['other'])}"
        found[-1].steps.append(Done(step["kind"], target, step["why"], names.within(step["outcome"]), step["state"],
                                    clock.ms(step["startedAt"]), step["tookUs"] / 1000))
        if step["kind"] == "checkpoint" and replanned:
            plan, last = dossier["plan"], None
    for chapter in found:
        chapter.steps.sort(key=lambda one: one.began)
    return found
