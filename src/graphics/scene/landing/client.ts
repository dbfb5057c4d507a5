import type { WriteLifecycle } from '../../../analysis/history/write-lifecycle.ts';
import { isNodeReachable } from '../../../status/components/nodes.ts';
import { right } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import { canvasFonts } from '../theme/fonts.ts';
import type { SceneColors } from '../theme/scene-colors.ts';
import { clientInstance } from './instances.ts';
import type { LandingMoment } from './landing-moment.ts';
import type { LandingLayout } from './layout.ts';
import { clientWireEnds } from './wires.ts';

const CHECK_PATH = 'M-3.6 0.2 -1 2.9 3.8 -2.3';
const CROSS_PATH = 'M-3 -3 3 3M3 -3 -3 3';
const DOT_RADIUS_PX = 8;
const LABEL_OFFSET_PX = 15;

interface ClientStatus {
  readonly state: 'idle' | 'running' | 'waiting' | 'committed' | 'failed';
  /** Alternative wordings, longest first. */
  readonly labels: readonly string[];
}

const IDLE: ClientStatus = { state: 'idle', labels: [] };
const WAITING: ClientStatus = { state: 'waiting', labels: ['waiting'] };

/**
 * Shortens a statement to its verb and table: `UPDATE shop.orders SET …` becomes `UPDATE orders …`.
 */
function abbreviateStatement(statement: string): readonly string[] {
  const [verb = ''] = statement.split(' ');
  const table = /(?:UPDATE|INTO|FROM)\s+(?:\w+\.)?(\w+)/i.exec(statement)?.[1] ?? '';
  return [`${verb} ${table} …`, verb];
}

function writeStatus(write: WriteLifecycle, { view, isStalled }: LandingMoment): ClientStatus {
  const reply = write.stages[4];
  if (reply) {
    const latencyMs = ((reply.timeUs - write.sinceUs) / 1_000).toFixed(2);
    return { state: 'committed', labels: [`committed in ${latencyMs} ms`, 'committed'] };
  }
  // A write that ended in an error never reaches its last stage.
  if (!view.application && view.clients.every(({ waitingSinceUs }) => waitingSinceUs === null))
    return IDLE;
  return isStalled ? WAITING : { state: 'running', labels: abbreviateStatement(write.text) };
}

/** Returns the client's status. It never shows the commit check next to an unreachable writer. */
export function clientStatus(moment: LandingMoment): ClientStatus {
  const { clientError, page, write, stepping } = moment;
  if (clientError) return { state: 'failed', labels: [clientError, 'error'] };
  if (page) return IDLE;
  const status = write ? writeStatus(write, moment) : IDLE;
  const writer = clientInstance(moment);
  if (writer && isNodeReachable(writer)) return status;
  if (!stepping || status === IDLE) return { state: 'waiting', labels: ['no writer'] };
  return status.state === 'committed' ? { ...status, state: 'idle' } : WAITING;
}

function statusStyle(state: ClientStatus['state'], colors: SceneColors) {
  switch (state) {
    case 'committed':
      return { dot: { fill: colors.ack }, text: colors.ackText };
    case 'waiting':
      return {
        dot: { fill: colors.stage, stroke: colors.redoStroke, width: 2.5 },
        text: colors.redoText,
      };
    case 'failed':
      return {
        dot: { fill: colors.stage, stroke: colors.failStroke, width: 1.75 },
        text: colors.failText,
      };
    default:
      return { dot: { fill: colors.lineStrong }, text: colors.muted };
  }
}

/** Draws the client next to the instance that it is connected to. */
export function drawLandingClient(pen: Pen, moment: LandingMoment, layout: LandingLayout): void {
  const instance = clientInstance(moment);
  if (!instance) return;
  const { colors } = pen;
  const { clientRow } = layout.seats[instance.az];
  const [{ x, y }, end] = clientWireEnds(layout, instance.az);
  const { state, labels } = clientStatus(moment);
  const { dot, text } = statusStyle(state, colors);
  const wire =
    state === 'failed' || !isNodeReachable(instance)
      ? { stroke: colors.failStroke, dash: [4, 3] }
      : { stroke: colors.wire };
  pen.lines('way', 'edge', [x, y, end.x, end.y], { ...wire, width: 1.25 });
  pen.circle('client', 'port', x, y, DOT_RADIUS_PX, dot);
  if (state === 'committed')
    pen.path('heard', 'mark', CHECK_PATH, [x, y, 1], { stroke: colors.onAck, width: 1.8 });
  if (state === 'failed')
    pen.path('failed', 'mark', CROSS_PATH, [x, y, 1], { stroke: colors.failStroke, width: 1.6 });

  const face = layout.narrow || layout.short ? 'dense' : 'client';
  const [nameX, statusX] = [x - LABEL_OFFSET_PX, x + LABEL_OFFSET_PX];
  const hasName = pen.measure('client', canvasFonts[face].font) <= nameX - clientRow.x;
  if (hasName)
    pen.text('client-name', 'client', nameX, y + 5, { face, fill: colors.muted, align: 'right' });
  const statusFace = state === 'running' ? 'figure' : face;
  const alternatives = [...labels, ...(hasName ? [] : ['client']), ''];
  const label = pen.pickFittingText(alternatives, statusFace, right(clientRow) - statusX);
  pen.text('news', label, statusX, y + 5, { face: statusFace, fill: text });
}
