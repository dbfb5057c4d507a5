import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { arbitraryLink } from '../run.testkit.ts';
import { MAX_LINK_TEXT_LENGTH } from './extract-links.ts';
import { FINAL_TRANSFORMS, PAGE_URL, TRANSFORMS } from './forwarding.testkit.ts';
import { decodeLink, encodeLink, findLinkInText } from './link.ts';
import type { LinkContent } from './payload.ts';

const transformNames = Object.keys(TRANSFORMS);
const finalTransformNames = Object.keys(FINAL_TRANSFORMS);
type Step = readonly [program: string, at: number];

const applyTransforms = (text: string, steps: readonly Step[]): string =>
  steps.reduce((each, [name, at]) => (TRANSFORMS[name] ?? FINAL_TRANSFORMS[name])!(each, at), text);

const arbitraryPosition = fc.double({ min: 0, max: 1, maxExcluded: true, noNaN: true });
const arbitraryStep = (choices: readonly string[]) =>
  fc.tuple(fc.constantFrom(...choices), arbitraryPosition);
const arbitrarySteps: fc.Arbitrary<readonly Step[]> = fc
  .tuple(
    fc.uniqueArray(arbitraryStep(transformNames), {
      selector: ([name]) => name,
      minLength: 1,
      maxLength: 3,
    }),
    fc.option(arbitraryStep(finalTransformNames)),
  )
  .map(([sent, read]) => (read === null ? sent : [...sent, read]));

function expectRoundTrip(link: LinkContent, steps: readonly Step[]): void {
  const opened = decodeLink(applyTransforms(PAGE_URL + encodeLink(link), steps));
  expect(opened).toMatchObject({ ok: true, value: { link, adjusted: [] } });
}

describe('a forwarded link decodes to the same run and position', () => {
  it.each([...transformNames, ...finalTransformNames])('%s', async (name) => {
    await fc.assert(
      fc.property(arbitraryLink, arbitraryPosition, (link, at) =>
        expectRoundTrip(link, [[name, at]]),
      ),
      { numRuns: 25 },
    );
  });

  it('after several transforms in sequence', async () => {
    await fc.assert(fc.property(arbitraryLink, arbitrarySteps, expectRoundTrip), { numRuns: 300 });
  });

  it('when it is unchanged', async () => {
    await fc.assert(
      fc.property(arbitraryLink, (link) => {
        const fragment = encodeLink(link);
        expect(findLinkInText(`${PAGE_URL}?embed=1${fragment}`)).toBe(fragment);
      }),
    );
  });
});

it.each([
  ['#ch=s05.count', '#ch=s05.count'],
  ['https://a.example/#ch=s05.count.', '#ch=s05.count'],
  ['<https://a.example/#ch%3Ds05.count>', '#ch=s05.count'],
  ['#ch=s05.count&utm_source=mail', '#ch=s05.count'],
  ['#ch=s05.count?fbclid=x', '#ch=s05.count'],
  ['#ch=s05.a-long\u00ad-name, you know', '#ch=s05.a-long-name'],
  ['#ch=3Ds05.co=\nunt', '#ch=s05.count'],
  ['#ch=s07', '#ch=s07'],
  ['Read https://a.example/#ch=s07.', '#ch=s07'],
  ['#ch%3Ds07&utm_source=mail', '#ch=s07'],
])('extracts a chapter or its step from %j', (text, fragment) =>
  expect(findLinkInText(text)).toBe(fragment),
);

it.each([
  ['#q=writer', 'writer'],
  ['#q=5', '5'],
  ['#q=read-only.', 'read-only'],
  ['#q=Writer', 'writer'],
  ['#Q=WRITER', 'writer'],
  ['#q=writer.', 'writer'],
  ['<https://a.example/#q=writer>', 'writer'],
  ['See https://a.example/#q=writer, and tell me', 'writer'],
  ['#q%3Dwriter', 'writer'],
  ['https://a.example/%23q%3Dwriter', 'writer'],
  ['#q=writer&utm_source=x', 'writer'],
  ['#q=writer?fbclid=x', 'writer'],
  ['#q = writer', 'writer'],
  ['#q=nowhere', 'nowhere'],
])('extracts a question from %j', (text, question) =>
  expect(findLinkInText(text)).toBe(`#q=${question}`),
);

it.each([
  '#top',
  '#introduction',
  '#:~:text=six%20copies',
  '#/settings',
  '#utm_source=news.example&utm_medium=mail',
  '#fbclid=IwAR0_x-1',
  'https://a.example/',
  'No link at all.',
])('finds no link in %j', (text) => expect(findLinkInText(text)).toBe(''));

it.each([
  ['#v', /cut off/],
  ['#v1', /cut off/],
  ['#&t=5ms', /cut off|damaged/],
  ['#&simple=1', /cut off|damaged/],
  ['#t=5ms', /cut off|damaged/],
  ['#.d.I0YNAAI&t=1ms', /damaged/],
  ['#V1.D.I0YNAAI', /damaged/],
  ['#ch=', /damaged/],
  ['#ch=nowhere', /damaged/],
])('reports %j as a truncated or damaged link', (text, problem) => {
  expect(decodeLink(text)).toMatchObject({ ok: false, problem: expect.stringMatching(problem) });
});

it('scans text of the maximum length without hanging', () => {
  for (const part of [
    '#',
    '<',
    ' ',
    '>',
    '%',
    '%41',
    '=',
    '\\',
    '&#',
    '-',
    '_',
    '.',
    '\n',
    '#v1.d.',
    '> ',
  ])
    expect(typeof findLinkInText(part.repeat(MAX_LINK_TEXT_LENGTH / part.length))).toBe('string');
}, 20_000);

it.each([
  'https://urldefense.proofpoint.com/v2/url?u=https-3A__example.org_redoscope_-23v1.d.a-2Db-5Fc-26t-3D12.850ms&d=DwMFaQ&c=x-y_z&e=',
  'https://urldefense.com/v3/__https://example.org/redoscope/*v1.d.a-b_c&t=12.850ms__;Iw!!AbC!dE_f-g$',
])('extracts a link from the Proofpoint URL %s', (wrappedUrl) => {
  expect(findLinkInText(wrappedUrl)).toBe('#v1.d.a-b_c&t=12.850ms');
});
