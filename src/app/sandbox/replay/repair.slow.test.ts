import { expect, it } from 'vitest';
import { estimateTextWidth } from '../../../graphics/scene/measure.testkit.ts';
import { sceneItems } from '../../../graphics/scene/texts.testkit.ts';
import { sceneColors } from '../../../graphics/scene/theme/scene-colors.ts';
import { createHomeRun } from '../../../scenario/home-run.ts';
import type { Run } from '../../../scenario/run.ts';
import { createTerabyteRun } from '../../../scenario/terabyte-run.ts';
import { seconds } from '../../../sim/engine/time.ts';
import { loadDetails } from '../details/load-details.ts';
import { viewportInWindow } from '../picture.testkit.ts';
import { createScreenPicture } from '../picture.ts';
import type { SandboxScreen } from '../sandbox-screen.ts';
import { linkTo, receive, scriptedRun } from './replay.testkit.ts';

/** A shorter wait keeps the tests quick. */
function killB2({ scenario, ...run }: Run, engine = scenario.config.engine): Run {
  const detection = { ...scenario.config.detection, segmentUs: seconds(2) };
  const config = { ...scenario.config, detection, engine };
  const quicker = { ...run, scenario: { ...scenario, config } };
  return scriptedRun([[250, { op: 'crash', target: 'B2' }]], quicker);
}

/** Returns the meanings of the strong colors in the picture. */
function loudColors(screen: SandboxScreen): readonly string[] {
  const { scene } = createScreenPicture(estimateTextWidth)(screen, viewportInWindow(1_536, 695), {
    theme: 'light',
    rateUs: 500,
    reducedMotion: false,
    shownUs: screen.moment.view.timeUs,
  });
  const inks = sceneItems(scene).flatMap((item) => Object.values(item));
  const colors = sceneColors('light');
  return (['redo', 'ack', 'ackStroke', 'gossip'] as const).filter((key) =>
    inks.includes(colors[key]),
  );
}

it('lets the writes recede behind the copies at 1 TB, without a request for the repair', async () => {
  await loadDetails();
  const { presenter, screen, player } = await receive(linkTo(killB2(createTerabyteRun()), 240));
  presenter.setOptions({ hasAccount: false });
  expect(loudColors(screen())).not.toContain('gossip');
  await player.withoutSlicing(async () => player.seek({ timeUs: seconds(6), n: 0 }));
  const seen = new Set<string>();
  for (let us = 0; us < 2_000; us += 250) {
    const isQueued = us === 0 ? 'commit-queued' : null;
    player.seekUntil(isQueued ? seconds(7) : player.position().timeUs + 250, ({ notes }) =>
      notes.some(({ type }) => type === isQueued),
    );
    expect(screen().caption.headline).toBe('Aurora is rebuilding B2’s copies.');
    expect(loudColors(screen())).toEqual(['gossip']);
    for (const { kind } of screen().model.flights) seen.add(kind);
  }
  expect([...seen]).toEqual(expect.arrayContaining(['redo', 'ack']));
});

it('leaves the headline to an action that follows the start of a repair', async () => {
  const { presenter, screen } = await receive(linkTo(killB2(createHomeRun()), 8_000));
  presenter.setOptions({ hasAccount: false });
  expect(screen().caption.headline).toBe('B3 is taking over from B2.');
  await presenter.controls.act({ op: 'crash', target: 'C1' });
  expect(screen().caption.headline).toMatch(/^Four nodes left/);
});

it.each([12, 13] as const)(
  'stops in the copying of engine %i, and names it on the way',
  async (engine) => {
    const { watch, next, screen, falseClaims } = await receive(
      linkTo(killB2(createHomeRun(), engine), 14_000),
      false,
    );
    const { headline, detail } = screen().caption;
    expect(headline).toBe('Aurora rebuilt B2’s copy. Writes continued. No commit was lost.');
    const [figures = ''] = /waiting \d\.\d\ss, copying 8\.\d\ss/.exec(detail) ?? ['no figures'];
    const [stops, lines] = [[] as SandboxScreen[], [...(await watch())]];
    for (; screen().steps; lines.push(...(await next()))) {
      expect(falseClaims()).toEqual([]);
      stops.push(screen());
    }
    const [copying, done] = stops.slice(2);
    expect(copying?.caption.headline).toBe('B3 is taking over from B2.');
    expect(done?.caption.detail.toLowerCase()).toContain(figures);
    expect(lines.filter((line) => line.endsWith('…'))).toEqual([
      'The repair: waiting, then copying…',
      'The repair: copying…',
    ]);
  },
);
