/** What each caption claims about the picture above it, checked against the display list. */

import type { DisplayItem } from '../../../../graphics/scene/drawing/display.ts';
import { center } from '../../../../graphics/scene/drawing/geometry.ts';
import {
  findIllegibleTexts,
  sceneItems,
  sceneTexts,
} from '../../../../graphics/scene/texts.testkit.ts';
import type {
  QuestionCaption,
  QuestionMoment,
  QuestionPicture,
} from '../../../../lessons/questions/question.ts';
import { count, dead, findNode, last, namesIn, starts } from './run-facts.testkit.ts';

interface Drawn {
  readonly moment: QuestionMoment;
  readonly items: readonly DisplayItem[];
  readonly texts: readonly string[];
  /** The number in the middle of the hexagon. */
  readonly middle: string | undefined;
}

const countOf = ({ items }: Drawn, id: RegExp): number =>
  items.filter((item) => id.test(item.id)).length;
const textOf = (items: readonly DisplayItem[], id: RegExp): string | undefined =>
  items.flatMap((item) => (item.kind === 'text' && id.test(item.id) ? item.text : []))[0];
const shows = ({ texts }: Drawn, ...labels: readonly string[]): boolean =>
  labels.every((label) => texts.includes(label));
const RECORD = /^record-\d+\.bar$/;
const HIGHLIGHTED_ROW = /^line-\d+\.new$/;

/** The patterns see both lines of a caption. */
const CLAIMS: readonly (readonly [RegExp, (drawn: Drawn, found: RegExpMatchArray) => boolean])[] = [
  [/^You update one row|^Your UPDATE|^The writer changes the page/, ({ middle }) => middle === '0'],
  [/^Four acks make a write quorum|^Committed\./, (d) => shows(d, 'durable')],
  [
    /^(\w+) (?:storage )?nodes? left|(\d) of 6 segments/,
    ({ middle = '' }, [, a, b]) => !(count(middle) > count(a ?? b) && count(middle) <= 6),
  ],

  [/has a log sequence number/, ({ texts }) => texts.some((word) => word.startsWith('LSN '))],
  [/segment complete LSN/, (d) => shows(d, `SCL ${d.moment.write?.commitLsn}`)],
  [/\(VDL\) advances to (\d+)/, (d, [, lsn]) => shows(d, `VDL ${lsn}`)],

  [/old page and (\w+) newer redo record/, (d, [, n]) => countOf(d, RECORD) === count(n)],
  [/numbers on its log are LSNs/, ({ texts }) => texts.some((word) => /^LSN \d+$/.test(word))],
  [
    /It applied (\w+) records? to (?:(\w+) rows? of )?the old page/,
    (d, [, records, rows = records]) =>
      countOf(d, RECORD) === count(records) && countOf(d, HIGHLIGHTED_ROW) === count(rows),
  ],
  [
    /latest version of this page/,
    (d) => countOf(d, HIGHLIGHTED_ROW) === countOf(d, RECORD) || countOf(d, HIGHLIGHTED_ROW) > 0,
  ],

  [/replica lag is ([\d.]+ ms)/, (d, [, lag = '']) => shows(d, lag, 'replica lag')],
  [/^Replica lag grows/, (d) => shows(d, 'replica lag')],

  [
    /volume complete LSN/,
    (d) => shows(d, 'VCL') && d.middle === String(last(d.moment, 'recovery-points')?.vcl),
  ],
  [/no commit is lost/, (d) => d.middle === '0' && shows(d, 'lost') && !shows(d, 'Writer')],
  [/(?:raised the epoch to|any epoch before) (\d+)/, (d, [, epoch]) => shows(d, `epoch ${epoch}`)],

  [
    /writes stop|Writes wait for one more|Writes are blocked: the write quorum/,
    (d) => !shows(d, 'durable'),
  ],

  [/^Six segments with the same 10 GB/, (d) => d.middle === '6' && shows(d, 'segments')],
  [/is copying the segment/, (d) => countOf(d, /^fills\.ribbon$/) === 1 && shows(d, 'copied')],
  [/newest redo records from \w+ by gossip/, (d) => shows(d, 'gossip')],

  [
    /^(\d+) protection groups hold/,
    (d, [, n]) => countOf(d, /^group:\d+\.place$/) === count(n) - 1,
  ],
  [/^Aurora adds a protection group/, (d) => countOf(d, /^group:\d+\.place$/) === 1],

  [
    /^On page\s(\d+), in protection group (\d+)/,
    (d, [, page, id]) => shows(d, `page ${page}`, `PG ${id}`) && countOf(d, HIGHLIGHTED_ROW) === 1,
  ],

  [
    /^With three copies, data is lost once in (.+? years)/,
    ({ texts }, [, years = '']) => texts.join(' ').includes(years),
  ],
  [
    /instead of (\d+) sequential hops/,
    (d, [, n]) => countOf(d, /^(?:redo|binlog) [a-z ]+\.way$/) === count(n),
  ],
  [/Aurora takes ([\d.]+ ms) and MySQL ([\d.]+ ms)/, (d, [, a = '', b = '']) => shows(d, a, b)],

  [/this row is committed|^This commit had to wait/, (d) => shows(d, '“committed”')],
  [/^A committed row was lost/, (d) => shows(d, '“committed”', '“no such row”')],
  [/^The committed row survived/, (d) => shows(d, '“row found”')],
];

/** Every node or instance that has a place is hatched if and only if it is down. A restarting one may be either. */
function wronglyHatched(
  { moment, items }: Drawn,
  places: QuestionPicture['boxes'],
): readonly string[] {
  return Object.keys(places).filter((id) => {
    if (!findNode(moment, id) || starts(moment, id)) return false;
    // In the picture of one node, the hatch covers its frame and has no owner.
    const isFrame = items.some((item) => item.id === `${id}.frame`);
    // The writer above six storage nodes is labeled instead of hatched.
    const isLabeledDown = /^[WR]/.test(id) && textOf(items, /^writer-detail$/) === 'down';
    const isHatched = items.some(
      (item) => (item.of ? item.of === id : isFrame) && /(?:^|\.)(?:hatch|down)$/.test(item.id),
    );
    return (isHatched || isLabeledDown) !== dead(moment, id);
  });
}

/** AZ A is the third to the left of the hexagon's center, AZ B the one below, and AZ C the one to the right. */
function misplacedZones({ items }: Drawn, { group }: QuestionPicture['boxes']): readonly string[] {
  if (!group) return [];
  const { x, y } = center(group);
  return items.flatMap((item) => {
    if (item.kind !== 'text' || !/^zone:.\.name$/.test(item.id)) return [];
    const degrees = (Math.atan2(item.x - x, y - item.y) * 180) / Math.PI;
    const az = Math.abs(degrees) > 120 ? 'B' : degrees < 0 ? 'A' : 'C';
    return az === item.text ? [] : `labels AZ ${az} as ${item.text}`;
  });
}

/** Everything in which a picture contradicts its caption or the run. `isQuestionCaption`: the question wrote the caption for it. */
export function disagreements(
  { headline, detail }: Pick<QuestionCaption, 'headline' | 'detail'>,
  isQuestionCaption: boolean,
  { scene, boxes }: QuestionPicture,
  moment: QuestionMoment,
): readonly string[] {
  const items = sceneItems(scene);
  const drawn = {
    moment,
    items,
    texts: sceneTexts(scene),
    middle: textOf(items, /(?:^|\.)count$/),
  };
  const caption = `${headline} ${detail}`;
  const failed = CLAIMS.filter(([pattern, holds]) => {
    const found = caption.match(pattern);
    return found && !holds(drawn, found);
  });
  const missing = isQuestionCaption ? namesIn(caption).filter((id) => !(id in boxes)) : [];
  return [
    ...failed.map(([pattern]) => `contradicts ${pattern}: ${drawn.texts.join(' | ')}`),
    ...missing.map((id) => `does not draw ${id}`),
    ...wronglyHatched(drawn, boxes).map((id) => `shows the wrong state for ${id}`),
    ...misplacedZones(drawn, boxes),
    ...findIllegibleTexts(scene).map((text) => `illegible: ${text}`),
  ];
}
