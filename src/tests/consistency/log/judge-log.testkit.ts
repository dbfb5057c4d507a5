/** Judges Log's marks and claims in the runs of the Metrics sweep, both with the whole history and opened late. */

import { max } from 'd3-array';
import type { Account } from '../../../analysis/account/account.ts';
import { deriveLogCopies } from '../../../analysis/log/log-copies.ts';
import { LogHistory } from '../../../analysis/log/log-history.ts';
import type { CopyRun, LogCopies, LogStretch } from '../../../analysis/log/model.ts';
import { readOwnWrites } from '../../../analysis/log/own-writes.ts';
import type { WriteIndex } from '../../../analysis/writes/write-index.ts';
import { maxStretchesIn } from '../../../graphics/scene/log/fit-stretches.ts';
import { renderLogPicture } from '../../../graphics/scene/log/log-picture.ts';
import {
  findIllegibleTexts,
  sceneItems,
  sceneTexts,
  testViewport,
  VIEWPORT_SIZES,
} from '../../../graphics/scene/texts.testkit.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import { buildClusterView } from '../../../sim/aurora/view/cluster-view.ts';
import type { World } from '../../../sim/aurora/view/view-actors.ts';
import type { SegmentId } from '../../../sim/aurora/volume/topology.ts';
import { check, checkText, type Verdict } from '../metrics/verdict.testkit.ts';
import { judgeClaims } from './judge-claim.testkit.ts';
import {
  type Evidence,
  isOnDisk,
  type LedgerRecord,
  RecordLedger,
  trueStates,
} from './record-ledger.testkit.ts';

export const LOG_CHECKS = [
  ...['stored', 'fetched', 'missed', 'arriving', 'lost', 'annulled'],
  ...['older stored', 'older fetched', 'older missed', 'coverage', 'count', 'status', 'skipped'],
  ...[
    'wait',
    'action',
    'stop',
    'own durable',
    'own value',
    'own copies',
    'labels',
    'drawn count',
    'drawn stop',
  ],
  ...['isNoneMissing', 'differences', 'vdl', 'completeCopies', 'blocking'].map((n) => `claim ${n}`),
].map((kind) => `log ${kind}`);

const between = ({ records }: Evidence, { first }: LogStretch, { last }: LogStretch) =>
  records.filter(({ lsn }) => first <= lsn && lsn <= last);

function judgeRun(evidence: Evidence, id: SegmentId, run: CopyRun): Verdict {
  const { world, log } = evidence;
  const { state, count, hasMore, isMixed } = run;
  const [first, last] = [log.stretches[run.from]!, log.stretches[run.to]!];
  const all = between(evidence, first, last);
  const isOlder = first.kind === 'older';
  const kind = `log ${isOlder ? 'older ' : ''}${state}`;
  const where = `${id} at ${first.first}–${last.last}`;
  if (state === 'annulled')
    return check(
      kind,
      all.every(({ isAnnulled }) => isAnnulled),
      where,
    );
  const live = all.filter(({ isAnnulled }) => !isAnnulled);
  // An older block does not say how the copy got its records.
  const { length } = live.filter((record) =>
    isOlder && state === 'stored'
      ? isOnDisk(world, id, record.lsn)
      : trueStates(world, id, record).includes(state),
  );
  const isWhole = isMixed || (isOlder && state === 'fetched') || length === live.length;
  const isCounted = hasMore || isMixed ? count <= length : count === length;
  const exists = length > 0 || (isOlder && state === 'stored');
  return check(
    kind,
    isWhole && isCounted && exists,
    `${where}: ${count}, but ${length} of ${live.length}`,
  );
}

function* judgeStretch(evidence: Evidence, stretch: LogStretch): Iterable<Verdict> {
  const { ledger, world, account } = evidence;
  const { kind, first, last, count, status, waitUs } = stretch;
  const records = between(evidence, stretch, stretch);
  if (kind === 'skipped') {
    const isInRange = ledger.ranges.some(({ above, upTo }) => above < first && last === upTo);
    yield check('log skipped', isInRange, `${first}–${last}`);
    return;
  }
  const [, value] = /^“(.*?)…?”$/.exec(stretch.label ?? '') ?? [];
  if (value !== undefined) {
    const rows = records.flatMap(({ delta }) => (delta.kind === 'put-row' ? delta.row : []));
    const isWritten = rows.every((row) => !row.deleted && row.values.join().includes(value));
    yield check('log own value', rows.length > 0 && isWritten, `${value} at ${first}–${last}`);
  }
  if (count !== null) yield checkText('log count', count, records.length);
  const statusOf = (record: LedgerRecord) =>
    record.isAnnulled ? 'annulled' : ledger.isDurable(record) ? 'durable' : 'pending';
  yield check(
    'log status',
    records.every((each) => statusOf(each) === status),
    `${first}–${last} ${status}`,
  );
  const endUs = status === 'pending' ? world.position.timeUs : 0;
  const longestUs = max(records, ({ issuedUs, durableUs = endUs }) => durableUs - issuedUs) ?? 0;
  if (kind === 'records' && (waitUs > 0 || longestUs >= account.waits.limitUs))
    yield checkText('log wait', waitUs, longestUs);
}

function* judgeLandmarks({ log, account, ledger, records, world }: Evidence): Iterable<Verdict> {
  const live = records.filter(({ isAnnulled }) => !isAnnulled);
  // Before the history begins, a mark may stand left of records that were not yet committed.
  const divides = (afterLsn: number, us: number): boolean =>
    live.every(({ lsn, issuedUs }) =>
      lsn <= afterLsn ? issuedUs <= us : issuedUs >= us || lsn < (log.entries[0]?.lsn ?? Infinity),
    );
  for (const { number, afterLsn } of log.actions) {
    const { at } = account.entries.find(({ action }) => action?.number === number)!;
    yield check('log action', divides(afterLsn, at.timeUs), `${number} after ${afterLsn}`);
  }
  for (const [k, { fromUs, toUs }] of account.writes
    .filter(({ kind }) => kind === 'stopped')
    .entries()) {
    const stop = log.stops[k];
    const isRight = stop?.lengthUs === toUs - fromUs && divides(stop.afterLsn, fromUs);
    yield check('log stop', isRight, `${JSON.stringify(stop)} from ${fromUs}`);
  }
  for (const { rowLsn, fate, copyCount } of log.ownWrites) {
    const { txn, epoch, isAnnulled } = ledger.records.get(rowLsn)!;
    const commit = [...ledger.records.values()].find(
      (r) => r.txn === txn && r.epoch === epoch && r.kind === 'commit',
    );
    const isKept = !!commit && !commit.isAnnulled && commit.lsn <= log.durableLsn;
    const isSaidKept = ['durable', 'recovered', 'destroyed'].includes(fate.storage);
    yield check(`log own ${fate.storage}`, isKept === isSaidKept, `${rowLsn}`);
    const holders = log.tracks.filter(({ segment }) => isOnDisk(world, segment!.id, rowLsn));
    if (!isAnnulled) yield checkText('log own copies', copyCount, holders.length);
  }
}

const FITTED = { selected: null, hovered: null, columnPx: null, scrollColumns: 0, cursor: null };

function* judgePicture(log: LogCopies, size: (typeof VIEWPORT_SIZES)[number]): Iterable<Verdict> {
  const { scene } = renderLogPicture(log, FITTED, testViewport(size));
  yield checkText('log labels', findIllegibleTexts(scene).join(), '');
  if (log.stops.length > 0)
    yield check(
      'log drawn stop',
      sceneTexts(scene).some((text) => text.includes('stopped')),
      'no label',
    );
  const texts = new Map(
    sceneItems(scene).map((item) => [item.id, item.kind === 'text' ? item.text : '']),
  );
  for (const [row, { segment }] of log.tracks.entries())
    for (const { state, from, count } of log.runs[row]!) {
      const text = texts.get(`${segment!.id}.${state}-${log.stretches[from]!.first}-label`) ?? '';
      const [, number] = /^[a-z ]*(\d+)/.exec(text.replaceAll(',', '')) ?? [];
      if (number) yield checkText('log drawn count', Number(number), count);
    }
}

function* judgeLog(evidence: Evidence): Iterable<Verdict> {
  const { log, records } = evidence;
  const hidden = records.filter(
    ({ lsn }) =>
      log.stretches.filter(({ first, last }) => first <= lsn && lsn <= last).length !== 1,
  );
  yield checkText(
    'log coverage',
    hidden
      .map(({ lsn }) => lsn)
      .slice(0, 5)
      .join(),
    '',
  );
  for (const stretch of log.stretches) yield* judgeStretch(evidence, stretch);
  for (const [row, { segment }] of log.tracks.entries())
    for (const run of log.runs[row]!) yield judgeRun(evidence, segment!.id, run);
  yield* judgeLandmarks(evidence);
  yield* judgeClaims(evidence);
}

export class LogJudge {
  readonly #ledger = new RecordLedger();
  readonly #whole = new LogHistory();
  #late = new LogHistory();
  #pictureCount = 0;

  read(event: AuroraEvent): void {
    for (const reader of [this.#ledger, this.#whole, this.#late]) reader.read(event);
  }

  /** The late history begins at the previous call, as if the events before it had left the cache. */
  *judge(world: World, account: Account, index: WriteIndex): Iterable<Verdict> {
    const [view, ledger, { firstLsn }] = [
      buildClusterView(world),
      this.#ledger,
      world.network.cluster,
    ];
    // The index is only Log's input here. The evidence comes from the ledger.
    const own = readOwnWrites(index, view, world, undefined);
    for (const history of [this.#whole, this.#late].filter((each) => each.isComplete !== null)) {
      const size = VIEWPORT_SIZES[this.#pictureCount++ % VIEWPORT_SIZES.length]!;
      const choices = { group: null, selected: null, maxStretches: maxStretchesIn(size.widthPx) };
      const log = deriveLogCopies({ view, history, account, firstLsn, ...own }, choices);
      const records = [...ledger.records.values()].filter(({ group }) => group === log.group);
      yield* judgeLog({ world, account, ledger, records, log });
      yield* judgePicture(log, size);
    }
    this.#late = new LogHistory();
  }
}
