/** Draws the followed row's page in an instance's card, and what the instance last did with it. */
import type { Note, Wordings } from '../../../../analysis/cluster/model.ts';
import type {
  MemoryValue,
  RowActivity,
  StreamActivity,
} from '../../../../analysis/cluster/value-model.ts';
import { formatCount } from '../../../../text/format.ts';
import { isolateWord, quoteRowValue } from '../../../../text/word.ts';
import type { Rect } from '../../drawing/display-list.ts';
import { bottom, center, overlaps, rect } from '../../drawing/geometry.ts';
import { font, type Pen } from '../../drawing/pen.ts';
import type { InstancePlace } from '../layout/types.ts';
import { recordSlot } from '../layout/value-page.ts';
import { textColor } from '../marks.ts';
import { drawValuePage } from './word.ts';

const LINE_PX = 15;

interface Line extends Note {
  /** Starts the line with a square that has this share of the page's area. */
  readonly pageShare?: number;
  /** True for the line that only says where the page is. */
  readonly isPlace?: boolean;
  /** The text to cut if no wording fits. */
  readonly uncut?: string;
}

type HeldRecord = StreamActivity & { readonly kind: 'queued' | 'applied' };

/** A skipped record is not drawn, because it would look like lost data. */
export const isHeldRecord = (activity?: RowActivity | null): activity is HeldRecord =>
  activity?.kind === 'queued' || activity?.kind === 'applied';

export const KEPT: Wordings = ['keeps its cache', 'keeps cache', 'kept'];

export function activityLines(activity: RowActivity | null): readonly Line[] {
  switch (activity?.kind) {
    case undefined:
      return [];
    case 'changed': {
      const { before } = activity;
      if (before === null) return [{ wordings: ['new row'], tone: 'plain' }];
      const uncut = `was “${isolateWord(before)}”`;
      return [{ wordings: [`was ${quoteRowValue(before)}`], tone: 'plain', uncut }];
    }
    case 'sent': {
      const { bytesPerNode: bytes, pageBytes } = activity;
      const pageSize = `${pageBytes / 1_024} KB`;
      const size = formatCount(bytes, 'byte');
      return [
        { wordings: [`${pageSize} page stays`, `${pageSize} stays`, pageSize], tone: 'page' },
        {
          wordings: [
            `${size} go to each node`,
            `${size} per node`,
            `${size} sent`,
            `${bytes} B sent`,
            `${bytes} B`,
          ],
          tone: 'redo',
          pageShare: bytes / pageBytes,
        },
      ];
    }
    case 'skipped':
      return [{ wordings: ['nothing to update', 'no update'], tone: 'plain' }];
    case 'queued':
    case 'applied': {
      const { kind, value } = activity;
      const named =
        value === null
          ? []
          : [`${quoteRowValue(value)} record ${kind}`, `${quoteRowValue(value)} ${kind}`];
      return [{ wordings: [...named, `record ${kind}`, `redo ${kind}`, kind], tone: 'plain' }];
    }
    case 'requested':
      return [{ wordings: [`asking ${activity.host}`, `asks ${activity.host}`], tone: 'page' }];
    case 'fetched':
      return [{ wordings: [`read from ${activity.host}`, `from ${activity.host}`], tone: 'page' }];
    case 'cache hit':
      return [{ wordings: ['cache hit'], tone: 'page' }];
    case 'kept':
      return [{ wordings: KEPT, tone: 'page' }];
    case 'memory lost':
      return [
        { wordings: ['its memory is gone', 'memory is gone', 'memory lost', 'gone'], tone: 'fail' },
      ];
  }
}

function placeWordings({ cached, activity }: MemoryValue): Wordings {
  if (cached) return ['page in memory', 'in memory'];
  const short = ['not in memory', 'no page'];
  return activity?.kind === 'requested' ? short : ['page not in memory', ...short];
}

/** A narrower line would keep nothing of its value. */
const cutIfWide = (text: string, { w }: Rect): string => (w > 60 ? text : '');

function drawLines(pen: Pen, all: readonly Line[], area: Rect, page: Rect): void {
  const lines = all.slice(Math.max(0, all.length - Math.floor(area.h / LINE_PX)));
  const top = area.y + (area.x > page.x ? (area.h - lines.length * LINE_PX) / 2 : 0);
  lines.forEach(({ wordings, tone, pageShare = 0, isPlace, uncut = '' }, k) => {
    const [face, y] = [font(12, tone === 'plain' ? 500 : 600), top + (k + 0.5) * LINE_PX];
    const side = Math.sqrt(page.w * page.h * pageShare);
    // A large write's square would cover the other lines, and a smaller one would not be to scale.
    const indent = side > 0 && side < LINE_PX ? side + 4 : 0;
    const text = pen.fit(wordings, face, area.w - indent) || cutIfWide(uncut, area);
    if (text && indent)
      pen.rect('bytes', 'mark', rect(area.x, y - side / 2, side, side), 0, {
        fill: pen.colors.redoStroke,
      });
    const fill = textColor(pen.colors, tone);
    pen.label(`activity-${isPlace ? 'place' : k}`, text, area.x + indent, y, {
      face,
      fill,
      maxWidth: area.w,
    });
  });
}

/** These stand under the record itself, so they give the reason instead of the value. */
const RECORD_STATES: Readonly<Record<HeldRecord['kind'], Wordings>> = {
  queued: ['waits for “durable”', 'redo waits', 'waits'],
  applied: ['redo applied', 'applied'],
};

/** Each wording is a list of lines. */
export const EVICTED: readonly Wordings[] = [
  ['evicted to', 'make room'],
  ['evicted', 'for room'],
  ['evicted'],
];

function drawEviction(pen: Pen, page: Rect): void {
  const [face, { x, y }] = [font(12), center(page)];
  const fits = (lines: Wordings): boolean =>
    lines.length * face.size <= page.h &&
    lines.every((line) => pen.widthOf(line, face) < page.w - 1);
  EVICTED.find(fits)?.forEach((line, k, { length }) => {
    const lineY = y + (k - (length - 1) / 2) * Math.min(LINE_PX - 1, page.h / length);
    pen.label(`page-evicted-${k}`, line, x, lineY, { fill: pen.colors.text, align: 'center' });
  });
}

/** Labels the record that `drawReplicaRecords` draws in `slot`. */
function drawRecordLabel(pen: Pen, { kind }: HeldRecord, slot: Rect, area: Rect, page: Rect) {
  const state: Line = { wordings: RECORD_STATES[kind], tone: 'plain' };
  const under = { ...area, y: bottom(slot) + 2, h: LINE_PX };
  drawLines(pen, [state], area.x > page.x ? under : area, page);
}

function memoryLines(memory: MemoryValue, { countLine }: InstancePlace, heightPx: number) {
  const { activity } = memory;
  const label: Line = { wordings: placeWordings(memory), tone: 'plain', isPlace: true };
  // Without the label before it, “nothing to update” would have no reason.
  if (activity?.kind === 'skipped' && heightPx < 2 * LINE_PX) return [label];
  return [
    ...(activity?.kind === 'memory lost' || countLine ? [] : [label]),
    ...activityLines(activity),
  ];
}

export function drawMemory(
  pen: Pen,
  memory: MemoryValue,
  place: InstancePlace,
  hasNote: boolean,
): void {
  if (!place.value) return;
  const { page, text } = place.value;
  const { cached, activity, isEvicted } = memory;
  const { pageStroke, lineStrong } = pen.colors;
  drawValuePage(pen, 'page', cached, page, cached ? pageStroke : lineStrong);
  if (isEvicted) drawEviction(pen, page);
  if (!text) return;
  // Labels under the page share their space with the note, which matters more.
  const h = hasNote && place.note && overlaps(place.note, text) ? place.note.y - text.y : text.h;
  const slot = recordSlot(place);
  if (slot && isHeldRecord(activity)) drawRecordLabel(pen, activity, slot, { ...text, h }, page);
  else drawLines(pen, memoryLines(memory, place, h), { ...text, h }, page);
}
