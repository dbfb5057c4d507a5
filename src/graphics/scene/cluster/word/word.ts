/** Marks each storage node that holds the reader's word. */
import type { ClusterModel } from '../../../../analysis/cluster/model.ts';
import type { WordHolder, WordModel } from '../../../../analysis/cluster/value-model.ts';
import { describeFate } from '../../../../analysis/wording/fate.ts';
import { formatList, plural } from '../../../../text/format.ts';
import { quoteWord } from '../../../../text/word.ts';
import type { Rect } from '../../drawing/display-list.ts';
import { bottom, center, contains, insetRect, right } from '../../drawing/geometry.ts';
import type { Pen } from '../../drawing/pen.ts';
import type { Axis } from '../columns/axis.ts';
import { headingsOf } from '../columns/headings.ts';
import type { ClusterLayout, NodePlace } from '../layout/types.ts';
import { part } from '../parts.ts';
import type { WordDrawing } from '../prepare.ts';
import { GAP_PX, pillInHeader, pillInRow } from './column.ts';
import { drawWordHeading, drawWordKey, footerOf, type KeySample, rowNamesOf } from './labels.ts';
import { badgeBox, drawBadge, drawPill, holderState } from './mark.ts';

/** A badge sits on the node's outline, at a corner that has no name, icon or record. */
function badgeOn({ box, disk }: NodePlace, isTile: boolean): Rect {
  if (!isTile)
    return badgeBox({ x: box.x - 1, y: box.y + Math.min(5, box.h / 2) }, box.h < 30 ? 5 : 7);
  return disk && box.w >= 66
    ? badgeBox({ x: right(box) - 4, y: bottom(box) - 4 }, 8)
    : badgeBox({ x: right(box) - 4, y: bottom(box) }, 5.5);
}

function drawDivider(pen: Pen, name: string, pill: Rect, heightPx: number): void {
  const [x, y] = [right(pill) + GAP_PX / 2 + 1, center(pill).y - heightPx / 2];
  pen.lines(name, 'ruler', [x, y, x, y + heightPx], { stroke: pen.colors.nodeLine, width: 1 });
}

function sampleOf(marks: readonly { readonly isPill: boolean }[]): KeySample {
  if (marks.length === 0) return null;
  return marks.every(({ isPill }) => isPill) ? 'pill' : 'badge';
}

/** `header` is the free part of an opened machine's header. Returns null if the picture has no marks. */
export function drawWordMarks(
  model: ClusterModel,
  layout: ClusterLayout,
  axis: Axis,
  header?: Rect,
): WordDrawing | null {
  const { word, opened, volume } = model;
  if (!word || word.isFollowed) return null;
  const { text, holders } = word;
  const isNodeOpen = header && layout.nodes.has(opened?.id ?? '');
  const inHeader = isNodeOpen ? pillInHeader(text, header) : null;
  // Among the rows of another protection group, a mark would seem to be about that group's copy.
  const segments = model.zones.flatMap(({ nodes }) => nodes.flatMap((node) => node.segments));
  const shown = holders.filter(
    ({ segment }) => volume || segments.some(({ id }) => id === segment),
  );
  const marks = shown.flatMap((holder) => {
    const place = layout.nodes.get(holder.node);
    if (!place) return [];
    const pill = place.isOpen ? inHeader : pillInRow(place, layout);
    const box = pill ?? badgeOn(place, !!volume);
    const dividerPx = pill && !place.isOpen ? place.box.h - (place.box.h < 40 ? 0 : 16) : 0;
    return { holder, box, dividerPx, isPill: !!pill, state: holderState(word, holder) };
  });
  const [headings, footer] = [headingsOf(model), footerOf(model, layout, axis)];
  const names = rowNamesOf(model, word);
  const sample = sampleOf(marks);
  return {
    parts: [
      part('word', [text, marks], (pen) => {
        for (const { holder, box, dividerPx, isPill, state } of marks) {
          const name = `on-${holder.node}`;
          if (isPill) drawPill(pen, name, text, state, box);
          else drawBadge(pen, name, state, box);
          if (dividerPx > 0) drawDivider(pen, `divider-${holder.node}`, box, dividerPx);
        }
      }),
      {
        key: 'word labels',
        owner: 'word',
        data: [word, headings.hasAxis, names, footer, sample],
        draw(pen) {
          if (layout.hasHeadings) drawWordHeading(pen, headings, names, layout);
          drawWordKey(pen, word, footer, layout, sample);
        },
      },
    ],
    headerPx: inHeader ? inHeader.w + 8 : 0,
    description: describeWord(word),
    detailOf(id) {
      const holder = shown.find(({ node }) => node === id);
      return holder && `which ${describeHolder(word, holder)}`;
    },
    explainAt(at) {
      const mark = marks.find(({ box }) => contains(insetRect(box, -3), at));
      return mark ? { text: explainHolder(word, mark.holder), box: mark.box } : null;
    },
  };
}

/** Completes a sentence whose subject is the node. */
function describeHolder({ text, fate, isKept }: WordModel, { isDown }: WordHolder): string {
  const state = isKept ? '' : ` (${describeFate(fate).label})`;
  return `holds your word ${quoteWord(text)}${state}${isDown ? ' out of reach' : ''}`;
}

const explainHolder = (word: WordModel, holder: WordHolder): string =>
  `${holder.node} ${describeHolder(word, holder)}, in its log or in a page. The word is in ${word.rowName}, which the workload leaves alone.`;

function describeWord({ text, rowName, fate, isOverwritten, holders }: WordModel): string {
  const subject = `Your word ${quoteWord(text)}`;
  if (isOverwritten) return `${subject} is gone, because ${rowName} was changed or deleted.`;
  const nodes = (list: readonly WordHolder[]) => formatList(list.map(({ node }) => node));
  const down = holders.filter(({ isDown }) => isDown);
  return [
    `${subject}, in ${rowName}, ${describeFate(fate).predicate}.`,
    holders.length > 0 && `${nodes(holders)} ${plural(holders.length, 'holds', 'hold')} it.`,
    down.length > 0 && `${nodes(down)} ${plural(down.length, 'is', 'are')} out of reach.`,
  ]
    .filter(Boolean)
    .join(' ');
}
