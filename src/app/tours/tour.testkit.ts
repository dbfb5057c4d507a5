import { encodeLink } from '../../scenario/links/link.ts';
import type { LinkUiSettings } from '../../scenario/links/payload.ts';
import { createSixCopiesRun, SANDBOX_SIM_US_PER_SECOND } from '../../scenario/six-copies-run.ts';
import type { Tour } from '../../scenario/tours/tour.ts';
import { formatTourFragment, packTour } from '../../scenario/tours/tour-link.ts';
import { endOfInstant } from '../../sim/engine/time.ts';
import copiedTalk from './talk-2.0.json' with { type: 'json' };

/** Links to the first screen's run, in which `killed` fail one by one from 3 ms on. */
export function momentLink(
  timeUs: number,
  killed: readonly string[] = [],
  ui: LinkUiSettings = {},
) {
  const interventions = killed.map((target, i) => ({
    at: endOfInstant(3_000 + 437 * i),
    act: { op: 'crash', target } as const,
  }));
  const run = { ...createSixCopiesRun(), interventions };
  const link = { run, at: endOfInstant(timeUs), play: false, title: '' };
  const simple = ui['view'] ? '' : '&simple=1';
  return encodeLink({ ...link, ui: { ...ui, rate: SANDBOX_SIM_US_PER_SECOND } }) + simple;
}

export const SAMPLE_TOUR: Tour = {
  title: 'Quorums',
  moments: [
    { link: momentLink(2_900), caption: 'Count the acks.' },
    { link: momentLink(3_600, ['C1', 'C2']), caption: 'هل لاحظ العميل؟ 🙂' },
    {
      link: momentLink(90_000, ['C1', 'C2', 'B1']),
      caption: '<b>Why</b> wait? https://example.org',
    },
    { link: momentLink(3_600, ['A1'], { view: 'log' }), caption: 'One "gap",\n// two lines' },
    { link: '#q=quorum', caption: '' },
  ],
};

export const tourFragment = (tour: Tour, index = 0): string =>
  formatTourFragment({ body: packTour(tour)!, index });

/** A copy of the talk of release 2.0. Its moments 10 and 14 each simulate half a minute of load. */
export const COPIED_TALK_FRAGMENT = `#tour=${copiedTalk.packed}`;
