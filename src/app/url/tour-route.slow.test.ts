import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parseScenarioFile } from '../../scenario/files/file.ts';
import { decodeFileText } from '../../scenario/files/file-text.ts';
import {
  namesTourFormat,
  parseTourFile,
  serializeTourFile,
} from '../../scenario/files/tour-file.ts';
import { FINAL_TRANSFORMS, PAGE_URL, TRANSFORMS } from '../../scenario/links/forwarding.testkit.ts';
import { decodeLink } from '../../scenario/links/link.ts';
import { momentLink, SAMPLE_TOUR, tourFragment } from '../tours/tour.testkit.ts';
import { MemoryTab } from './memory-tab.testkit.ts';
import { previewLink } from './screen-keys.ts';
import { parseTourRoute, validateTour } from './tour-route.ts';

const parse = (text: string) => parseTourRoute(text, new MemoryTab());
const LINK = PAGE_URL + tourFragment(SAMPLE_TOUR, 2);
const problem = (pattern: RegExp) => ({ ok: false, problem: expect.stringMatching(pattern) });
const invalid = (pattern: RegExp) => ({ problem: { message: expect.stringMatching(pattern) } });
const tourOf = (link: string, caption = '', count = 1) => ({
  title: '',
  moments: Array(count).fill({ link, caption }),
});

describe('a tour’s link', () => {
  it.each(Object.entries({ ...TRANSFORMS, ...FINAL_TRANSFORMS }))('opens %s', (_, transform) => {
    for (const at of [0, 0.31, 0.67, 0.99])
      expect(parse(transform(LINK, at))).toMatchObject({ tour: SAMPLE_TOUR, index: 2 });
  });

  it('opens as it did when version 1 was published', () => {
    const moments = [
      {
        link: '#v1.d.g6opzqzQTc4vyAS2OOBKDIGNMogjTE1MDOEOQUoiUMcAW2sQF0D8agpsdNYCAA&t=8.828ms.1&simple=1',
        caption: 'Count the acks.',
      },
      { link: '#q=zone', caption: 'למה?' },
    ];
    expect(
      parse(
        '#tour=1.d.MzQvKDAsLI5WCizNLyrNBWanaCVnUDmlAHSsArC2KtYDalIuM9TTUiuxtdCzMLLILdYzVCvOzC3ISbUF5k2oLcWZFbrJ-QWZwDYL3BJDYLMO4g1TExNDuFeQEhnUO8D2HsQPkNAyBTZbgcVFtNL1OdfnXZ9iD3JBoS1YV2wsAA&m=1',
      ),
    ).toMatchObject({ tour: { title: 'Quorums', moments } });
  });

  it('opens wherever a line break falls', () => {
    for (const at of [...Array(12).keys()].flatMap((k) => [PAGE_URL.length + k, LINK.length - k]))
      expect(parse(`${LINK.slice(0, at)}\r\n${LINK.slice(at)}`)).toMatchObject({ index: 2 });
  });

  it('holds ten moments of one run in 2,000 characters, even if the captions do not compress', () => {
    const nodes = ['A1', 'A2', 'B1', 'B2', 'C1', 'C2', 'R1', 'W'];
    const moments = Array.from({ length: 10 }, (_, i) => ({
      link: momentLink(3_100 + 911 * i, nodes.slice(0, i), { step: `w${63 + 17 * i}` }),
      caption: createHash('shake128', { outputLength: 75 }).update(`${i}`).digest('base64'),
    }));
    expect(moments[0]!.caption).toHaveLength(100);
    expect((PAGE_URL + tourFragment({ title: 'Lecture 9', moments })).length).toBeLessThan(2_000);
  });

  it('never opens with other content when it is cut off or changed', () => {
    for (let at = LINK.indexOf('.d.') + 3; at < LINK.indexOf('&m=') - 1; at++) {
      expect(parse(LINK.slice(0, at))).toMatchObject(invalid(/cut off/));
      const route = parse(LINK.slice(0, at) + (LINK[at] === 'x' ? 'y' : 'x') + LINK.slice(at + 1));
      if (route?.kind === 'tour') expect(route.tour).toEqual(SAMPLE_TOUR);
      else expect(route).toMatchObject(invalid(/damaged|cut off/));
    }
  });

  it('names a newer format, a missing moment and an exceeded limit', () => {
    expect(parse(LINK.replace('tour=1', 'tour=2'))).toMatchObject(invalid(/newer version/));
    expect(parse(`${LINK}0`)).toMatchObject({
      index: 0,
      warning: expect.stringMatching(/no moment 30/),
    });
    expect(parse(tourFragment(tourOf('#q=1', '', 51)))).toMatchObject(invalid(/51 moments/));
  });

  it('lets the entry script request the code of its current moment', () => {
    expect(previewLink(tourFragment(SAMPLE_TOUR, 3)).screen).toMatchObject({ view: 'log' });
  });
});

describe('validateTour', () => {
  it('accepts 50 moments of 500 characters, and no more', () => {
    expect(validateTour(tourOf('#q=1', '🙂'.repeat(500), 50)).ok).toBe(true);
    expect(validateTour(tourOf('#q=1', 'a'.repeat(501)))).toEqual(problem(/moment 1 has 501.*500/));
    expect(validateTour(tourOf('#q=1', '', 0))).toEqual(problem(/no moments/));
  });

  it('keeps only the fragment of a full URL', () => {
    const link = momentLink(2_900);
    expect(validateTour(tourOf(` https://example.org/x${link}.`))).toEqual({
      ok: true,
      value: tourOf(link),
    });
  });

  it.each(['', '#', 'https://example.org/', 'javascript:alert(1)', '#q=nothing', '#v1.d.g6', LINK])(
    'refuses moment link %#',
    (link) => expect(validateTour(tourOf(link))).toEqual(problem(/^Moment 1: /)),
  );
});

describe('a tour’s file', () => {
  const text = serializeTourFile(SAMPLE_TOUR);

  it.each([
    Buffer.from(text),
    Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`),
    Buffer.from(`\ufeff${text}`, 'utf16le'),
    Buffer.from(`// Week 9\n${text.replaceAll('"\n', '",\n')}`),
  ])('opens however an editor saved it (%#)', (bytes) => {
    const text = decodeFileText(bytes);
    expect(text.ok && parseTourFile(text.value)).toEqual({ ok: true, value: SAMPLE_TOUR });
  });

  it.each([
    [text.replaceAll('"', '”'), /invalid JSON at line 2/],
    [text.replace('"caption"', '"captoin"'), /Moment 1.*captoin/],
    [text.replace('"version": 1', '"version": 2'), /newer version/],
  ])('names a mistake (%#)', (changed, pattern) => {
    expect(namesTourFormat(changed)).toBe(true);
    expect(parseTourFile(changed)).toEqual(problem(pattern));
  });

  it.each(['docs/example-tour.json', 'docs/teaching.md'])('opens as %s gives it', (name) => {
    const [json] = /^\{.*^\}/ms.exec(readFileSync(name, 'utf8'))!;
    const tour = parseTourFile(json);
    expect(tour.ok && validateTour(tour.value)).toEqual(tour);
  });

  it('is not mistaken for its first run by the command line or the console', () => {
    expect(parseScenarioFile(text)).toEqual(problem(/a tour/));
    expect(decodeLink(LINK)).toEqual(problem(/a tour/));
  });
});
