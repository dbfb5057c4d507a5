import type { WriteLifecycle } from '../../../analysis/history/write-lifecycle.ts';
import type { Pen } from '../drawing/pen.ts';
import { drawInstanceCard, layoutInstanceCard } from './instance-card.ts';
import type { LandingMoment } from './landing-moment.ts';
import type { LandingLayout } from './layout.ts';

const CHECK_PATH = 'M-3.6 0.2 -1 2.9 3.8 -2.3';
const CROSS_PATH = 'M-3 -3 3 3M3 -3 -3 3';
const DOT_RADIUS_PX = 8;

/**
 * Shortens a statement to its verb and table: `UPDATE shop.orders SET …` becomes `UPDATE orders …`.
 */
function abbreviateStatement(statement: string): string {
  const [verb = ''] = statement.split(' ');
  const table = /(?:UPDATE|INTO|FROM)\s+(?:\w+\.)?(\w+)/i.exec(statement)?.[1] ?? '';
  return `${verb} ${table} …`;
}

const commitLatencyUs = ({ sinceUs, stages }: WriteLifecycle): number =>
  (stages[4]?.timeUs ?? sinceUs) - sinceUs;

const formatMs = (us: number): string => `${(us / 1_000).toFixed(2)} ms`;

/**
 * Draws the write's status next to the client: the statement while it runs, "waiting" if it is
 * stalled, and "committed" once it has finished.
 */
function drawWriteStatus(
  pen: Pen,
  write: WriteLifecycle,
  isWaiting: boolean,
  x: number,
  y: number,
  brief: boolean,
): void {
  const { colors } = pen;
  const isCommitted = write.stages.length === 5;
  const face = brief ? 'dense' : 'client';
  if (isCommitted) {
    const label = brief ? 'committed' : `committed in ${formatMs(commitLatencyUs(write))}`;
    pen.text('news', label, x, y, { face, fill: colors.ackText });
  } else if (isWaiting) pen.text('news', 'waiting', x, y, { face, fill: colors.redoText });
  else
    pen.text('news', abbreviateStatement(write.text), x, y, { face: 'figure', fill: colors.muted });
}

/** Draws the client and, below it, the instance that it is connected to. */
export function drawLandingClient(pen: Pen, moment: LandingMoment, layout: LandingLayout): void {
  const { colors } = pen;
  const { client, writer, narrow, short } = layout;
  const { x, y } = client;
  const { clientError } = moment;
  const write = moment.page || clientError ? null : moment.write;
  const isWaiting = write !== null && moment.isStalled;
  pen.lines('way', 'edge', [x, y + DOT_RADIUS_PX, x, writer.y], {
    stroke: colors.wire,
    width: 1.25,
  });
  const isCommitted = write?.stages.length === 5;
  pen.circle('client', 'port', x, y, DOT_RADIUS_PX, {
    fill: isCommitted ? colors.ack : isWaiting ? colors.stage : colors.lineStrong,
    ...(isWaiting ? { stroke: colors.redoStroke, width: 2.5 } : {}),
    ...(clientError ? { fill: colors.surface, stroke: colors.failStroke, width: 1.75 } : {}),
  });
  if (isCommitted)
    pen.path('heard', 'mark', CHECK_PATH, [x, y, 1], { stroke: colors.onAck, width: 1.8 });
  const face = narrow ? 'dense' : 'client';
  const labelStyle = { face, fill: colors.muted, align: 'right' } as const;
  pen.text('client-name', 'client', x - 17, y + 5, labelStyle);
  if (clientError) {
    pen.path('failed', 'mark', CROSS_PATH, [x, y, 1], { stroke: colors.failStroke, width: 1.6 });
    pen.text('news', clientError, x + 17, y + 5, { face, fill: colors.failText });
  }
  if (write) drawWriteStatus(pen, write, isWaiting, x + 17, y + 5, narrow || short);
  const card = layoutInstanceCard(moment, layout, pen.measure);
  if (card) drawInstanceCard(pen, card, layout);
}
