import { groups } from 'd3-array';
import type { LogAction } from '../../../analysis/log/model.ts';
import { rect } from '../drawing/geometry.ts';
import { font, type Pen } from '../drawing/pen.ts';
import type { HitTarget } from '../drawing/picture.ts';
import { type LogLayout, visibleLsnX } from './log-layout.ts';

const BADGE_PX = 17;

const numbersOf = ([first, ...rest]: readonly LogAction[]): string =>
  `${first?.number}${rest.length > 0 ? `–${rest.at(-1)?.number}` : ''}`;

/** Joins labels that end alike, as in "A1, B2 killed". */
const labelOf = (actions: readonly LogAction[]): string =>
  actions
    .map(({ label }, k) => {
      const verb = / \w+ed$/.exec(label)?.[0];
      return verb && actions[k + 1]?.label.endsWith(verb) ? label.slice(0, -verb.length) : label;
    })
    .join(', ');

/** Draws a numbered line where the log ended at each action. Actions that are too close share a number. */
export function drawActions(pen: Pen, layout: LogLayout): readonly HitTarget[] {
  const { text, stage, lineStrong } = pen.colors;
  const face = font(12, 600);
  const widthOf = (actions: readonly LogAction[]): number =>
    Math.max(BADGE_PX, pen.widthOf(numbersOf(actions), face) + 8);
  const badges: { readonly x: number; readonly actions: LogAction[] }[] = [];
  for (const [x, actions] of groups(layout.actions, (each) => visibleLsnX(layout, each.afterLsn))) {
    if (x === null) continue;
    const line = [x, layout.isFitted ? BADGE_PX : layout.top - 4, x, layout.bottom];
    pen.lines(`action-${actions[0]?.number}`, 'ruler', line, {
      stroke: lineStrong,
      width: 1,
      alpha: 0.7,
    });
    const last = badges.at(-1);
    if (last && x - last.x < widthOf(last.actions) + 2) last.actions.push(...actions);
    else badges.push({ x, actions });
  }
  return badges.map(({ x, actions }, k) => {
    const [numbers, label, w] = [numbersOf(actions), labelOf(actions), widthOf(actions)];
    const [id, box] = [
      `actions ${numbers}`,
      rect(Math.min(x - BADGE_PX / 2, layout.widthPx - w), 3, w, BADGE_PX),
    ];
    pen.rect(id, 'mark', box, BADGE_PX / 2, { fill: text });
    pen.text(`${id} number`, numbers, box.x + w / 2, 16, { face, fill: stage, align: 'center' });
    const spacePx = (badges[k + 1]?.x ?? layout.widthPx) - x - w - 6;
    // The fitted log has no brackets, so a label can take their line too.
    const words = label.split(' ');
    const heads = words.map((_, cut) => words.slice(0, words.length - cut).join(' '));
    const head = pen.fit(layout.isFitted ? heads : [label], face, spacePx);
    const style = { face, fill: text, maxWidth: spacePx + w - 6 };
    pen.text(`${id} label`, head, box.x + w + 3, 16, style);
    if (head) pen.text(`${id} more`, label.slice(head.length + 1), x + 4, 32, style);
    return { ...box, id, name: `${numbers}: ${label}`, entity: null };
  });
}
