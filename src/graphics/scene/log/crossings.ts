/** Draws what crosses all rows: the reader's writes, outages, annulled LSNs and the consistency points. */
import type { Tone } from '../../../analysis/cluster/model.ts';
import type { OwnWrite } from '../../../analysis/log/model.ts';
import { describeFate } from '../../../analysis/wording/fate.ts';
import { knownVdl } from '../../../status/components/durable-lsn.ts';
import { runningReplicas } from '../../../status/components/nodes.ts';
import { DASH, textColor } from '../cluster/marks.ts';
import type { Rect } from '../drawing/display-list.ts';
import { center, clamp, insetRect, overlaps, rect } from '../drawing/geometry.ts';
import { font, type Pen } from '../drawing/pen.ts';
import type { HitTarget } from '../drawing/picture.ts';
import { TAG_LINE_PX } from './log-frame.ts';
import { type LogLayout, lsnX, visibleLsnX } from './log-layout.ts';
import { ownWriteWordings, stopWordings, unloggedWordings } from './log-text.ts';

/** A label below the rows, which points at `x`. Its wordings go from long to short. */
interface Tag {
  readonly id: string;
  readonly x: number;
  readonly wordings: readonly string[];
  readonly tone: Tone;
  readonly isSolid?: boolean;
}

function boxBetween(layout: LogLayout, afterLsn: number, lastLsn: number): Rect {
  const x = lsnX(layout, afterLsn);
  return rect(x, layout.top, lsnX(layout, lastLsn) - x, layout.bottom - layout.top);
}

const FATE_TONES = { good: 'ack', plain: 'plain', bad: 'fail' } as const;

/** A write that waits for its acks has the color of its records. */
const toneOf = ({ fate }: Pick<OwnWrite, 'fate'>): Tone =>
  fate.storage === 'pending' ? 'redo' : FATE_TONES[describeFate(fate).tone];

const drawOwnWrites = (pen: Pen, layout: LogLayout, isWord: boolean): readonly Tag[] =>
  layout.ownWrites.flatMap((own) => {
    const [id, box] = [
      `own-${own.rowLsn}`,
      boxBetween(layout, own.block.first - 1, own.block.last),
    ];
    if (box.w === 0 || own.isWord !== isWord) return [];
    const tone = toneOf(own);
    pen.rect(id, 'frame', box, 6, { stroke: textColor(pen.colors, tone), width: 1.5 });
    return { id, x: center(box).x, wordings: ownWriteWordings(own, layout), tone };
  });

const drawStops = (pen: Pen, layout: LogLayout): readonly Tag[] =>
  layout.stops.toReversed().flatMap((stop, k) => {
    const [id, span] = [`stop-${k}`, boxBetween(layout, stop.afterLsn, stop.lastLsn)];
    if (span.w === 0 && visibleLsnX(layout, stop.afterLsn) === null) return [];
    const w = stop.lastLsn === Infinity ? layout.right - span.x : span.w;
    const box = w > 0 ? { ...span, w } : { ...span, x: span.x - 3, w: 6 };
    pen.rect(id, 'band', box, 0, { fill: pen.colors.fail, alpha: w > 0 ? 0.11 : 0.6 });
    pen.rect(`${id}-bar`, 'mark', { ...box, y: layout.bottom - 3, h: 3 }, 0, {
      fill: pen.colors.fail,
    });
    return { id, x: center(box).x, wordings: stopWordings(stop), tone: 'fail', isSolid: true };
  });

const drawAnnulled = (pen: Pen, layout: LogLayout): readonly Tag[] =>
  layout.view.volume.ranges.toReversed().flatMap(({ above, upTo }) => {
    const [lsns, box] = [`${above + 1}–${upTo}`, boxBetween(layout, above, upTo)];
    if (box.w === 0) return [];
    pen.hatch(`annulled ${lsns}`, box, 0, pen.colors.fail, 0.25, 12);
    const kept = layout.keepsCommits ? ': no commit lost' : '';
    const wordings = [
      `recovery annulled LSNs ${lsns}${kept}`,
      `annulled LSNs${kept || ` ${lsns}`}`,
      'annulled LSNs',
    ];
    return { id: `range-${upTo}`, x: center(box).x, wordings, tone: 'plain' };
  });

/** Returns the lines besides the VDL's. A fitted log has no place for one that moves with each write. */
function otherPoints({ view, groups, isFitted }: LogLayout) {
  const { vdl, vcl, blockingRecord } = view.volume;
  const point = (id: string, lsn: number, tone: Tone, ...wordings: string[]) => ({
    id,
    lsn,
    tone,
    wordings,
  });
  const complete = point('vcl', vcl, 'plain', `VCL ${vcl}`, 'VCL');
  if (isFitted) return blockingRecord ? [complete] : [];
  const { pgcl = 0 } = (groups.length === 1 && groups[0]) || {};
  const replicas = runningReplicas(view);
  const lsn = Math.min(vdl, ...replicas.map(({ readPoint }) => readPoint));
  const ids = replicas.flatMap(({ id, readPoint }) => (readPoint === lsn ? id : []));
  const name = ids.length > 2 ? `${ids.length} replicas` : ids.join(' and ');
  return [
    ...(vcl > vdl ? [complete] : []),
    ...(pgcl > vcl ? [point('pgcl', pgcl, 'plain', `PGCL ${pgcl}`, 'PGCL')] : []),
    ...(lsn < vdl ? [point('read-point', lsn, 'page', `read point of ${name}: ${lsn}`, name)] : []),
  ];
}

function drawPoints(pen: Pen, layout: LogLayout): readonly Tag[] {
  const { view, durableLsn: lsn, top, bottom, isFitted } = layout;
  const plain = ['durable up to here', 'durable'];
  // All groups share one sequence of LSNs, so the VDL can lie beyond this group's last record.
  const { group = layout.group } = layout.entries.findLast((each) => each.lsn === lsn) ?? {};
  const where = layout.group === 'all' || group === layout.group ? '' : ' is in another group';
  const wordings = isFitted ? [`${plain[0]}: VDL ${lsn}${where}`, ...plain] : [`VDL ${lsn}`];
  const points =
    knownVdl(view) === null
      ? [{ id: 'last-durable', lsn, tone: 'ack', wordings: plain } as const]
      : [{ id: 'vdl', lsn, tone: 'ack', wordings } as const, ...otherPoints(layout)];
  // A point that lags behind the visible records stands at their left edge, and its label has its LSN.
  const xs = points.map((point) =>
    lsnX(layout, point.lsn) === layout.left ? layout.left : visibleLsnX(layout, point.lsn),
  );
  return points.flatMap((point, k) => {
    const [id, x = null] = [`marker:${point.id}`, xs[k]];
    if (x === null || xs.indexOf(x) < k) return [];
    const style =
      k === 0
        ? { stroke: pen.colors.ackStroke, width: 2.5 }
        : { stroke: textColor(pen.colors, point.tone), width: 1.5, dash: DASH };
    pen.lines(`${id}.line`, 'mark', [x, top, x, bottom], { ...style, cap: 'butt' });
    return { ...point, id, x };
  });
}

const tagFont = ({ isPhone }: LogLayout) => font(isPhone ? 12 : 13, 600);

/** Gives each tag, in order, its longest wording that fits. `skipped` leaves out the longest ones. */
function placeTags(pen: Pen, tags: readonly Tag[], layout: LogLayout, skipped: number) {
  const placed: (Tag & { readonly text: string; readonly box: Rect })[] = [];
  function* choicesOf({ x, wordings }: Tag) {
    for (const text of wordings.slice(Math.min(skipped, wordings.length - 1))) {
      const w = pen.widthOf(text, tagFont(layout)) + 12;
      const covered = (left: number) => tags.filter((t) => left < t.x && t.x < left + w).length;
      // A tag should not cover the way from another one to its mark.
      const lefts = [x - w / 2, x - w + 8, x - 8]
        .map((left) => clamp(left, 4, layout.widthPx - w - 4))
        .sort((a, b) => covered(a) - covered(b));
      for (let line = 0; line < layout.tagLines && w <= layout.widthPx - 8; line++)
        for (const left of lefts)
          yield { text, box: rect(left, layout.bottom + 5 + line * TAG_LINE_PX, w, 19) };
    }
  }
  for (const tag of tags)
    for (const choice of choicesOf(tag)) {
      if (placed.some(({ box }) => overlaps(insetRect(box, -2), choice.box))) continue;
      placed.push({ ...tag, ...choice });
      break;
    }
  return placed;
}

/** More tags than this cannot fit. */
const MAX_TAGS = 12;

function drawTags(pen: Pen, tags: readonly Tag[], layout: LogLayout): readonly HitTarget[] {
  const [{ colors }, face] = [pen, tagFont(layout)];
  let placed = placeTags(pen, tags, layout, 0);
  for (let skipped = 1; skipped < 4 && placed.length < tags.length; skipped++) {
    const shorter = placeTags(pen, tags, layout, skipped);
    if (shorter.length > placed.length) placed = shorter;
  }
  for (const { id, x, box, tone } of placed) {
    const style = { stroke: textColor(colors, tone), width: 1.5 };
    pen.lines(`${id}.leader`, 'ruler', [x, layout.bottom, x, box.y], style);
  }
  return placed.map(({ id, text, wordings, box, tone, isSolid }) => {
    const [color, { x, y }] = [textColor(colors, tone), center(box)];
    const style = isSolid ? { fill: color } : { fill: colors.card, stroke: color, width: 1 };
    pen.rect(`${id}.tag`, 'label', box, 5, style);
    const fill = isSolid ? colors.onFail : color;
    pen.label(`${id}.text`, text, x, y, { face, fill, align: 'center' });
    return { ...box, id, name: wordings[0] ?? text, entity: null };
  });
}

export function drawCrossings(pen: Pen, layout: LogLayout): readonly HitTarget[] {
  const [stops, annulled] = [drawStops(pen, layout), drawAnnulled(pen, layout)];
  const { unloggedWord: word, right: x } = layout;
  const kinds: readonly (readonly Tag[])[] = [
    word
      ? [{ id: 'unlogged', x, wordings: unloggedWordings(layout), tone: toneOf(word) }]
      : drawOwnWrites(pen, layout, true),
    drawOwnWrites(pen, layout, false),
    stops,
    drawPoints(pen, layout),
    annulled,
  ];
  // The latest of each kind comes before any earlier one.
  const tags = [
    ...kinds.flatMap((all) => all.slice(0, 1)),
    ...kinds.flatMap((all) => all.slice(1)),
  ];
  return drawTags(pen, tags.slice(0, MAX_TAGS), layout);
}
