import { describe, expect, it } from 'vitest';
import { RECOVERY_CASES, runRecoveryCase } from '../../analysis/cluster/recovery-cases.testkit.ts';
import { createClusterRenderer } from '../../graphics/scene/cluster/cluster-picture.ts';
import { clusterViewportIn } from '../../graphics/scene/cluster/viewport.ts';
import { center, encloses } from '../../graphics/scene/drawing/geometry.ts';
import { hitTargetAt } from '../../graphics/scene/drawing/picture.ts';
import { questionViewportInWindow } from '../../graphics/scene/lesson-diagrams/window.testkit.ts';
import { estimateTextWidth } from '../../graphics/scene/measure.testkit.ts';
import { findIllegibleTexts, sceneItems } from '../../graphics/scene/texts.testkit.ts';

const VIEWPORTS = [
  questionViewportInWindow(2_560, 1_440),
  questionViewportInWindow(1_440, 900),
  questionViewportInWindow(1_280, 720),
  questionViewportInWindow(1_024, 768),
  questionViewportInWindow(768, 1_024),
  questionViewportInWindow(734, 343),
  questionViewportInWindow(390, 844),
  questionViewportInWindow(375, 667),
].map((outer) => clusterViewportIn(outer, outer.top, outer.bottomY));
const DISPLAY = { theme: 'light', shownUs: 0, rateUs: 1, reducedMotion: true } as const;

describe.each(RECOVERY_CASES)('%s', (name) => {
  const { model, source } = runRecoveryCase(name);
  const { view, group } = source;
  const pictures = VIEWPORTS.map((viewport) =>
    createClusterRenderer(estimateTextWidth)({ ...model, flights: [] }, viewport, DISPLAY),
  );

  it('is legible, and offers every node, instance and zone, at every size', () => {
    const ids = [...view.hosts, ...view.instances].map(({ id }) => id);
    for (const picture of pictures) {
      const size = `${picture.scene.width} × ${picture.scene.height}`;
      expect(findIllegibleTexts(picture.scene), size).toEqual([]);
      const reachable = picture.hitTargets
        .filter(({ action }) => action)
        .map((target) => hitTargetAt(picture, center(target).x, center(target).y)?.id);
      expect(reachable.sort(), size).toEqual([...ids, 'A', 'B', 'C'].sort());
    }
  });

  it('describes the engine’s SCLs, and draws each instance inside its zone', () => {
    const { scene, description, boxes } = pictures[1]!;
    const ids = sceneItems(scene).map(({ id }) => id);
    expect(ids).toEqual([...new Set(ids)]);
    for (const { host, scl } of group.segments)
      expect(description).toContain(`${host}: SCL ${scl}`);
    for (const { id, az } of view.instances)
      expect(encloses(boxes[`zone:${az}`]!, boxes[id]!)).toBe(true);
  });
});
