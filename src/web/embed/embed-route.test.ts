import { describe, expect, it } from 'vitest';
import { momentLink, SAMPLE_TOUR, tourFragment } from '../../app/tours/tour.testkit.ts';
import { parseEmbedParams } from './embed-params.ts';
import { parseEmbedLink } from './embed-route.ts';
import { unsupportedMoments } from './embed-support.ts';

const MOMENT = momentLink(3_000, [], { q: 'three' });
const tourOf = (...links: string[]) => ({
  title: '',
  moments: links.map((link) => ({ link, caption: '' })),
});

function open(link: string, heightPx = 720) {
  const parsed = parseEmbedLink(parseEmbedParams(`${link}&embed=1`), heightPx);
  return parsed.ok ? parsed.value : { kind: 'error', problems: [parsed.problem] };
}

describe('an embed’s link', () => {
  it.each([
    '#q=three',
    '#ch=s04',
    '#ch=s15.stop-commits',
    '#q=read-only',
    '#q=practice-vdl&seed=7',
  ])('opens %s as a lesson', (link) =>
    expect(open(`${link}&theme=dark`)).toEqual({ kind: 'lesson', fragment: link, problems: [] }),
  );

  it('opens a moment in a lesson at the time in the link', () =>
    expect(open(`${MOMENT}&t=5ms`)).toMatchObject({
      kind: 'moment',
      fragment: expect.stringContaining('&t=5.000ms'),
      problems: [],
    }));

  it.each([
    ['a plain run', momentLink(3_000)],
    ['a link to the workbench', momentLink(3_000, [], { view: 'log' })],
    ['the first screen', '#q=1&show=picture'],
    ['a moment with `show`', `${MOMENT}&show=controls`],
    ['a moment with `until`', `${MOMENT}&until=9ms`],
    ['a moment with `autoplay`', `${MOMENT}&autoplay=1`],
    ['a tour without lessons', tourFragment(tourOf('#q=home', momentLink(3_000), '#q=drill'))],
  ])('shows %s on the sandbox', (_, link) =>
    expect(open(link)).toMatchObject({ kind: 'run', problems: [] }),
  );

  it.each([400, 480, 560])('keeps the sandbox in a frame that is %i px high', (heightPx) => {
    expect(open(MOMENT, heightPx)).toMatchObject({ kind: 'run', problems: [] });
    expect(open(tourFragment(SAMPLE_TOUR), heightPx)).toMatchObject({ kind: 'run', tour: {} });
    expect(open('#q=three', heightPx).kind).toBe('lesson');
  });

  it.each([0, 640, 720, 860])('keeps the lesson in a frame that is %i px high', (heightPx) => {
    expect(open(MOMENT, heightPx).kind).toBe('moment');
    expect(open(tourFragment(SAMPLE_TOUR), heightPx).kind).toBe('tour');
  });

  it('offers today’s lesson only where the link’s own would have played', () => {
    const removed = momentLink(3_000, [], { q: 'zone' });
    expect(open(removed)).toMatchObject({ kind: 'run', link: { offeredLesson: 'failures' } });
    for (const embed of [open(removed, 480), open(`${removed}&show=picture`)]) {
      expect(embed).toMatchObject({ kind: 'run', problems: [] });
      expect(embed).not.toHaveProperty('link.offeredLesson');
    }
  });

  it('opens a tour that contains a lesson on the lesson player', () => {
    const fragment = tourFragment(SAMPLE_TOUR, 2);
    for (const flag of ['present', 'hall'])
      expect(open(`${fragment}&${flag}`)).toEqual({ kind: 'tour', fragment, problems: [] });
  });

  it.each([
    ['#q=three&show=picture', 'lesson', /^show: this parameter applies to a run/],
    ['#q=three&t=3ms', 'lesson', /^t: this parameter applies to a run/],
    ['#q=three&tehme=dark', 'lesson', /^Unknown embed parameter "tehme"/],
    ['#q=nothing', 'error', /^There is no question “nothing”/],
    ['#q=drill', 'error', /^An embed cannot show the failover drill/],
    ['#q=course', 'error', /^An embed cannot show the list of questions/],
  ])('reports the problem in %s', (link, kind, problem) =>
    expect(open(link)).toMatchObject({ kind, problems: [expect.stringMatching(problem)] }),
  );
});

it('lists the moments of a tour that need the full app', () => {
  const links = [...SAMPLE_TOUR.moments.map(({ link }) => link), MOMENT, '#q=incidents'];
  expect(unsupportedMoments(tourOf(...links))).toEqual([
    { number: 4, screen: 'a view in All tools' },
    { number: 7, screen: 'the list of incidents' },
  ]);
});
