import { groups as groupedBy } from 'd3-array';
import type { RedoRecordHistory } from '../../../analysis/history/log-history.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { isDownOrDestroyed } from '../../../status/components/machines.ts';
import { overlaps, rect } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import type { HitTarget, Picture, Viewport } from '../drawing/picture.ts';
import { createSceneLayers } from '../drawing/sheets.ts';
import { faces } from '../theme/fonts.ts';
import { drawLogRuler, everywhereIn, powerAt } from './draw-ruler.ts';
import { describeDurableLsn, describeRecord } from './log-words.ts';
import { type LogDisplayOptions, type LogPlan, logPlan } from './plan.ts';
import { annulledIn, drawPoints } from './points.ts';
import { type Capsule, capsulesOf, drawReaders, instanceMarkerTargets } from './readers.ts';

export interface LogPicture extends Picture {
  readonly plan: LogPlan;
  readonly description: string;
}

/** What is safe, as a line across the rulers of all copies. */
export function logPicture(
  view: ClusterView,
  entries: readonly RedoRecordHistory[],
  options: LogDisplayOptions,
  viewport: Viewport,
): LogPicture {
  const plan = logPlan(view, entries, options, viewport);
  const { ground, actors, scene } = createSceneLayers(viewport);
  const capsules = capsulesOf(plan, actors);
  drawZones(ground, plan);
  drawAnnulled(ground, plan, capsules);
  drawReaders(actors, plan, capsules);
  const everywhere = everywhereIn(plan);
  plan.rulers.forEach(({ name, segment }, row) => {
    actors.for(segment?.id ?? name, 1, () => drawLogRuler(actors, plan, row, everywhere));
  });
  drawPoints(actors, plan);
  drawCursor(actors, plan);
  drawEmpty(actors, plan);
  const hitTargets = [
    ...recordTargets(plan),
    ...instanceMarkerTargets(plan, capsules),
    ...trackTargets(plan),
  ];
  return { scene, plan, description: describeDurableLsn(plan), hitTargets };
}

function drawZones(pen: Pen, { rulers, yOf, rowPx, widthPx }: LogPlan): void {
  for (const [az, here] of groupedBy(rulers, (ruler) => ruler.az)) {
    const y = yOf(rulers.findIndex((ruler) => ruler.az === az));
    pen.rect(`zone ${az}`, 'band', rect(0, y, widthPx, here.length * rowPx), 0, {
      fill: pen.colors.band,
    });
  }
}

function drawAnnulled(pen: Pen, plan: LogPlan, capsules: readonly Capsule[]): void {
  const { colors } = pen;
  const taken = capsules.map(({ x, w }) => rect(x, 0, w, 1));
  for (const { lsns, ...box } of annulledIn(plan).toReversed()) {
    pen.rect(`annulled ${lsns}`, 'state', box, 0, { fill: colors.stage });
    pen.hatch(`annulled hatch ${lsns}`, box, 0, colors.fail, 0.3, 12);
    const w = pen.measure(lsns, faces.figure.font);
    const middle = box.x + box.w / 2;
    // The readers stand where it ends: its name gives way to them.
    const x = [middle, middle - w / 2, middle - w, middle - 2 * w].find(
      (at) => at > w / 2 && !taken.some((other) => overlaps(other, rect(at - w / 2, 0, w, 1))),
    );
    if (x === undefined) continue;
    taken.push(rect(x - w / 2, 0, w, 1));
    const how = { fill: colors.failText, align: 'center' } as const;
    pen.text(`annulled word ${lsns}`, 'truncated', x, box.y - 22, { ...how, face: 'name' });
    pen.text(`annulled lsns ${lsns}`, lsns, x, box.y - 7, { ...how, face: 'figure' });
  }
}

function drawCursor(pen: Pen, plan: LogPlan): void {
  const { colors } = pen;
  const { options, xOf, yOf, rowPx, columnPx, columns, from, to, top, bottom } = plan;
  const strip = (lsn: number | null, name: string, stroke: string): void => {
    const at = columns
      .slice(from, to)
      .findIndex((each) => each.kind === 'record' && each.entry.lsn === lsn);
    if (at >= 0)
      pen.rect(name, 'frame', rect(xOf(from + at), top, columnPx, bottom - top), 4, {
        stroke,
        width: 1.5,
      });
  };
  strip(options.hovered, 'hovered', colors.lineStrong);
  strip(options.selected, 'selected', colors.selected);
  const { row = 0, column = -1 } = options.cursor ?? {};
  if (column < from || column >= to) return;
  const box = rect(xOf(column), yOf(row), xOf(column + 1) - xOf(column), rowPx);
  pen.rect('cursor', 'frame', box, 4, { stroke: colors.focus, width: 2 });
}

/** Rulers without a record on them: what would come here. */
function drawEmpty(pen: Pen, { columns, groups, left, right, yOf, rowPx }: LogPlan): void {
  if (columns.some(({ kind }) => kind === 'record')) return;
  const [group] = groups.length === 1 ? groups : [];
  const lines = group
    ? [
        `PG ${group.id} has no redo records yet.`,
        `Writes to pages ${group.firstPage}–${group.lastPage} appear here.`,
      ]
    : ['There are no redo records yet.', 'The next write appears here.'];
  lines.forEach((text, row) => {
    const how = {
      face: 'client',
      fill: pen.colors.muted,
      align: 'center',
      maxWidth: right - left,
    } as const;
    pen.text(`empty ${row}`, text, (left + right) / 2, yOf(row) + rowPx * 0.55, how);
  });
}

function recordTargets(plan: LogPlan): readonly HitTarget[] {
  const { columns, from, to, xOf, columnPx, top, heightPx } = plan;
  return columns.slice(from, to).flatMap((column, i) => {
    if (column.kind !== 'record') return [];
    const id = String(column.entry.lsn);
    return {
      id: `record ${id}`,
      // Only what is pointed at is ever asked.
      get name() {
        return describeRecord(column.entry, plan);
      },
      entity: { kind: 'record', id } as const,
      ...rect(xOf(from + i), top, columnPx, heightPx - top),
    };
  });
}

const FINGER_PX = 44;

/** The name of a ruler selects its copy; the sign of power of a dead one brings its machine back. */
const trackTargets = (plan: LogPlan): readonly HitTarget[] =>
  plan.rulers.flatMap(({ segment }, row): readonly HitTarget[] => {
    if (!segment) return [];
    const { id, host, member, scl } = segment;
    const name = `Segment ${member} on ${host} is complete up to LSN ${scl} (its SCL).`;
    const box = rect(0, plan.yOf(row), plan.left, plan.rowPx);
    const ruler: HitTarget = { id, name, entity: { kind: 'segment', id }, ...box };
    if (!isDownOrDestroyed(segment)) return [ruler];
    const { x, y } = powerAt(plan, row);
    const h = Math.min(FINGER_PX, plan.rowPx);
    const power: HitTarget = {
      id: `power ${id}`,
      name: `Restart ${host}`,
      entity: { kind: 'node', id: host },
      action: { act: { op: 'restore', target: host }, reason: null, on: true },
      ...rect(x - FINGER_PX / 2, y - h / 2, FINGER_PX, h),
    };
    return [ruler, power];
  });
