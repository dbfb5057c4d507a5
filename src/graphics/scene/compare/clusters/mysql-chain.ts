/** Draws MySQL's client, its chain of wires, and the blocks on them. */
import type { Note, Wordings } from '../../../../analysis/cluster/model.ts';
import type { MysqlFlight, MysqlModel } from '../../../../analysis/compare/clusters/model.ts';
import { CHECK_PATH } from '../../cluster/client.ts';
import { DASH, drawPageIcon, drawRecordMark, textColor } from '../../cluster/marks.ts';
import { type Part, part } from '../../cluster/parts.ts';
import { drawValuePage, drawValueRecord, recordWidth } from '../../cluster/values/word.ts';
import type { Point } from '../../drawing/display-list.ts';
import {
  after,
  bottom,
  center,
  elapsedShare,
  interpolatePoint,
  type LineEnds,
  rect,
  rectAround,
} from '../../drawing/geometry.ts';
import { font, type Pen } from '../../drawing/pen.ts';
import { drawHopWire, type HopState } from './card.ts';
import { type MysqlLayout, wireBetween } from './layout.ts';

const ACTIVITIES: Partial<Record<MysqlFlight['kind'], Note>> = {
  redo: { wordings: ['the redo log goes from disk to disk', 'sending the redo log'], tone: 'redo' },
  binlog: {
    wordings: ['sending the binlog'],
    tone: 'redo',
  },
  'double-write': {
    wordings: ['a safety copy of the page goes first (double-write)', 'sending a safety copy'],
    tone: 'page',
  },
  page: {
    wordings: [
      'the primary sends the whole 16 KB page; the log was enough to commit',
      'the primary sends the whole 16 KB page',
      'sending the whole page',
    ],
    tone: 'page',
  },
  ack: { wordings: ['the standby acknowledges'], tone: 'ack' },
};

/** The block that the wires and the label describe: the followed row's, or else a commit's. */
const leadingFlight = ({ flights, hasRow }: MysqlModel): MysqlFlight | undefined =>
  flights.find(({ value }) => value !== undefined) ??
  flights.find(({ kind }) => hasRow && ['redo', 'binlog', 'ack'].includes(kind));

function drawHop(pen: Pen, [from, to]: LineEnds, step: number, state: HopState): void {
  const { colors } = pen;
  drawHopWire(pen, [from, to], state);
  const { x, y } = interpolatePoint(from, to)(0.5);
  const box = from.x === to.x ? rect(x + 6, y - 8, 16, 16) : rect(x - 8, y + 12, 16, 16);
  pen.labelIn('step', `${step}`, box, {
    face: font(13, 650),
    align: 'center',
    fill: state === 'done' ? colors.ackText : colors.muted,
  });
}

function drawClient(
  pen: Pen,
  model: MysqlModel,
  { top, cards }: MysqlLayout,
  activity: Note | undefined,
): void {
  const { colors } = pen;
  const primary = model.zones.find(({ az }) => az === model.primaryAz);
  const box = primary && cards.get(primary.server.id)?.box;
  const [x, { y }] = [top.x + 3, center(top)];
  const wire = model.isOpen
    ? { stroke: colors.lineStrong }
    : { stroke: colors.failStroke, dash: DASH };
  if (box)
    pen.poly('wire', 'edge', [x, y, x, box.y + 14, box.x, box.y + 14], { ...wire, width: 1.5 });
  const { name, state } = model.client;
  const hasCheck = model.isOpen && state === 'committed';
  const dot = hasCheck
    ? { fill: colors.ack, stroke: colors.ackText }
    : { fill: colors.card, stroke: wire.stroke };
  pen.circle('dot', 'port', x + 5, y, 7.5, { ...dot, width: 2.25 });
  if (hasCheck)
    pen.path('check', 'mark', CHECK_PATH, [x + 5, y, 0.95], { stroke: colors.onAck, width: 2.25 });
  let rest = after(top, 22);
  const namePx = pen.labelIn('name', name, rest, { face: font(13, 650), fill: colors.text });
  rest = after(rest, 6 + namePx);
  const status = model.isOpen ? (state === 'waiting' ? state : '') : 'no connection';
  rest = after(rest, 8 + pen.labelIn('state', status, rest));
  if (activity)
    pen.labelIn('activity', activity.wordings, rest, {
      face: font(12, 600),
      fill: textColor(colors, activity.tone),
      align: 'right',
    });
}

/** A `notice` takes the place of the words on what is on its way. */
export function chainParts(
  model: MysqlModel,
  layout: MysqlLayout,
  notice: Wordings | null,
): readonly Part[] {
  const { chain, zones, isOpen, primaryAz, client } = model;
  const flight = leadingFlight(model);
  const doneCount =
    flight?.kind === 'ack' ? chain.length : chain.findIndex(([, to]) => to === flight?.to);
  const down = zones
    .flatMap(({ server, disks }) => [server, ...disks])
    .filter(({ health }) => health === 'down');
  const sending = flight && isOpen ? ACTIVITIES[flight.kind] : undefined;
  const activity: Note | undefined = notice ? { wordings: notice, tone: 'warn' } : sending;
  return [
    ...chain.map((ends, k): Part => {
      const state = down.some(({ id }) => ends.includes(id))
        ? 'broken'
        : k < doneCount
          ? 'done'
          : 'idle';
      const wire = wireBetween(layout, ...ends);
      const draw = (pen: Pen) => wire && drawHop(pen, wire, k + 1, state);
      return part(`hop:${k + 1}`, [ends, state], draw);
    }),
    part('mysql:client', [isOpen, primaryAz, client, activity], (pen) =>
      drawClient(pen, model, layout, activity),
    ),
  ];
}

function drawBlock(pen: Pen, { kind, value }: MysqlFlight, at: Point): void {
  const { colors } = pen;
  if (kind === 'ack') pen.circle(kind, 'flight', at.x, at.y, 6, { fill: colors.ack });
  else if (kind === 'binlog') {
    pen.rect(kind, 'flight', rectAround(at, 50, 20), 3, {
      fill: colors.line,
      stroke: colors.lineStrong,
    });
    pen.labelIn('binlog-label', kind, rectAround(at, 50, 20), {
      face: font(12, 650),
      fill: colors.text,
      align: 'center',
    });
  } else if (kind === 'page' || kind === 'double-write') {
    const [stroke, state] = [colors.pageStroke, { isChanged: true, isDurable: true }];
    if (value === undefined) drawPageIcon(pen, kind, at, 22, { stroke });
    else drawValuePage(pen, kind, { value, ...state }, rectAround(at, 66, 56), stroke);
  } else if (value === undefined)
    drawRecordMark(pen, kind, kind === 'redo' ? 'pending' : 'earlier', { ...at, w: 12, h: 14 });
  else
    drawValueRecord(pen, kind, 'pending', value, {
      ...at,
      w: Math.min(96, recordWidth(pen, value, 14)),
      h: 20,
    });
}

/** On a shorter wire, a log's block would cover the cards' labels, so it passes below them. */
const MIN_WIRE_PX = 48;

export function drawMysqlFlights(
  pen: Pen,
  { flights }: MysqlModel,
  layout: MysqlLayout,
  nowUs: number,
): void {
  // The followed row's block lies on top.
  for (const flight of flights.toSorted(
    (a, b) => Number(a.value !== undefined) - Number(b.value !== undefined),
  )) {
    const { id, kind, from, to, fromUs, toUs } = flight;
    const wire = wireBetween(layout, from, to);
    const progress = elapsedShare(fromUs, toUs, nowUs);
    const card = layout.cards.get(to)?.box;
    if (!wire || !card || nowUs > toUs) continue;
    const [start, end] = wire;
    const at = interpolatePoint(start, end)(progress);
    const isBelow =
      start.y === end.y && end.x - start.x < MIN_WIRE_PX && (kind === 'redo' || kind === 'binlog');
    pen.withOwner(`block:${id}`, 1, () =>
      drawBlock(pen, flight, isBelow ? { x: at.x, y: bottom(card) + 3 } : at),
    );
  }
}
