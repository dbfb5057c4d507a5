import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Result } from '../../sim/engine/result.ts';
import { encodeLink } from '../links/link.ts';
import { DEFAULT_RUN } from '../presets.ts';
import { arbitraryRun } from '../run.testkit.ts';
import { NO_LINK_IN_FILE_MESSAGE, parseScenarioFile, serializeScenarioFile } from './file.ts';
import { decodeFileText, findEncodingProblem } from './file-text.ts';
import { decodeRunFile } from './run-file-text.ts';

function unwrap<T>(result: Result<T>): T {
  if (!result.ok) throw new Error(result.problem);
  return result.value;
}

const latin1 = (text: string): Buffer => Buffer.from(text, 'latin1');
const utf16le = (text: string): Buffer => Buffer.from(text, 'utf16le');

describe.each<[string, (text: string) => Buffer]>([
  ['UTF-8', (text) => Buffer.from(text)],
  ['UTF-8 with a byte order mark', (text) => Buffer.from(`\ufeff${text}`)],
  ['UTF-16LE with a byte order mark', (text) => utf16le(`\ufeff${text}`)],
  ['UTF-16BE with a byte order mark', (text) => utf16le(`\ufeff${text}`).swap16()],
])('%s', (_, encode) => {
  it.each(['名前,年齢\n太郎,九\n', 'Имя\nЁж', '😀,\ufffd\n', ''])('keeps %j', (text) => {
    expect(unwrap(decodeFileText(encode(text)))).toBe(text);
  });

  it('holds a scenario file', async () => {
    await fc.assert(
      fc.property(arbitraryRun, fc.constantFrom('\n', '\r\n', '\r'), (run, lineEnd) => {
        const bytes = encode(serializeScenarioFile(run).replaceAll('\n', lineEnd));
        expect(unwrap(parseScenarioFile(unwrap(decodeRunFile(bytes))))).toMatchObject({ run });
      }),
      { numRuns: 25 },
    );
  });
});

it.each([
  ['windows-1252', '\x93Zo\xeb\x94 \x80', '“Zoë” €'],
  ['windows-1251', '\xa8\xe6', 'Ёж'],
  ['shift_jis', '\x95\x5c', '表'],
])('reads %s only if it is chosen', (encoding, raw, text) => {
  const bytes = latin1(`name\r\n${raw}`);
  expect(decodeFileText(bytes)).toEqual({
    ok: false,
    cause: 'encoding',
    problem: 'The file is not UTF-8: line 2 has bytes that are invalid in it.',
  });
  expect(unwrap(decodeFileText(bytes, { encoding }))).toBe(`name\r\n${text}`);
});

it('trusts a byte order mark over a choice, so it offers none for a damaged file', () => {
  const options = { encoding: 'windows-1252' };
  expect(unwrap(decodeFileText(Buffer.from('\ufeffZoë'), options))).toBe('Zoë');
  expect(decodeFileText(latin1('\xef\xbb\xbfZo\xeb!'), options)).toEqual({
    ok: false,
    problem: expect.stringContaining('marked as UTF-8, but line 1'),
  });
});

it('lets only the start of a file end inside a character', () => {
  const bytes = Buffer.from('a€').subarray(0, 3);
  expect(unwrap(decodeFileText(bytes, { isPartial: true }))).toBe('a');
  expect(decodeFileText(bytes).ok).toBe(false);
});

it.each([
  ['line 2 has a NUL', Buffer.from('id\nZoë\0')],
  ['line 1 has a NUL', utf16le('id,name')],
  ['line 1 has a NUL', latin1('\xff\xfe\0\0a\0\0\0')],
  ['workbook (.xlsx', latin1('PK\x03\x04\x14\0')],
  ['workbook (.xls)', latin1('\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1')],
  ['Terraform plan', latin1('PK\x03\x04\x14\0\0\0tfplan')],
  ['PDF', latin1('%PDF-1.7\n%\xe2\xe3\xcf\xd3')],
])('refuses what is not text: %s', (problem, bytes) => {
  for (const decode of [decodeFileText, decodeRunFile])
    expect(decode(bytes)).toEqual({
      ok: false,
      cause: 'binary',
      problem: expect.stringContaining(problem),
    });
});

it('finds the link in an exported picture', () => {
  const link = encodeLink({ run: DEFAULT_RUN, at: null, play: false, title: '', ui: {} });
  const open = (text: string) =>
    parseScenarioFile(unwrap(decodeRunFile(latin1(`\x89PNG\r\n\x1a\n\0\0${text} \xff`))));
  expect(open(link)).toMatchObject({ value: { run: DEFAULT_RUN } });
  expect(open('')).toEqual({ ok: false, problem: NO_LINK_IN_FILE_MESSAGE });
});

it('accepts the names of the Encoding Standard', () => {
  expect(['CP1252', 'utf-16'].map(findEncodingProblem)).toEqual([null, null]);
  for (const name of ['utf-32', 'iso-2022-kr', ''])
    expect(findEncodingProblem(name)).toContain('not a supported encoding');
});
