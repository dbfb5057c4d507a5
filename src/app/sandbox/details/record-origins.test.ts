import { expect, it } from 'vitest';
import { rowChangeOf } from '../../../analysis/requests/row/row-change.ts';
import { recordTipPx } from '../../../graphics/scene/cluster/marks.ts';
import { elementBox } from '../../../graphics/scene/cluster/menus/machine-buttons.ts';
import { boundsOf } from '../../../graphics/scene/cluster/subject/bounds.ts';
import { center, right } from '../../../graphics/scene/drawing/geometry.ts';
import { hitTargetAt } from '../../../graphics/scene/drawing/picture.ts';
import { recordBytes } from '../../../sim/aurora/volume/record-bytes.ts';
import { pictureOf, viewportInWindow } from '../picture.testkit.ts';
import { driveSandbox } from '../stepping.testkit.ts';
import { describeRecordOrigin } from './record-origins.ts';

const VIEWPORTS = [
  viewportInWindow(1_920, 911),
  viewportInWindow(1_536, 695),
  viewportInWindow(390, 844),
];

async function openCommittedWrite() {
  const screen = driveSandbox();
  await screen.press(5);
  return screen;
}

it.each(VIEWPORTS)('puts a record’s target on its chip at $widthPx px', async (viewport) => {
  const screen = await openCommittedWrite();
  const picture = pictureOf(screen.presenter.screen(), viewport);
  // A chip fades as it scrolls out of view.
  const chips = picture.items.filter(({ id, alpha }) => /^A1\.record-\d+$/.test(id) && !alpha);
  expect(chips.length).toBeGreaterThan(0);
  for (const chip of chips) {
    const box = boundsOf(chip);
    // A record's tip reaches into the notch of the next.
    const tip = recordTipPx(box);
    for (const x of [box.x + tip, right(box) - 1]) {
      const { id, lsn, ignoresTouch } = hitTargetAt(picture, x, center(box).y)!;
      expect([`A1.record-${lsn}`, ignoresTouch]).toEqual([chip.id, true]);
      screen.presenter.controls.showRecordOrigin(id, lsn!);
      expect(screen.seen().claim).toEqual({ received: { node: 'A1', lsn } });
    }
  }
  const last = boundsOf(chips.at(-1)!);
  expect(hitTargetAt(picture, center(last).x, last.y + last.h + 6)?.name).toBe('Kill A1');
});

it('leaves the middle of a node’s element to voice control at every step', async () => {
  const screen = driveSandbox();
  for (let step = 0; step < 5; step++) {
    await screen.press();
    for (const viewport of VIEWPORTS) {
      const { hitTargets } = pictureOf(screen.presenter.screen(), viewport);
      const { x, y } = center(elementBox(hitTargets.find(({ id }) => id === 'A1')!, hitTargets));
      expect(hitTargetAt({ hitTargets }, x, y)?.id).toBe('A1');
    }
  }
});

it('gives a record’s LSN, page, change and size, from the history or else from storage', async () => {
  const screen = await openCommittedWrite();
  const { lsn, page, key } = rowChangeOf(screen.write())!;
  const bytes = recordBytes(screen.write().logged.find((each) => each.lsn === lsn)!);
  const { moment } = screen.presenter.screen();
  const caption = describeRecordOrigin('log:A1', lsn, moment);
  expect(caption.id).toBe('origin.writer');
  for (const fact of [`LSN ${lsn}`, `page ${page}`, `row ${key}`, '“hello”', `${bytes} bytes`])
    expect(caption.detail).toContain(fact);
  expect(JSON.stringify(caption)).not.toContain('UPDATE');
  const forgotten = { ...moment, eventsNewestFirst: () => [] };
  expect(describeRecordOrigin('log:A1', lsn, forgotten).detail).toBe(caption.detail);
});
