// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The page's own texts are in translations/web.tsv. Those of the service are translated with the console's files.

let catalog = {
  language: 'en',
  texts: /** @type {Map<string, string>} */ (new Map()),
  verdicts: /** @type {Map<string, string>} */ (new Map()),
  steps: /** @type {Map<string, string>} */ (new Map()),
};

/** @param {readonly string[]} preferred BCP 47 tags, the best first */
export function chooseLanguage(preferred) {
  const tag = preferred.find(one => /^(en|zh)\b/i.test(one)) ?? 'en';
  if (!/^zh/i.test(tag)) return 'en';
  return /-(hant|tw|hk|mo)/i.test(tag) && !/-hans/i.test(tag) ? 'zh-TW' : 'zh-CN';
}

/** @param {string} table @param {string} locale @returns {[string, string][]} */
function readTable(table, locale) {
  const [head, ...rows] = table.trimEnd().split('\n').map(line => line.split('\t'));
  return rows.map(row => [row[0], row[head.indexOf(locale)]]);
}

/**
 * Reads `case "code": return qsTr("…")`, translated by a Qt Linguist file.
 * @param {string} qml @param {string} linguist
 */
function readCodes(qml, linguist) {
  /** @type {Record<string, string>} */
  const entities = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" };
  /** @param {string} text */
  const plain = text => text.replace(/&(\w+);/g, (all, name) => entities[name] ?? all);
  const messages = linguist.matchAll(/<source>([^<]*)<\/source>\s*<translation>([^<]+)</g);
  const translated = new Map([...messages].map(found => [plain(found[1]), plain(found[2])]));
  return new Map([...qml.matchAll(/((?:case "[\w-]+":\s*)+)return (?:other === "" \? )?qsTr\("(.*?)"\)(\.arg\(other\))?/g)].flatMap(found => {
    const english = found[2].replace(/\\(.)/g, '$1');
    let text = translated.get(english) ?? english;
    if (found[3]) text = fill(text, ['%2', '%1']); // a step that names its other server first
    return [...found[1].matchAll(/"(.+?)"/g)].map(code => [code[1], text]);
  }));
}

/** @param {string} language @param {(file: string) => Promise<string>} load */
export async function setLanguage(language, load) {
  const locale = language.replace('-', '_');
  const files = ['Plans.qml', ...(language === 'en' ? [] : ['web.tsv', 'service.tsv', 'verdicts.tsv', `baton_${locale}.ts`])];
  const [plans, web = '', service = '', verdicts = '', linguist = ''] = await Promise.all(files.map(load));
  catalog = {
    language,
    texts: new Map([...readTable(service, locale), ...readTable(web, locale)]),
    verdicts: new Map(readTable(verdicts, locale)),
    steps: readCodes(plans.split('function ').find(body => body.startsWith('step(')) ?? '', linguist),
  };
}

/** @param {string} text @param {(string | number)[]} args */
const fill = (text, args) => text.replace(/%(\d)/g, (place, number) => String(args[number - 1] ?? place));

/** @param {string} english @param {(string | number)[]} args */
export const t = (english, ...args) => fill(catalog.texts.get(english) ?? english, args);

/**
 * Undefined if a code in it is unknown. An argument keeps its full stop only at the end.
 * @param {Phrase} phrase @returns {string | undefined}
 */
function translated(phrase) {
  if (typeof phrase === 'string') return (phrase.includes(' ') && catalog.texts.get(phrase)) || phrase;
  const pattern = catalog.verdicts.get(phrase.code) ?? (phrase.code.includes('%') ? catalog.texts.get(phrase.code) ?? phrase.code : undefined);
  const args = phrase.args.map(translated);
  if (args.includes(undefined)) return undefined;
  return pattern?.replace(/%(\d)(?=(.?))/g, (_, number, next) => (args[number - 1] ?? '').replace(/。$/, stop => (/^[ %]?$/.test(next) ? stop : '')));
}

/**
 * A text of the service, with a recovery's long UID shortened. It stays in English unless it is a fixed text, or has a known code.
 * @param {string} english @param {Phrase} [phrase] the member beside it whose name ends with `Phrase`
 */
export function serviceText(english, phrase = english) {
  const text = catalog.language === 'en' ? english : translated(phrase) ?? english;
  return text.replace(/\b\d{15,}:([0-9a-f]{6})[0-9a-f]{58}\b/g, '$1…');
}

/**
 * A text of an assessment or a preview.
 * @param {Wording} message
 */
export const wordingText = message => serviceText(message.text, message.textPhrase ?? message);

/** @param {string} kind @param {string} target @param {string} other */
export const stepText = (kind, target, other) => fill(catalog.steps.get(kind) ?? `${kind} %1 %2`, [target, other]);

/**
 * The API's times are UTC, with or without a zone.
 * @param {string} text
 */
export const parseTime = text => Date.parse(text.replace(' ', 'T').replace(/Z?$/, 'Z'));

/**
 * In the browser's time zone, which is named.
 * @param {string | number} time
 */
export function timeText(time) {
  const date = new Date(typeof time === 'string' ? parseTime(time) : time);
  if (Number.isNaN(date.getTime())) return t('Unknown');
  return date.toLocaleString(catalog.language === 'en' ? 'en-GB' : catalog.language, { dateStyle: 'medium', timeStyle: 'long', hourCycle: 'h23' });
}

/** @param {number} time */
export const clockText = time => new Date(time).toTimeString().slice(0, 5);

/** @param {number} ms */
export function durationText(ms) {
  if (ms > 0 && ms < 1_000) return t('%1 ms', Math.ceil(ms));
  if (ms < 120_000) return t('%1 s', Math.round(ms / 1_000));
  return ms < 7_200_000 ? t('%1 min', Math.round(ms / 60_000)) : t('%1 h', Math.round(ms / 3_600_000));
}
