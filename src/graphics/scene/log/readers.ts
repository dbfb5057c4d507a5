import { groups as groupedBy } from 'd3-array';
import { isActiveWriter, runningReplicas } from '../../../status/components/machines.ts';
import { formatList, plural } from '../../../text/format.ts';
import type { Rect } from '../drawing/display.ts';
import { rect } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import type { HitTarget } from '../drawing/picture.ts';
import { faces } from '../theme/fonts.ts';
import { edgeOf, type LogPlan } from './plan.ts';

/** Instances that have come equally far, as one capsule above the rulers. */
export interface Capsule extends Rect {
  readonly ids: readonly string[];
  readonly text: string;
  readonly writes: boolean;
  /** Where it stands on the rulers. */
  readonly atX: number;
}

const APART_PX = 6;
const faceOf = ({ narrow, top }: LogPlan) => (narrow || top < 56 ? faces.name : faces.clientName);

/** From right to left, each as near to its place as the one before allows; what finds no room is left out. */
export function capsulesOf(plan: LogPlan, { measure }: Pen): readonly Capsule[] {
  const { view, top, widthPx } = plan;
  const readers = groupedBy(runningReplicas(view), ({ readPoint }) => edgeOf(plan, readPoint)).map(
    ([atX, all]) => {
      const ids = all.map(({ id }) => id);
      return {
        atX,
        ids,
        text: ids.length > 2 ? `${ids.length} replicas` : ids.join(' '),
        writes: false,
      };
    },
  );
  const writers = view.instances
    .filter(isActiveWriter)
    .slice(0, 1)
    .map(({ id }) => {
      const atX = edgeOf(plan, Math.max(view.volume.allocated, view.volume.vdl));
      return { atX, ids: [id], text: id === 'W' ? 'Writer' : `${id} (writer)`, writes: true };
    });
  const h = Math.min(34, top - 12);
  const capsules: Capsule[] = [];
  let freeX = widthPx - APART_PX;
  for (const { atX, ...each } of [
    ...writers,
    ...readers.toSorted((a, b) => (b.atX ?? 0) - (a.atX ?? 0)),
  ]) {
    const w = measure(each.text, faceOf(plan).font) + h * 0.8;
    const x = Math.min((atX ?? 0) - w / 2, freeX - w);
    if (atX === null || x < -w / 2) continue;
    capsules.push({ ...each, atX, ...rect(x, Math.max(2, (top - h) * 0.4), w, h) });
    freeX = x - APART_PX;
  }
  // At the beginning of a log there is room to the right only.
  const shift = Math.max(0, -freeX);
  return capsules.map((capsule) => ({ ...capsule, x: capsule.x + shift }));
}

/** How far the writer has written and each replica reads. */
export function drawReaders(pen: Pen, plan: LogPlan, capsules: readonly Capsule[]): void {
  const { colors } = pen;
  const face = faceOf(plan);
  for (const { ids, text, writes, atX, x, y, w, h } of capsules)
    pen.for(ids.join(' '), 1, () => {
      const leaderLine = [x + w / 2, y + h, atX, plan.top - 2, atX, plan.bottom];
      pen.poly('line', 'ruler', leaderLine, { stroke: colors.lineStrong, width: 1 });
      const outline = writes
        ? { stroke: colors.text, width: 2 }
        : { stroke: colors.lineStrong, width: 1.25 };
      pen.rect('capsule', 'frame', rect(x, y, w, h), h / 2, { fill: colors.surface, ...outline });
      const how = { face, fill: colors.text, align: 'center' } as const;
      pen.text('name', text, x + w / 2, y + h / 2 + face.size * 0.36, how);
    });
}

export const instanceMarkerTargets = (
  { view }: LogPlan,
  capsules: readonly Capsule[],
): readonly HitTarget[] =>
  capsules.map(({ ids, writes, x, y, w, h }) => {
    const [id = ''] = ids;
    const point = view.instances.find((each) => each.id === id)?.readPoint;
    const name = writes
      ? `The writer’s latest LSN is ${Math.max(view.volume.allocated, view.volume.vdl)}.`
      : `${formatList(ids)} ${plural(ids.length, 'serves', 'serve')} reads as of LSN ${point}.`;
    return { id: `reader ${id}`, name, entity: { kind: 'instance', id }, x, y, w, h };
  });
