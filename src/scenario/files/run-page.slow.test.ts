import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { DEFAULT_RUN } from '../presets.ts';
import { arbitraryRun } from '../run.testkit.ts';
import { buildStandalonePage, parseScenarioFile, serializeScenarioFile } from './file.ts';
import { embedScenarioInHtml, extractScenarioFromHtml, findPublicBaseUrl } from './run-page.ts';

const TEMPLATE = readFileSync('src/web/standalone/standalone.html', 'utf8');
const viewState = { at: { timeUs: 12_850, n: 3 }, rateUs: 500.5, page: 'https://host/path/' };

const runWithTitle = (title: string) => ({
  ...DEFAULT_RUN,
  scenario: { ...DEFAULT_RUN.scenario, title },
});

describe('a run embedded in an HTML page', () => {
  it('round-trips with its view state, with any line endings', async () => {
    await fc.assert(
      fc.property(arbitraryRun, fc.constantFrom('\n', '\r\n', '\r'), (run, lineEnd) => {
        const page = embedScenarioInHtml(
          TEMPLATE,
          serializeScenarioFile(run, '', viewState),
        ).replaceAll('\n', lineEnd);
        expect(parseScenarioFile(page)).toMatchObject({
          ok: true,
          value: { run, ...viewState },
        });
      }),
    );
  });

  it.each([
    '</script><script>alert(1)</script>',
    '<!--<script>',
    "$& $' $` $1 $$",
    '& &lt; &amp;lt;',
    '\u2028\u2029 “é” 漢字 😀 \ud800',
    '__ICON__ /* script */',
  ])('escapes text so that it stays inside its script tag: %s', (title) => {
    const page = embedScenarioInHtml(TEMPLATE, serializeScenarioFile(runWithTitle(title)));
    expect(parseScenarioFile(page)).toMatchObject({ value: { run: runWithTitle(title) } });
    const [before, after] = page.split(extractScenarioFromHtml(page));
    expect(`${before}\n${after}`.replace(/\s/g, '')).toBe(TEMPLATE.replace(/\s/g, ''));
    expect(extractScenarioFromHtml(page)).toMatch(/^[\n -;=-~]+$/);
  });

  it('is rejected if it would be too large to reopen', () => {
    const text = 'x'.repeat(64_000_000);
    const act = { op: 'sql', session: 101, endpoint: 'cluster', statements: [], text } as const;
    const large = { ...DEFAULT_RUN, interventions: [{ at: viewState.at, act }] };
    expect(buildStandalonePage(TEMPLATE, large, viewState)).toMatchObject({
      problem: expect.stringMatching(/too large/),
    });
  });

  it('replaces a previously embedded run', () => {
    const first = embedScenarioInHtml(TEMPLATE, serializeScenarioFile(runWithTitle('One')));
    expect(embedScenarioInHtml(first, serializeScenarioFile(runWithTitle('Two')))).toBe(
      embedScenarioInHtml(TEMPLATE, serializeScenarioFile(runWithTitle('Two'))),
    );
  });

  it.each([
    ['another web page', '<!doctype html><title>Shop</title>'],
    ['the page without a run', TEMPLATE],
  ])('is reported as missing from %s', (_, page) => {
    expect(parseScenarioFile(page)).toMatchObject({
      ok: false,
      problem: expect.stringMatching(/^This HTML file contains no run/),
    });
  });
});

it.each([
  ['https://host/path/#v1.d.abc&t=1ms', 'https://host/path/'],
  ['https://me:secret@host:81/path/index.html?a=b#v1.d.abc', 'https://host:81/path/'],
  ['Look: <http://host/#v1.d.abc>', 'http://host/'],
  ['http://127.0.0.1:4173/#v1.d.abc', null],
  ['http://localhost:4173/', null],
  ['http://[::1]:4173/', null],
  ['file:///home/me/dist/index.html', null],
  ['#v1.d.abc', null],
  ['https://', null],
])('the public base URL of "%s" is %s', (text, page) => {
  expect(findPublicBaseUrl(text)).toBe(page);
});
