/** A lesson's picture draws the thing that its caption is about. */
import { describe, expect, it, vi } from 'vitest';
import { createTestApp } from '../../app/app.testkit.ts';
import { IncidentControls } from '../../app/questions/incident-controls.ts';
import { questionViewportInWindow } from '../../graphics/scene/lesson-diagrams/window.testkit.ts';
import { estimateTextWidth } from '../../graphics/scene/measure.testkit.ts';
import { findIllegibleTexts, sceneItems, sceneTexts } from '../../graphics/scene/texts.testkit.ts';
import { endOfInstant } from '../../sim/engine/time.ts';

async function openLesson(hash: string) {
  const { app, frames } = await createTestApp({ hash, reducedMotion: true });
  const { player, questions } = app;
  async function settle(): Promise<void> {
    do {
      await vi.dynamicImportSettled();
      frames.advance(500, 100);
    } while (player.state() !== 'paused');
  }
  await settle();
  function draw([widthPx, heightPx]: readonly [number, number]) {
    const display = {
      theme: 'light',
      shownUs: player.shownUs(),
      rateUs: 1,
      reducedMotion: true,
    } as const;
    const render = questions.question!.createRenderer(estimateTextWidth);
    const viewport = questionViewportInWindow(widthPx, heightPx);
    const { scene, description } = render(questions.moment(), viewport, display);
    expect(findIllegibleTexts(scene)).toEqual([]);
    return {
      text: sceneTexts(scene).join(' '),
      ids: sceneItems(scene).map(({ id }) => id),
      description,
    };
  }
  return { app, frames, settle, draw };
}

const WINDOWS = [
  [1_536, 695],
  [844, 390],
  [393, 659],
  [375, 553],
] as const;

it('draws the DNS record in the failover chapter, before and after it changes', async () => {
  const { app, settle, draw } = await openLesson('#ch=s12.endpoint');
  for (const target of ['W', 'R1']) {
    for (const size of WINDOWS) {
      const { text, description } = draw(size);
      expect(text).toMatch(new RegExp(`DNS.* → ${target}\\b`));
      expect(description).toContain(`DNS resolves the cluster endpoint to ${target}`);
    }
    app.director.move(1);
    await settle();
  }
});

describe('“The retry wrote twice”', () => {
  it('draws both orders of one cart, and the seconds in which checkouts were duplicated', async () => {
    const { app, frames, settle, draw } = await openLesson('#q=duplicate');
    const { recording } = new IncidentControls({ ...app, frames }).attempts()!.current;
    while (!recording.outcome) recording.advance(1_024);
    app.player.seek(endOfInstant(app.player.run().scenario.lengthUs));
    await settle();
    for (const size of WINDOWS) {
      const { text, ids, description } = draw(size);
      expect(text).toMatch(/#10040.*#10096/);
      expect(text).toContain('“cart 40”');
      expect(ids.filter((id) => id.startsWith('finding.second-'))).toHaveLength(2);
      expect(description).toMatch('“cart 40” is in rows #10040 and #10096');
    }
  });
});
