/**
 * The "six logs" picture of crash recovery: each segment's log as a ruler on one LSN axis, inside
 * its Availability Zone. A triangle marks each SCL, and a diamond ends each mini-transaction.
 * Records beyond a gap are hollow, and annulled records are struck through.
 */
import type { LogInstance, SixLogs } from '../../../analysis/history/recovery-logs-types.ts';
import type { ClickAction } from '../../../scenario/acts/click-action.ts';
import type { MeasureText, Rect } from '../drawing/display-list.ts';
import { Pen } from '../drawing/pen.ts';
import type { EntityKind, HitTarget, Picture } from '../drawing/picture.ts';
import type { Theme } from '../theme/palettes.ts';
import { sceneColors } from '../theme/scene-colors.ts';
import { drawJumps, drawLsnAxis, drawMiniTransactions, drawSclHeading, drawSpans } from './axis.ts';
import { describeSixLogs } from './description.ts';
import { drawClient, drawInstance, drawZoneLabel } from './instances.ts';
import { layoutSixLogs, type SixLogsLayout, type SixLogsViewport } from './layout.ts';
import { drawLogRow } from './log-row.ts';
import { drawRecoveryMarks } from './recovery-focus.ts';
import { drawReplies } from './replies.ts';

function actionVerb({ on, act }: ClickAction): string {
  if (!on) return 'Kill';
  return act?.op === 'isolate' || act?.op === 'isolate-zone' ? 'Reconnect' : 'Restart';
}

function instanceName({ id, role }: LogInstance): string {
  if (id !== 'W') return id;
  return role === 'writer' || role === 'new writer' ? 'the writer' : 'the old writer';
}

function hitTargetsOf(
  { zones }: SixLogsLayout,
  actionFor: (id: string) => ClickAction,
): readonly HitTarget[] {
  const target = (kind: EntityKind, id: string, label: string, box: Rect): HitTarget => {
    const action = actionFor(id);
    return {
      id,
      name: `${actionVerb(action)} ${label}`,
      entity: { kind, id },
      action,
      isDeferred: kind === 'zone',
      ...box,
    };
  };
  return zones.flatMap(({ zone: { az }, label, cards, rows }) => [
    target('zone', az, `Availability Zone ${az}`, label),
    ...cards.map(({ instance, box }) =>
      target('instance', instance.id, instanceName(instance), box),
    ),
    ...rows.map(({ node: { id }, box }) => target('node', id, id, box)),
  ]);
}

/** Draws the picture. With `actionFor`, each zone, instance and node is also a hit target. */
export function sixLogsPicture(
  logs: SixLogs,
  viewport: SixLogsViewport,
  theme: Theme,
  measure: MeasureText,
  actionFor?: (id: string) => ClickAction,
): Picture {
  const colors = sceneColors(theme);
  const layout = layoutSixLogs(logs, viewport, measure);
  const [ground, pen] = [new Pen(colors, measure), new Pen(colors, measure)];
  for (const { zone, box } of layout.zones) {
    const fill = zone.isDown ? colors.bandDown : colors.band;
    ground.rect(`zone-${zone.az}`, 'band', box, Math.min(10, box.h / 5), { fill });
  }
  drawJumps(ground, logs, layout);
  drawSpans(pen, logs, layout);
  drawRecoveryMarks(pen, logs, layout);
  drawMiniTransactions(pen, logs, layout);
  drawSclHeading(pen, layout);
  drawLsnAxis(pen, logs, layout, [logs.vdlBeforeCrash, logs.recovery.vdl]);
  for (const each of layout.zones) {
    pen.withOwner(`zone:${each.zone.az}`, 1, () => drawZoneLabel(pen, layout, each));
    for (const { instance, box } of each.cards)
      pen.withOwner(instance.id, 1, () => drawInstance(pen, instance, box));
    for (const { node, box } of each.rows)
      pen.withOwner(node.id, 1, () => drawLogRow(pen, logs, layout, node, box));
  }
  pen.withOwner('client', 1, () => drawClient(pen, logs, layout));
  drawReplies(pen, logs, layout);
  const size = { width: viewport.widthPx, height: viewport.heightPx, background: colors.stage };
  return {
    scene: { ...size, ground: ground.items, actors: pen.items, front: [] },
    hitTargets: actionFor ? hitTargetsOf(layout, actionFor) : [],
    description: describeSixLogs(logs),
  };
}
