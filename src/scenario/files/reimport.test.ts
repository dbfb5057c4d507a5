import { describe, expect, it } from 'vitest';
import { encodeLink } from '../links/link.ts';
import { DEFAULT_RUN } from '../presets.ts';
import type { Run } from '../run.ts';
import { parseScenarioFile, serializeScenarioFile } from './file.ts';
import { formatTraceHeader } from './trace.ts';

const { scenario } = DEFAULT_RUN;
const RUN: Run = {
  scenario: { ...scenario, config: { ...scenario.config, replicas: 1, engine: 4 } },
  seed: 7,
  interventions: [{ at: { timeUs: 5_000, n: 0 }, act: { op: 'crash', target: 'B1' } }],
};
const AT = { timeUs: 12_850, n: 0 };
const LINK = `https://example.org/redoscope/${encodeLink({ run: RUN, at: AT, play: false, title: '', ui: {} })}`;

describe('a hand-edited scenario file', () => {
  const text = serializeScenarioFile(RUN, '', {
    at: null,
    rateUs: null,
    page: 'https://example.org/*a*/,}',
  });

  it('may contain comments and trailing commas', () => {
    const edited = `// Mine\n${text}`
      .replace('"B1"', '"B1", /* or B2, "C1" */')
      .replace('"seed": 7,', '"seed": 7, // a comment');
    expect(parseScenarioFile(edited)).toEqual(parseScenarioFile(text));
    expect(parseScenarioFile(edited).ok).toBe(true);
  });

  it.each([
    ['"seed": 7,', '"seed": 7'],
    ['"seed": 7,', '"seed": seven,'],
    ['"seed": 7,', "'seed': 7,"],
    ['"seed": 7,', '"seed" 7,'],
  ])('is rejected with the line number when %s becomes %s', (original, replacement) => {
    const line = text.split('\n').findIndex((each) => each.includes(original)) + 1;
    expect(parseScenarioFile(text.replace(original, replacement))).toEqual({
      ok: false,
      problem: expect.stringContaining(`at line ${line}.`),
    });
  });

  it('is rejected if a string is unterminated', () => {
    expect(parseScenarioFile(`{"format": "redoscope-scenario", ${'"\\'.repeat(300_000)}`).ok).toBe(
      false,
    );
  });

  it('is rejected with the name of a missing field', () => {
    expect(parseScenarioFile(text.replace('"target"', '"tagret"'))).toEqual({
      ok: false,
      problem: 'Action 1 is missing "target".',
    });
  });
});

describe('a run can be reopened from an export in the form of', () => {
  it('a trace of any length', () => {
    const trace = `${formatTraceHeader(RUN)}\r\n${'{"i":1}\n'.repeat(200_000)}`;
    expect(parseScenarioFile(trace)).toMatchObject({ value: { run: RUN, at: null } });
  });

  it.each([
    ['CSV', `Time,Link\r\n12,${LINK}\r\n13,\r\n`],
    ['CSV with quotes', `Time;Link\n"12";"${LINK}"\n`],
    ['JSON', JSON.stringify({ link: LINK, rows: [] })],
    ['Mermaid', `sequenceDiagram\n  %% ${LINK}\n  W->>A1: redo\n`],
    ['ShiViz', `(?<host>\\S*)\n\n# ${LINK}\nW {"W":1}\n`],
    ['a shortcut', `[InternetShortcut]\r\nURL=${LINK}\r\nIconIndex=0\r\n`],
    ['SVG', `<svg><a href="#g1"/><dc:source>${LINK.replaceAll('&', '&amp;')}</dc:source></svg>`],
  ])('%s', (_, text) => {
    expect(parseScenarioFile(text)).toMatchObject({ value: { run: RUN, at: AT } });
  });
});
