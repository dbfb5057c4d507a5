/**
 * The picture of the Compare view: one transaction on both systems, which `analysis/compare` finds
 * and `race.ts` draws.
 */

import type { CommitStep } from '../../../analysis/compare/commit-path.ts';
import type { ComparisonMoment } from '../../../analysis/compare/comparison-moment.ts';
import { formatLatency } from '../../../text/time.ts';
import { rect } from '../drawing/geometry.ts';
import { createSceneLayers } from '../drawing/layers.ts';
import { font } from '../drawing/pen.ts';
import type { Picture, Viewport } from '../drawing/picture.ts';
import {
  arcPoints,
  COMPARED_SYSTEMS,
  drawLogBrackets,
  drawRaceArc,
  drawRaceAxis,
  drawRaceLatency,
  drawRaceQuorum,
  drawRaceStop,
  layoutRace,
} from './race.ts';

export interface ComparisonPicture extends Picture {
  readonly moment: ComparisonMoment;
  readonly description: string;
}

export const describeCommitStep = ({ description, fromUs, toUs }: CommitStep): string =>
  `${description}: ${formatLatency(toUs - fromUs)}, from ${formatLatency(fromUs)} to ${formatLatency(toUs)} (simulated).`;

/** `cursor` is the ID of the step that has the keyboard cursor. */
export function buildComparisonPicture(
  moment: ComparisonMoment,
  cursor: string | null,
  viewport: Viewport,
): ComparisonPicture {
  const { ground, actors: pen, scene } = createSceneLayers(viewport);
  const { transaction, stopped } = moment;
  const race = transaction ?? { aurora: null, mysql: null };
  const layout = layoutRace(race, rect(0, 0, viewport.widthPx, viewport.heightPx));
  ground.rect('band', 'band', layout.area, 0, { fill: ground.colors.band });
  drawRaceAxis(ground, layout, true);
  if (!stopped.aurora)
    ground.text('measure', 'commit latency at the writer', layout.endX, layout.area.h * 0.2 + 20, {
      face: font(layout.face.size),
      align: 'right',
    });
  pen.alpha = moment.isBehind ? 0.5 : 1;
  for (const arc of layout.arcs) drawRaceArc(pen, layout, arc);
  drawLogBrackets(pen, layout);
  drawRaceQuorum(pen, layout);
  for (const system of COMPARED_SYSTEMS) {
    const latency = race[system] ? formatLatency(race[system].waitedUs) : '…';
    if (stopped[system]) drawRaceStop(pen, layout, system);
    else drawRaceLatency(pen, layout, system, latency);
  }
  const focused = layout.arcs.find(({ id }) => id === cursor);
  if (focused)
    pen.poly('cursor', 'frame', arcPoints(focused), { stroke: pen.colors.focus, width: 5 });
  const entity = { kind: 'transaction', id: String(transaction?.txn) } as const;
  const hitTargets = layout.arcs
    .toSorted((a, b) => b.w - a.w)
    .map((arc) => ({ ...arc, name: describeCommitStep(arc), entity }));
  return { scene, moment, hitTargets, description: comparisonHeadline(moment) };
}

function comparisonHeadline(moment: ComparisonMoment): string {
  const { stopped, unevenOutage, transaction, emptyText } = moment;
  if (stopped.aurora && stopped.mysql) return 'Writes have stopped on both systems.';
  if (unevenOutage) return unevenOutage;
  if (stopped.mysql) return 'Writes have stopped on MySQL, but continue on Aurora.';
  if (stopped.aurora)
    return stopped.mysql === null
      ? 'Writes have stopped on Aurora. MySQL is still being simulated.'
      : 'Writes have stopped on Aurora, but continue on MySQL.';
  if (!transaction) return emptyText;
  if (!transaction.mysql) return 'Aurora has committed. MySQL is still waiting.';
  const { hops, logs } = transaction.mysql;
  const binlog = logs.binlog.hops;
  return `One round trip versus ${hops - binlog} sequential hops${binlog > 0 ? `, plus ${binlog} for MySQL’s binlog` : ''}.`;
}
