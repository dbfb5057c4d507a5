/** Draws MySQL's replica with its own two disks, the copy that fills them, and the binlog that follows. */
import { range } from 'd3-array';
import type { Note } from '../../../../../analysis/cluster/model.ts';
import type {
  MysqlDisk,
  MysqlReplica,
  TwoClustersModel,
} from '../../../../../analysis/compare/clusters/model.ts';
import { drawCard, drawLabels } from '../../../cluster/machine.ts';
import {
  DASH,
  drawArrowhead,
  drawPageIcon,
  drawRecordMark,
  textColor,
} from '../../../cluster/marks.ts';
import { type Part, part } from '../../../cluster/parts.ts';
import type { Rect } from '../../../drawing/display-list.ts';
import {
  after,
  bottom,
  center,
  elapsedShare,
  interpolatePoint,
  type LineEnds,
  levelLine,
  rect,
  right,
} from '../../../drawing/geometry.ts';
import { font, type Pen } from '../../../drawing/pen.ts';
import type { Route } from '../../../drawing/route.ts';
import { type CardPlace, drawCachedPage, drawDisk, drawHopWire } from '../card.ts';
import { answerNote } from './answer.ts';
import type { ReplicaCard, ReplicaLayout } from './layout.ts';
import { drawApplying, drawClosed } from './queue.ts';

/** What the race adds to the replica's own state. */
type RaceFacts = Pick<TwoClustersModel, 'answers' | 'word'>;

const ANSWER_PX = 104;

function drawNote(pen: Pen, name: string, note: Note | null | undefined, box: Rect, size = 12) {
  if (!note) return 0;
  return pen.labelIn(name, note.wordings, box, {
    face: font(size, note.tone === 'plain' ? 500 : 650),
    fill: textColor(pen.colors, note.tone),
    align: name === 'state' ? 'left' : 'right',
  });
}

function drawPage(pen: Pen, { server: { page }, disks, activity }: MysqlReplica, box: Rect): void {
  const cached = disks[0].page ? ['not cached', 'no page'] : ['pages'];
  drawCachedPage(pen, page, box, activity ? ['no page'] : cached);
}

function drawServer(
  pen: Pen,
  replica: MysqlReplica,
  { answers, word }: RaceFacts,
  card: ReplicaCard,
  hasControls: boolean,
): void {
  const { server, queue, lag, activity } = replica;
  const line = card.note ?? card.lag;
  drawCard(pen, server, card, false);
  drawLabels(pen, { ...server, note: null }, server.names, card, hasControls);
  drawNote(pen, 'lag', lag, card.lag, card.lag.w < 120 ? 12 : 14);
  const answer = answers?.mysql && answerNote(answers.mysql);
  // The answer must leave space for the note, which says why it is stale.
  const answerPx = drawNote(pen, 'answer', answer, after(line, line.w - ANSWER_PX));
  drawNote(pen, 'state', server.note, { ...line, w: line.w - (answerPx && answerPx + 8) });
  if (server.health === 'down') return;
  drawPage(pen, replica, card.page);
  const isOtherWord = word !== undefined && queue.marked?.value !== word;
  // Once an applier has changed the page, the word is drawn only there.
  const isInPage = server.page?.isDurable === false;
  if (activity) drawClosed(pen, activity, card);
  else drawApplying(pen, isOtherWord || isInPage ? { ...queue, marked: null } : queue, card);
}

function drawCopyProgress(
  pen: Pen,
  { share, wordings }: NonNullable<MysqlReplica['copy']>,
  { record, page }: CardPlace,
): void {
  const { zone, lineStrong, gossip, gossipText } = pen.colors;
  pen.rect('copy-track', 'band', record, 3, { fill: zone, stroke: lineStrong });
  if (share > 0)
    pen.rect('copied', 'mark', { ...record, w: record.w * share }, 3, { fill: gossip });
  const style = { face: font(12, 650), fill: gossipText, align: 'center' } as const;
  const line = rect(page.x - 4, page.y, page.w + 8, Math.min(page.h, 16));
  pen.labelIn('copy-size', wordings, line, style);
  if (page.h >= 30) pen.labelIn('copy-unit', 'copied', { ...line, y: bottom(line) }, style);
}

function drawOwnDisk(
  pen: Pen,
  disk: MysqlDisk,
  copy: MysqlReplica['copy'],
  card: CardPlace,
  hasControls: boolean,
): void {
  drawCard(pen, disk, card, false);
  drawLabels(pen, disk, disk.names, card, hasControls && disk.counterpart !== null);
  if (copy && disk.health === 'up') drawCopyProgress(pen, copy, card);
  else drawDisk(pen, copy ? { ...disk, page: null } : disk, card, false);
}

function drawRoute(pen: Pen, { samples, pointAt, length }: Route, stroke: string, isOn = true) {
  pen.poly('wire', 'edge', samples, { stroke, width: 2, ...(!isOn && { dash: DASH }) });
  drawArrowhead(pen, pointAt(1 - 2 / length), pointAt(1), stroke, 2);
}

const diskWires = ({ server, disks }: ReplicaLayout): readonly LineEnds[] =>
  disks.map(({ box }, k) => levelLine(right((disks[k - 1] ?? server).box), box.x, center(box).y));

export function replicaParts(
  replica: MysqlReplica,
  race: RaceFacts,
  layout: ReplicaLayout,
  hasControls: boolean,
): readonly Part[] {
  const { server, disks, copy, source, queue, lag, activity, flights } = replica;
  const [binlog, copied] = [source, copy?.source].map((id) => layout.routes.get(id ?? ''));
  const machines = [server, ...disks];
  const isMirroring = flights.some(({ kind, to }) => kind === 'redo' && to === disks[1].id);
  return [
    ...diskWires(layout).map((ends, k) => {
      const isBroken = machines.slice(k, k + 2).some(({ health }) => health === 'down');
      const state = isBroken ? 'broken' : k === 0 && isMirroring ? 'done' : 'idle';
      return part(`replica-hop:${k + 1}`, state, (pen) => drawHopWire(pen, ends, state));
    }),
    part(server.id, [server, queue, lag, activity, race.answers?.mysql, race.word], (pen) =>
      drawServer(pen, replica, race, layout.server, hasControls),
    ),
    ...layout.disks.flatMap((card, k) => {
      const disk = disks[k];
      return disk
        ? part(disk.id, [disk, copy], (pen) => drawOwnDisk(pen, disk, copy, card, hasControls))
        : [];
    }),
    part('binlog', [source, !activity], (pen) => {
      if (binlog) drawRoute(pen, binlog, pen.colors.redoStroke, !activity);
    }),
    part('copy', copy?.source, (pen) => {
      if (copied) drawRoute(pen, copied, pen.colors.gossipStroke);
    }),
  ];
}

/** The copy's pages drift along its route, at a pace that shows even in fast playback. */
const COPY_SPACING_PX = 44;
const COPY_PX_PER_SECOND = 30;

export function drawReplicaFlights(
  pen: Pen,
  { flights, copy, server, disks }: MysqlReplica,
  layout: ReplicaLayout,
  nowUs: number,
): void {
  const { gossipStroke, pageStroke } = pen.colors;
  const copied = layout.routes.get(copy?.source ?? '');
  if (copied) {
    const startPx = ((nowUs / 1e6) * COPY_PX_PER_SECOND) % COPY_SPACING_PX;
    for (const [k, px] of range(startPx + 8, copied.length - 12, COPY_SPACING_PX).entries())
      drawPageIcon(pen, `copy-page-${k}`, copied.pointAt(px / copied.length), 14, {
        stroke: gossipStroke,
      });
  }
  const wires = diskWires(layout);
  for (const { id, kind, from, to, fromUs, toUs } of flights) {
    const progress = elapsedShare(fromUs, toUs, nowUs);
    const wire = wires[disks.findIndex((disk) => disk.id === to)];
    const at =
      to === server.id
        ? layout.routes.get(from)?.pointAt(progress)
        : wire && interpolatePoint(...wire)(progress);
    if (!at || nowUs > toUs) continue;
    pen.withOwner(`replica-block:${id}`, 1, () =>
      kind === 'redo' || kind === 'binlog'
        ? drawRecordMark(pen, kind, 'pending', { ...at, w: 10, h: 14 })
        : drawPageIcon(pen, kind, { ...at, y: at.y + 20 }, 16, { stroke: pageStroke }),
    );
  }
}
