/** Checks what each caption claims about its picture against the picture's display list. */

import type { DisplayItem } from '../../../graphics/scene/drawing/display-list.ts';
import {
  findIllegibleTexts,
  findUnlabeledCounts,
  readCount,
  sceneItems,
  sceneTexts,
  showsAckQuorum,
} from '../../../graphics/scene/texts.testkit.ts';
import { sceneColors } from '../../../graphics/scene/theme/scene-colors.ts';
import type {
  CaptionText,
  QuestionMoment,
  QuestionPicture,
} from '../../../lessons/kit/question.ts';
import type { PictureFacts } from '../../../text/caption.ts';
import { type Checks, counts, equals, findFalseFacts, forEach } from './checks.testkit.ts';
import { findNode, isNodeDown, isNodeStarting, lastNoteOfType } from './run-facts.testkit.ts';
import { extractNodeIds } from './words.testkit.ts';

interface RenderedPicture {
  readonly moment: QuestionMoment;
  readonly items: readonly DisplayItem[];
  readonly texts: readonly string[];
  /** The number in the middle of the hexagon. */
  readonly centerLabel: string | undefined;
}

const countItems = ({ items }: RenderedPicture, id: RegExp): number =>
  items.filter((item) => id.test(item.id)).length;
const findText = (items: readonly DisplayItem[], id: RegExp): string | undefined =>
  items.flatMap((item) => (item.kind === 'text' && id.test(item.id) ? item.text : []))[0];
const hasText = ({ texts }: RenderedPicture, pattern: RegExp): boolean =>
  texts.some((text) => pattern.test(text));

const showsLabels = ({ texts }: RenderedPicture, ...labels: readonly string[]): boolean =>
  labels.every((label) => texts.includes(label));
const recomputedVdlOf = ({ items }: RenderedPicture): string | undefined =>
  findText(items, /^marker:(?:vdl|commit)\./)?.match(/(?:new|recomputed) VDL: (\d+)/)?.[1];
const showsRecomputedVdl = (picture: RenderedPicture): boolean =>
  recomputedVdlOf(picture) === String(lastNoteOfType(picture.moment, 'recovery-points')?.vdl);
const RECORD_ID_PATTERN = /^inside\.lsn-\d+$/;
const HIGHLIGHTED_ROW_ID_PATTERN = /^inside\.built-.+-tint$/;
/** True if the labels contain `part`, other than inside a longer word or number. */
function hasPhrase({ texts }: RenderedPicture, part: string): boolean {
  const escaped = part.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&');
  return new RegExp(`(?<![\\w.,])${escaped}(?!\\w|[.,]\\d)`).test(texts.join(' '));
}
const hasItem = ({ items }: RenderedPicture, id: string): boolean =>
  items.some((item) => item.id === id);

const PICTURE_CHECKS: Checks<PictureFacts, RenderedPicture> = {
  showsText: forEach(hasPhrase),
  showsInside: equals((d) => countItems(d, /^inside\./) > 0),
  showsDurable: equals(({ items }) => showsAckQuorum(items)),
  showsCount: counts((d) => Number(d.centerLabel)),
  showsLiveAcksUpTo({ centerLabel, moment: { group } }, max) {
    // The ack of a node that has just been killed still counts.
    const kept = group.segments.filter(
      ({ state, ackedScl }) => state === 'down' && ackedScl >= (group.meter?.lsn ?? 0),
    );
    const count = Number(centerLabel);
    return !(count - kept.length > max && count <= 6);
  },
  showsRecords: counts((d) => countItems(d, RECORD_ID_PATTERN)),
  showsChangedRows: counts((d) => countItems(d, HIGHLIGHTED_ROW_ID_PATTERN)),
  showsStoredPage: equals((d) => showsLabels(d, 'on disk') && hasItem(d, 'inside.stored')),
  showsBuiltValue: ({ items }, value) =>
    items.some(
      (item) =>
        item.kind === 'text' && item.id.startsWith('inside.built-') && item.text.includes(value),
    ),
  showsRowOutcome: (d, outcome) => hasText(d, new RegExp(`row:? ${outcome}$`)),
  showsCacheHit: equals(
    (d) => hasText(d, /cache hit$/) && countItems(d, /^inside\.(?:ribbon|base)/) === 0,
  ),
  showsRecoveredVdl: equals(showsRecomputedVdl),
  showsAnnulled: equals(({ items }) =>
    items.some(
      (item) =>
        item.id.endsWith('-annulled') &&
        'stroke' in item &&
        item.stroke === sceneColors('light').failStroke,
    ),
  ),
  showsHops: counts((d) => countItems(d, /^(?:redo|binlog) [a-z ]+\.line$/)),
};

/**
 * Returns the nodes and instances that are drawn in the wrong state. Each must be hatched if and
 * only if it is down; one that is restarting may be either.
 */
function findWronglyHatched(
  { moment, items }: RenderedPicture,
  boxes: QuestionPicture['boxes'],
): readonly string[] {
  return Object.keys(boxes).filter((id) => {
    if (!findNode(moment, id) || isNodeStarting(moment, id)) return false;
    // In the single-node picture, the hatching covers the node's frame and has no owner id.
    const isFrame = items.some((item) => item.id === `${id}.frame`);
    const isHatched = items.some(
      (item) => (item.of ? item.of === id : isFrame) && /(?:^|\.)(?:hatch|down)$/.test(item.id),
    );
    return isHatched !== isNodeDown(moment, id);
  });
}

/** Reports the AZ labels that are outside their zone's band. */
const findMisplacedZones = (
  { items }: RenderedPicture,
  boxes: QuestionPicture['boxes'],
): readonly string[] =>
  items.flatMap((item) => {
    if (item.kind !== 'text' || !/^zone:.\.name$/.test(item.id)) return [];
    const band = boxes[`zone:${item.text}`];
    return band && (item.y < band.y || item.y > band.y + band.h) ? `misplaces AZ ${item.text}` : [];
  });

/**
 * Returns every way in which the picture contradicts its caption or the run. If `isQuestionCaption`
 * is true (the caption is not a fallback), every node that it names must also be drawn.
 */
export function findPictureMismatches(
  { headline, detail, claim }: CaptionText,
  isQuestionCaption: boolean,
  { scene, boxes }: QuestionPicture,
  moment: QuestionMoment,
): readonly string[] {
  const items = sceneItems(scene);
  const picture = {
    moment,
    items,
    texts: sceneTexts(scene),
    centerLabel: findText(items, /(?:^|\.)count$/) ?? /^\d+/.exec(readCount(items))?.[0],
  };
  const caption = `${headline} ${detail}`;
  const missing = isQuestionCaption ? extractNodeIds(caption).filter((id) => !(id in boxes)) : [];
  return [
    ...findFalseFacts(PICTURE_CHECKS, claim, picture).map(
      (fact) => `contradicts ${fact} in ${picture.texts.join(' | ')}`,
    ),
    ...missing.map((id) => `does not draw ${id}`),
    ...findWronglyHatched(picture, boxes).map((id) => `shows the wrong state for ${id}`),
    ...findMisplacedZones(picture, boxes),
    ...findUnlabeledCounts(scene).map((text) => `unlabeled: ${text}`),
    ...findIllegibleTexts(scene).map((text) => `illegible: ${text}`),
  ];
}
