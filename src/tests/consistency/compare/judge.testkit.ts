/** Compares the shapes of MySQL's half with the ledger of its events, and judges the caption's claim. */
import type {
  DisplayItem,
  RectItem,
  TextItem,
} from '../../../graphics/scene/drawing/display-list.ts';
import { center } from '../../../graphics/scene/drawing/geometry.ts';
import { sceneItems } from '../../../graphics/scene/texts.testkit.ts';
import { sceneColors } from '../../../graphics/scene/theme/scene-colors.ts';
import { latestWord } from '../../../scenario/acts/written-words.ts';
import type { Row } from '../../../sim/database/ids.ts';
import type { Page } from '../../../sim/database/pages/page.ts';
import type { VolumeBlock } from '../../../sim/mysql/blocks.ts';
import { judgeClaim } from './claim-judge.testkit.ts';
import type { TwoClusters } from './driver.testkit.ts';
import { type Fact, followHistories } from './history.testkit.ts';
import type { MysqlLedger } from './ledger.testkit.ts';

interface Moment {
  readonly items: readonly DisplayItem[];
  readonly ledger: MysqlLedger;
  /** The order that Aurora's half follows, and its page at the start of the run. */
  readonly key: number;
  readonly firstPage: Page | undefined;
}

const shapeOf = ({ items }: Moment, id: string) =>
  items.find((each): each is RectItem => each.id === id);
const textOf = ({ items }: Moment, id: string) =>
  items.find((each): each is TextItem => each.id === id)?.text.replace(/[“”]/g, '');
const itemOf = (row: Row | undefined) => row?.values.find((value) => typeof value === 'string');
const itemInPage = ({ key }: Pick<Moment, 'key'>, page: Page | undefined) =>
  page?.body.kind === 'leaf' ? itemOf(page.body.rows.find((row) => row.key === key)) : undefined;
const lastChange = ({ key }: Moment, records: Extract<VolumeBlock, { kind: 'redo' }>['records']) =>
  records
    .flatMap(({ lsn, delta }) =>
      delta.kind === 'put-row' && delta.row.key === key ? { lsn, item: itemOf(delta.row) } : [],
    )
    .at(-1);

/** The real log that one record stands for in a group of 31 pages. */
const RECORD_MB = 1.6932;
const megabytesIn = (moment: Moment, id: string): number =>
  Number(
    /([\d.]+)\sMB/.exec(
      textOf(moment, id)?.replace(/nothing|no (backlog|replay)/, '0 MB') ?? '',
    )?.[1],
  );

function* judgeMachines(moment: Moment): Generator<Fact> {
  const { disks, down, open, replayed } = moment.ledger;
  for (const id of ['mysqlA', 'mysqlB', ...disks.keys()])
    yield [
      down.has(id) ? 'down' : 'up',
      id,
      /^(down|(down, )?being replaced|replacing)$/.test(`${textOf(moment, `${id}.state`)}`),
      down.has(id),
    ];
  yield ['connection', 'client', textOf(moment, 'mysql:client.state') === 'no connection', !open];
  if (!open) return;
  yield ['primary', open, /^(New p|P)rimary$/.test(`${textOf(moment, `${open}.name`)}`), true];
  if (textOf(moment, `${open}.state`) === 'cannot commit')
    yield ['stalled', open, true, down.size > 0];
  else if (replayed !== null)
    yield [
      'replayed',
      open,
      Math.abs(megabytesIn(moment, `${open}.state`) - replayed * RECORD_MB) < 1,
      true,
    ];
}

const hasPile = (moment: Moment, id: string): boolean => !textOf(moment, `${id}.log-label`);

function* judgePiles(moment: Moment): Generator<Fact> {
  for (const [id, { log }] of moment.ledger.disks) {
    const size = megabytesIn(moment, `mysql:${id.at(-1)}.disks`);
    if (hasPile(moment, id)) yield ['pile', id, size < log.length * RECORD_MB + 1, true];
  }
}

function* judgeDisks(moment: Moment): Generator<Fact> {
  const { ledger, firstPage } = moment;
  if (!firstPage) return;
  for (const [id, { log, pages }] of [...ledger.disks].filter(([id]) => !hasPile(moment, id))) {
    const change = lastChange(moment, log);
    yield [change ? 'record' : 'no record', id, textOf(moment, `${id}.record-value`), change?.item];
    yield [
      'page',
      id,
      textOf(moment, `${id}.page-value`),
      itemInPage(moment, pages.get(firstPage.no) ?? firstPage),
    ];
    const isStale = shapeOf(moment, `${id}.record`)?.fill === sceneColors('dark').line;
    if (change && (ledger.open ? ledger.open.at(-1) === id.at(-1) : !isStale))
      yield [
        'durable',
        id,
        shapeOf(moment, `${id}.record`)?.fill === sceneColors('dark').ack,
        change.lsn <= ledger.committedLsn,
      ];
  }
}

function isBetween(moment: Moment, { x, y }: TextItem, ends: readonly string[]): boolean {
  const [a, b] = ends.map((id) => center(shapeOf(moment, `${id}.plate`)!));
  return a!.y === b!.y
    ? x > a!.x && x < b!.x && Math.abs(y - a!.y) < 10
    : (y - a!.y) * (y - b!.y) < 0;
}

function* judgeFlights(moment: Moment, isRace: boolean): Generator<Fact> {
  const { items, ledger } = moment;
  for (const { of = '' } of items)
    if (of.startsWith('block:'))
      yield ['block was sent', of, true, ledger.flights.has(Number(of.slice(6)))];
  for (const [order, { from, to, message }] of ledger.flights) {
    const drawn = items.filter(({ of }) => of === `block:${order}`);
    if (!isRace) yield ['block is drawn', to, drawn.length > 0, true];
    const label = drawn.find((each) => each.kind === 'text');
    if (!label || !('block' in message)) continue;
    yield [
      `${message.block.kind} block`,
      to,
      textOf(moment, label.id),
      labelOf(moment, message.block),
    ];
    yield ['hop', to, isBetween(moment, label, [from, to]), true];
  }
}

function labelOf(moment: Moment, block: VolumeBlock) {
  if (block.kind === 'redo') return lastChange(moment, block.records)?.item;
  if (block.kind === 'double-write')
    return block.pages.map((page) => itemInPage(moment, page)).find(Boolean);
  return block.kind === 'page' ? itemInPage(moment, block.page) : block.kind;
}

/** Returns a function that judges the current frame. The playhead may only move forward. */
export function createJudge({ player, read, draw }: TwoClusters): () => readonly Fact[] {
  const historiesAt = followHistories(player.run());
  return () => {
    const histories = historiesAt(player.position(), player.run());
    const { kernel, ledger } = histories;
    const { model, race, caption } = read();
    const { row } = model.aurora;
    const key = Number(row?.name.split('#')[1]);
    const firstPage = kernel.network.setup.boot.pages.find((page) => itemInPage({ key }, page));
    const moment = {
      items: sceneItems(draw().scene),
      ledger,
      firstPage,
      key,
    };
    const facts = [
      ...judgeClaim(histories, caption),
      ...judgeMachines(moment),
      ...judgePiles(moment),
      ...judgeDisks(moment),
      ...judgeFlights(moment, !!race),
    ];
    const word = race && !model.mysql.isStopped && latestWord(player.run(), player.position());
    if (!word) return facts;
    const waitedMs = ((ledger.answeredUs.get(word.session) ?? 0) - word.update.at.timeUs) / 1_000;
    const result = textOf(moment, 'side:mysql.result') ?? '';
    facts.push(['commit', word.word, result.startsWith('committed'), waitedMs > 0]);
    facts.push(['check mark', word.word, !!shapeOf(moment, 'mysql:client.check'), waitedMs > 0]);
    if (waitedMs > 0 && waitedMs < 100)
      facts.push(['commit time', word.word, result, `committed in ${waitedMs.toFixed(1)} ms`]);
    return facts;
  };
}
