import { describe, expect, it } from 'vitest';
import {
  RECOVERY_CASES,
  runRecoveryCase,
} from '../../../analysis/history/recovery-logs.testkit.ts';
import { clickActionFor } from '../../../scenario/acts/click-action.ts';
import { center, encloses, rect } from '../drawing/geometry.ts';
import { hitTargetAt } from '../drawing/picture.ts';
import { layoutLanding } from '../landing/layout.ts';
import { createQuestionViewport } from '../lesson-diagrams/question-viewport.ts';
import { estimateTextWidth } from '../measure.testkit.ts';
import { findIllegibleTexts, sceneItems } from '../texts.testkit.ts';
import type { SixLogsViewport } from './layout.ts';
import { sixLogsPicture } from './six-logs.ts';

const SCREENS = [
  [2_560, 1_440],
  [1_440, 900],
  [1_280, 720],
  [1_024, 768],
  [768, 1_024],
  [844, 390],
  [640, 400],
  [390, 844],
  [375, 667],
  [320, 568],
  [400, 300],
] as const;
const VIEWPORTS = SCREENS.flatMap(([w, h]) => [layoutLanding(w, h), createQuestionViewport(w, h)]);

describe.each(RECOVERY_CASES)('%s', (name) => {
  const { logs, source } = runRecoveryCase(name);
  const { view, group } = source;
  const draw = (viewport: SixLogsViewport) =>
    sixLogsPicture(logs, viewport, 'light', estimateTextWidth, (id) => clickActionFor(view, id));

  it('is legible, and offers every node, instance and zone above the caption, at every size', () => {
    const ids = [...view.hosts, ...view.instances].map(({ id }) => id);
    for (const viewport of VIEWPORTS) {
      const { widthPx, captionY } = viewport;
      const picture = draw(viewport);
      expect(findIllegibleTexts(picture.scene), `${widthPx} × ${captionY}`).toEqual([]);
      const reachable = picture.hitTargets
        .filter((target) => encloses(rect(0, 0, widthPx, captionY), target))
        .map((target) => hitTargetAt(picture, center(target).x, center(target).y)?.id);
      expect(reachable.sort()).toEqual([...ids, 'A', 'B', 'C'].sort());
    }
  });

  it('draws and describes the engine’s SCLs, with each instance inside its zone', () => {
    const { scene, description } = draw(layoutLanding(1_440, 900));
    const items = new Map(sceneItems(scene).map((item) => [item.id, item]));
    expect(items.size).toBe(sceneItems(scene).length);
    for (const { host, scl } of group.segments) {
      expect(items.get(`${host}.scl`)).toMatchObject({ text: String(scl) });
      expect(description).toMatch(new RegExp(`${host}: [^.]*SCL ${scl}\\b`));
    }
    for (const { id, az } of view.instances) {
      const [zone, card] = [items.get(`zone-${az}`), items.get(`${id}.card`)];
      expect(zone?.kind === 'rect' && card?.kind === 'rect' && encloses(zone, card)).toBe(true);
    }
  });
});

it('names its buttons, and draws the recomputed VDL through the last surviving record', () => {
  const { logs, source, records } = runRecoveryCase('survived');
  const { scene, hitTargets } = sixLogsPicture(
    logs,
    layoutLanding(1_440, 900),
    'dark',
    estimateTextWidth,
    (id) => clickActionFor(source.view, id),
  );
  expect(hitTargets.map(({ name }) => name)).toEqual(
    expect.arrayContaining([
      'Kill A1',
      'Restart C1',
      'Kill R1',
      'Restart the old writer',
      'Kill Availability Zone A',
    ]),
  );
  const [line, record] = ['new-vdl-line', `A1.record-${records.at(-1)}`].map((id) =>
    scene.actors.find((item) => item.id === id),
  );
  if (line?.kind !== 'lines' || record?.kind !== 'rect') throw new Error('a mark is missing');
  expect(line.points[0]).toBe(center(record).x);
});
