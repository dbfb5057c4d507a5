import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { serializeScenarioFile } from '../../scenario/files/file.ts';
import { embedScenarioInHtml } from '../../scenario/files/run-page.ts';
import { formatTraceHeader } from '../../scenario/files/trace.ts';
import { encodeLink } from '../../scenario/links/link.ts';
import { DEFAULT_RUN } from '../../scenario/presets.ts';
import { loadScenarioInput } from '../cli/input.ts';
import { open } from './redoscope.ts';

const RUN = { ...DEFAULT_RUN, seed: 7 };
const AT = { timeUs: 0, n: 1 };
const FILE = serializeScenarioFile(RUN);
const linkTo = (seed: number) =>
  `https://example.org/${encodeLink({ run: { ...RUN, seed }, at: AT, play: false, title: '', ui: {} })}`;

const folder = mkdtempSync(join(tmpdir(), 'redoscope-sources-'));
afterAll(() => rmSync(folder, { recursive: true }));

function loadWithCli(text: string) {
  const path = join(folder, 'run.txt');
  writeFileSync(path, text);
  return loadScenarioInput({ input: path });
}

describe('the module and the command line', () => {
  it.each([
    ['a line comment', `// Mine\n${FILE}`, null],
    ['a block comment', `\n/* Mine, #1 */ ${FILE}`, null],
    ['a byte order mark and a comment', `\ufeff// Mine\n${FILE}`, null],
    ['a comment that links to another run', `// Based on ${linkTo(8)}\n${FILE}`, null],
    [
      'a page without a doctype',
      embedScenarioInHtml('<html><script type="application/json" id="run"></script>', FILE),
      null,
    ],
    ['a trace', `${formatTraceHeader(RUN)}\n{"i":1}\n`, null],
    ['a CSV export', `Time,Link\n12,${linkTo(7)}\n13,\n`, AT],
    ['a large CSV export', `Time,Link\n12,${linkTo(7)}\n${'13,\n'.repeat(300_000)}`, AT],
    ['a link that an email wrapped', linkTo(7).replace(/.{30}/g, '$&\n> '), AT],
    [
      'a link that was wrapped inside its position',
      linkTo(7).replace(/\.1\b(?!.*\.1\b)/, '\n.1'),
      AT,
    ],
    ['an escaped link', encodeURIComponent(linkTo(7)), AT],
  ])('both open text with %s', (_, text, at) => {
    expect(loadWithCli(text)).toMatchObject({ value: { run: RUN, at } });
    for (const opened of [open(text), open(new TextEncoder().encode(text))]) {
      expect(opened.run()).toEqual(RUN);
      expect(opened.position()).toEqual(at ?? { timeUs: 0, n: 0 });
    }
  });

  it('both name the line of an error, and do not open a link in a comment instead', () => {
    const text = `// Based on ${linkTo(8)}\n${FILE.replace('"version": 1,', '"version" 1,')}`;
    expect(loadWithCli(text)).toMatchObject({ problem: expect.stringContaining('at line 4.') });
    expect(() => open(text)).toThrow('at line 4.');
  });
});
