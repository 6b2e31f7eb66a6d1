// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import test from 'node:test';
import { runInNewContext } from 'node:vm';
import { chooseLanguage, parseTime, serviceText, setLanguage, stepText, t, wordingText } from '../../../resources/web/i18n.js';
import { actionPath } from '../../../resources/web/operations.js';
import { parseRoute, path } from '../../../resources/web/routes.js';
import { seeded } from './fixtures.js';

const CHINESE = /\p{Script=Han}/u;
/** @param {string} file */
const read = file => readFileSync(file, 'utf8');
/** @param {string} file */
const rowsOf = file => read(file).trimEnd().split('\n').slice(1).map(line => line.split('\t'));
/** @param {string} language */
const use = language => setLanguage(language, async file => read(`${file.endsWith('.qml') ? 'qml/texts' : 'translations'}/${file}`));

test('every link of orchestrator has a view that gets all its values', () => {
  const links = read('tests/data/api/routes.tsv').match(/(?<=\t\/web\/)(cluster|search|audit)\S*/g) ?? [];
  assert.ok(links.length > 20);
  for (const link of links) {
    const { view, args } = parseRoute(link);
    assert.notEqual(view, 'status', link);
    assert.deepEqual(Object.values(args).filter(Boolean), link.match(/:\w+/g) ?? [], link);
  }
  assert.equal(parseRoute('search/', '?s=a+b').args.s, 'a b');
  assert.equal(parseRoute('cluster/100%').args.cluster, '100%');
});

test('any name survives the way through a link', () => {
  const random = seeded(7);
  const alphabet = [...'a3A/?#%:&+\\ <"主😀'];
  for (let round = 0; round < 500; round++) {
    const name = Array.from({ length: 1 + random(8) }, () => alphabet[random(alphabet.length)]).join('');
    assert.equal(parseRoute(new URL(path('cluster/alias', name), 'http://localhost/').pathname.slice(1)).args.alias, name);
  }
});

test('a reason cannot change the request', () => {
  /** @param {string} reason */
  const sent = reason => actionPath({ kind: 'begin-downtime', subject: '', target: ['db', 1] }, { owner: 'ann', reason, duration: '1h' });
  assert.deepEqual(['../?#', '.', '..', ' '].map(sent), ['begin-downtime/db/1/ann/..%2F%3F%23/1h', undefined, undefined, undefined]);
});

test('web.tsv has exactly the texts of the page, with their placeholders', () => {
  const code = readdirSync('resources/web').map(file => read(`resources/web/${file}`)).join();
  const rows = rowsOf('translations/web.tsv');
  assert.deepEqual(rows.map(row => row[0]).sort(), [...new Set(code.match(/(?<=\bt\(')[^']+/g))].sort());
  for (const [english, simplified, traditional] of rows) {
    for (const text of [simplified, traditional]) {
      assert.match(text, CHINESE);
      assert.deepEqual(text.match(/%\d/g)?.sort(), english.match(/%\d/g)?.sort());
    }
  }
});

test('messages are translated by their codes, and any other text stays as it is', async () => {
  const why = { code: '%1; %2', args: [{ code: 'not-asked', args: ['db1 %2'] }, 'it is delayed'] };
  const blocked = { code: 'failover-blocked', args: ['English'], text: 'English.', textPhrase: { code: 'failover-blocked', args: [why] } };
  await use('en');
  assert.equal(wordingText(blocked), 'English.');
  for (const language of ['zh-CN', 'zh-TW']) {
    await use(language);
    assert.match(wordingText(blocked), /^Baton [^a-z]*db1 %2[^a-z。]*；[^a-z]+$/);
    assert.match(wordingText({ code: 'server-down', args: ['Cancel'], text: '' }), /^Cancel [^a-z]+$/);
    assert.equal(serviceText('as it was', { code: '%1; %2', args: [why, { code: 'later', args: [] }] }), 'as it was');
    assert.equal(serviceText('db1:3306 has no master'), 'db1:3306 has no master');
    assert.match(serviceText('', { code: '%1 has no master', args: ['db1:3306'] }), /^db1:3306 [^a-z]+$/);
  }
});

test('steps have the titles that the console gives them', async () => {
  await use('en');
  const source = read('qml/texts/Plans.qml').match(/function step\(.*?\n {4}\}/s)?.[0] ?? '';
  /** @param {string} text @returns {{text: string, arg: (value: string) => unknown}} */
  const qsTr = (text, place = 1) => ({ text, arg: value => qsTr(text.replaceAll(`%${place}`, value), place + 1) });
  const step = runInNewContext(`(${source})`, { qsTr, Session: { titleOf: String } });
  for (const [, kind] of source.matchAll(/case "(.+?)"/g)) {
    assert.ok([step(kind, 'a', 'b').text, step(kind, 'a', '').text].includes(stepText(kind, 'a', 'b')), kind);
  }
  await use('zh-TW');
  assert.match(stepText('fence', 'a', ''), CHINESE);
});

test('a value is not taken for a placeholder', () => assert.equal(t('%1 %2', '%2 $&', 'b'), '%2 $& b'));

test('the language follows the browser', () => {
  assert.deepEqual([['de'], ['de', 'zh'], ['en-US', 'zh'], ['zh-HK'], ['zh-Hant'], ['zh-Hans-HK']].map(chooseLanguage),
    ['en', 'zh-CN', 'en', 'zh-TW', 'zh-TW', 'zh-CN']);
});

test('times of both backends are UTC', () => assert.deepEqual(['1970-01-01 00:00:01', '1970-01-01T00:00:01Z'].map(parseTime), [1000, 1000]));
