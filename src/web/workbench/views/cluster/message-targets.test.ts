import { expect, it } from 'vitest';
import { RunSource } from '../../../../analysis/cluster/run-source.testkit.ts';
import { MessageAim } from '../../../../graphics/host/message-aim.ts';
import { boundsOf } from '../../../../graphics/scene/cluster/subject/bounds.ts';
import { bottom, right } from '../../../../graphics/scene/drawing/geometry.ts';
import type { HitTarget } from '../../../../graphics/scene/drawing/picture.ts';
import { sceneItems, VIEWPORT_SIZES } from '../../../../graphics/scene/texts.testkit.ts';
import { createSixCopiesRun } from '../../../../scenario/six-copies-run.ts';
import { messageTargetsOf } from './entity-targets.ts';
import { drawWorkbench } from './workbench-picture.testkit.ts';

const justSent = new RunSource(createSixCopiesRun()).until('batch-sent').source();

// A message with a word is wider than the start of its wire, so it is drawn beside that point.
it.each(VIEWPORT_SIZES)('takes a click anywhere on a word that was just sent, at %o', (size) => {
  const { picture } = drawWorkbench(justSent, { size });
  const words = justSent.view.flights.flatMap(({ id, kind }) => {
    const items = sceneItems(picture.scene).filter(({ of }) => of === String(id));
    const glyph = items.find((item) => item.id === `${id}.glyph`);
    const hasWord = kind === 'redo' && items.some((item) => item.id === `${id}.glyph-value`);
    return hasWord && glyph ? { id, box: boundsOf(glyph) } : [];
  });
  expect(words).not.toEqual([]);
  for (const targets of [picture.messageTargets, () => messageTargetsOf(picture)]) {
    const aim = new MessageAim<HitTarget>();
    aim.onFrame(targets);
    for (const { id, box } of words)
      for (const x of [box.x + 1, right(box) - 1])
        for (const y of [box.y + 1, bottom(box) - 1]) {
          expect(aim.click({ x, y }, false)).toMatchObject({ id: `drop:${id}` });
          expect(aim.messageAt({ x, y }, true)?.id).toBe(`drop:${id}`);
        }
  }
});
