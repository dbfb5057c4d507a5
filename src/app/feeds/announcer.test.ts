import { describe, expect, it } from 'vitest';
import type { ClusterView, GroupView } from '../../sim/aurora/view/view.ts';
import { toyClusterView } from '../player/player.testkit.ts';
import type { AnnouncementVerbosity } from '../store/app-store.ts';
import { type AnnouncerInput, initialAnnouncerState, nextAnnouncement } from './announcer.ts';

const group = (healthy: number): GroupView =>
  ({
    id: 0,
    healthy,
    writesOk: healthy >= 4,
    readsOk: healthy >= 3,
    segments: Array.from({ length: 6 }),
    copies: 6,
  }) as unknown as GroupView;

const view = (commits: number, healthy = 6): ClusterView => ({
  ...toyClusterView(0, 0),
  groups: [group(healthy)],
  counters: { events: 0, messages: 0, commits, batches: 0, lost: 0 },
});

const inputAt = (nowMs: number, overrides: Partial<AnnouncerInput> = {}): AnnouncerInput => ({
  nowMs,
  state: 'playing',
  count: nowMs,
  view: view(0),
  sentence: 'B2 stores 1042',
  isKeyEvent: true,
  ...overrides,
});

/** Returns the announcement, or null, for each input in a sequence. */
function announcementsFor(
  inputs: readonly AnnouncerInput[],
  verbosity: AnnouncementVerbosity = 'milestones',
) {
  let announcerState = initialAnnouncerState(inputAt(0, { state: 'paused', count: 0 }));
  return inputs.map((each) => {
    const result = nextAnnouncement(announcerState, each, verbosity);
    announcerState = result.nextState;
    return result.message;
  });
}

describe('while playing', () => {
  it('summarizes activity in one announcement every four seconds', () => {
    const inputs = [0, 1, 2, 3, 4, 5, 6, 7, 8].map((s) =>
      inputAt(s * 1_000, { view: view(s + 1) }),
    );
    expect(announcementsFor(inputs).filter((said) => said !== null)).toEqual([
      'Simulation: 1 commit. Group 0 has 6 of 6 copies available.',
      'Simulation: 4 commits. Group 0 has 6 of 6 copies available.',
      'Simulation: 4 commits. Group 0 has 6 of 6 copies available.',
    ]);
  });

  it('announces nothing when nothing changed', () => {
    expect(announcementsFor([inputAt(5_000), inputAt(10_000), inputAt(15_000)])).toEqual([
      null,
      null,
      null,
    ]);
  });

  it('announces blocked writes as soon as the rate limit allows', () => {
    expect(
      announcementsFor([
        inputAt(5_000, { view: view(0, 3) }),
        inputAt(10_000, { view: view(0, 3) }),
      ]),
    ).toEqual(['Simulation: Group 0 has 3 of 6 copies available: writes blocked.', null]);
  });

  it('counts commits from the new position after a backward seek', () => {
    const inputs = [
      inputAt(5_000, { view: view(10) }),
      inputAt(10_000, { view: view(2) }),
      inputAt(15_000, { view: view(5) }),
    ];
    expect(announcementsFor(inputs).at(-1)).toBe(
      'Simulation: 3 commits. Group 0 has 6 of 6 copies available.',
    );
  });
});

describe('while stepping', () => {
  const step = (
    nowMs: number,
    count: number,
    overrides: Partial<AnnouncerInput> = {},
  ): AnnouncerInput => inputAt(nowMs, { state: 'paused', count, ...overrides });

  it('announces each key event immediately', () => {
    expect(announcementsFor([step(100, 1), step(200, 2), step(300, 2)])).toEqual([
      'Simulation: B2 stores 1042.',
      'Simulation: B2 stores 1042.',
      null,
    ]);
  });

  it('announces other events only at the "every step" verbosity', () => {
    const minorSteps = [step(100, 1, { isKeyEvent: false })];
    expect(announcementsFor(minorSteps)).toEqual([null]);
    expect(announcementsFor(minorSteps, 'every step')).toEqual(['Simulation: B2 stores 1042.']);
  });

  it('waits for the step to finish', () => {
    expect(announcementsFor([step(100, 1, { state: 'stepping' }), step(200, 2)])).toEqual([
      null,
      'Simulation: B2 stores 1042.',
    ]);
  });

  it('does not interrupt an announcement that was just made during playback', () => {
    const inputs = [inputAt(5_000, { view: view(3) }), step(5_500, 9, { view: view(3) })];
    expect(announcementsFor(inputs)[1]).toBeNull();
  });
});

it('announces nothing when turned off', () => {
  expect(announcementsFor([inputAt(5_000, { view: view(3) })], 'off')).toEqual([null]);
});

it('is silent during a long seek and announces where it ends', () => {
  const states = ['seeking', 'seeking', 'paused'] as const;
  const inputs = states.map((state, i) => inputAt(250 * (i + 1), { state }));
  expect(announcementsFor(inputs)).toEqual([null, null, 'Simulation: B2 stores 1042.']);
});
