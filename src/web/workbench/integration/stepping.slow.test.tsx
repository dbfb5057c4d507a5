import { describe, expect, it } from 'vitest';
import { passTime, renderPage, settled } from '../../../tests/kit/render.testkit.tsx';
import {
  advanceMs,
  captionRegion,
  click,
  focus,
  get,
  intervene,
  press,
  readCommitCount,
  readFingerprint,
  seek,
  selectBySearch,
} from '../../../tests/kit/workbench.testkit.ts';

/** A run with many events, often several in the same microsecond. */
const BUSY_RUN = {
  scenario: 'busy',
  seed: 7,
  interventions: [
    { at: { timeUs: 2_000, n: 0 }, act: { op: 'write', count: 5 } },
    { at: { timeUs: 4_000, n: 0 }, act: { op: 'crash', target: 'B2' } },
    { at: { timeUs: 6_000, n: 1 }, act: { op: 'slow', target: 'C1', on: true } },
    { at: { timeUs: 9_000, n: 0 }, act: { op: 'restore', target: 'B2' } },
  ],
};

const timeline = () => get('slider', 'Time');

it.each(['event', 'beat', 'commit'] as const)(
  'thirty %s steps forward and thirty back visit the same positions',
  async (grain) => {
    const { api } = await renderPage({ ui: null, run: BUSY_RUN });
    const walk = async (direction: 1 | -1) => {
      const visited = [readFingerprint()];
      for (let i = 0; i < 30; i++) {
        await api.step(grain, direction);
        visited.push(readFingerprint());
      }
      return visited;
    };
    await seek(5_000);
    // Start on a step boundary, so that stepping back can end at exactly this position.
    await settled(api.step(grain, 1));
    const forward = await settled(walk(1));
    expect(new Set(forward.map(({ hash }) => hash)).size).toBe(31);
    // A seek clears the record of forward steps, so each step back has to search for its target.
    await settled(api.seek(api.position()));
    expect(await settled(walk(-1))).toEqual(forward.toReversed());
  },
);

describe('a link', () => {
  /** Steps forward one event at a time, and records the link and the moment after each step. */
  async function recordSteps(fromUs: number, count: number) {
    const { api } = await renderPage({ ui: null, run: BUSY_RUN });
    await seek(fromUs);
    const steps: { link: string; timeUs: number; moment: { hash: string } }[] = [];
    for (let i = 0; i < count; i++) {
      await api.step('event', 1);
      steps.push({ link: api.url(), timeUs: api.position().timeUs, moment: readFingerprint() });
    }
    const ties = steps.filter(({ timeUs }, i) => steps[i + 1]?.timeUs === timeUs);
    return { api, steps, ties };
  }

  it('copied after each of two hundred events opens at that event', async () => {
    const { api, steps, ties } = await recordSteps(3_000, 200);
    expect(new Set(steps.map(({ moment }) => moment.hash)).size).toBe(200);
    expect(ties.length).toBeGreaterThan(20);
    for (const { link, moment } of steps.toReversed()) {
      await api.open(link);
      expect(readFingerprint()).toEqual(moment);
    }
  });

  it('to one of several events in a microsecond opens at that event in a new tab', async () => {
    const { steps, ties } = await recordSteps(3_900, 60);
    expect(ties.length).toBeGreaterThan(3);
    for (const { link, moment } of [steps[0]!, ...ties.slice(0, 3), ties.at(-1)!, steps[59]!]) {
      await renderPage({ hash: new URL(link).hash, reducedMotion: false });
      expect(get('button', 'Play')).toBeVisible();
      expect(readFingerprint()).toEqual(moment);
    }
  });

  it('in the address bar tracks a paused run without adding history entries', async () => {
    const { api, tab } = await renderPage({ ui: null, run: BUSY_RUN });
    await passTime(1_000);
    expect(tab.href()).toBe(api.url());
    const entries = tab.fragments.length;
    await advanceMs(5);
    await passTime(1_000);
    expect(tab.href()).toBe(api.url());
    expect(tab.fragments).toHaveLength(entries);
  });
});

it('the timeline keys pause playback and match the step commands', async () => {
  const { api, app } = await renderPage({ run: BUSY_RUN });
  await seek(10_000);
  const visited: string[] = [];
  for (const grain of ['event', 'beat', 'commit'] as const)
    for (const direction of [1, -1] as const) {
      await settled(api.step(grain, direction));
      visited.push(api.hash());
    }
  await settled(api.seek({ timeUs: 0, n: 0 }));
  visited.push(api.hash());

  await settled(api.open(BUSY_RUN));
  await seek(10_000);
  await focus(timeline());
  const arrows = ['ArrowRight', 'ArrowLeft', 'Shift+ArrowRight', 'Shift+ArrowLeft'];
  for (const [index, key] of [...arrows, 'PageUp', 'PageDown', 'Home'].entries()) {
    await press(key);
    expect(api.hash(), key).toBe(visited[index]);
  }
  await press('End');
  expect(api.position()).toEqual(app.player.edge());
  await press(' ');
  expect(get('button', 'Pause')).toBeVisible();
  await press('ArrowLeft');
  expect(get('button', 'Play')).toBeVisible();
});

it('a step forward and a step back return to the same state', async () => {
  const { api } = await renderPage({ ui: null });
  await press(']', ']', ']');
  const before = api.hash();
  await press('.');
  expect(api.hash()).not.toBe(before);
  await press(',');
  expect(api.hash()).toBe(before);
});

it('Next commit stops exactly at the event that acknowledges the commit', async () => {
  await renderPage({ run: { scenario: 'quiet', seed: 41, interventions: [] } });
  await seek(5_000);
  await intervene({ op: 'write', count: 1 });
  await press('}');
  expect(readCommitCount()).toBe(1);
  expect(timeline().ariaValueText).toContain('acknowledges the commit');
  expect(captionRegion()).toHaveTextContent('acknowledges the commit');
  await press(',');
  expect(readCommitCount()).toBe(0);
});

it('a step back names the event that it undid, and restores the state, time and narration', async () => {
  await renderPage({ run: { scenario: 'first-write', seed: 7, interventions: [] } });
  await seek(5_000);
  await press(']');
  const before = [readFingerprint(), timeline().ariaValueText];
  await press('.', ',');
  expect(captionRegion()).toHaveTextContent('Stepped back over: ');
  expect([readFingerprint(), timeline().ariaValueText]).toEqual(before);
  await passTime(10_000);
  expect(captionRegion()).not.toHaveTextContent('Stepped back over: ');
});

it('Follow one write shows the stages of a transaction', async () => {
  await renderPage();
  await press('w', '}');
  await selectBySearch('Follow one write');
  const strip = get('region', /^Following transaction/);
  expect(get('button', /^The writer acknowledges the commit/, strip)).toBeVisible();
  await click('button', 'Stop following', strip);
  expect(strip).not.toBeInTheDocument();
});
