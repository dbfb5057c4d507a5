/** Judges what Log's caption claims by the ledger and the engine's actors. */
import { max } from 'd3-array';
import type { Difference, LogClaim } from '../../../analysis/log/log-claim.ts';
import { getInstance, getSegment } from '../../../sim/aurora/view/view-actors.ts';
import type { Count } from '../../../text/caption.ts';
import { check, type Verdict } from '../metrics/verdict.testkit.ts';
import { type Evidence, isOnDisk, trueStates } from './record-ledger.testkit.ts';

/** True if some number from `low` to `high` meets the count. */
const allows = (count: Count, low: number, high = low): boolean =>
  typeof count === 'number' ? low <= count && count <= high : (count.min ?? 0) <= high;

const liveRecords = ({ records }: Evidence) => records.filter(({ isAnnulled }) => !isAnnulled);

const segmentsOf = ({ log }: Evidence) => log.tracks.map(({ segment }) => segment!);

/** Some records may be in either of two states, and Log does not know how all older ones arrived. */
function isDifferent(evidence: Evidence, { state, records }: Difference, name: string): boolean {
  const { world, log } = evidence;
  const { id } = segmentsOf(evidence).find(({ host }) => host === name)!;
  if (state === 'lost') return getSegment(world, id).state === 'absent';
  const firstLsn = state === 'fetched' ? (log.entries[0]?.lsn ?? Infinity) : 0;
  const possible = liveRecords(evidence).filter((r) => trueStates(world, id, r).includes(state));
  const certain = possible.filter((r) => r.lsn >= firstLsn && !trueStates(world, id, r)[1]);
  return allows(records, certain.length, possible.length);
}

type Checks = {
  readonly [Name in keyof LogClaim]-?: (value: Required<LogClaim>[Name], of: Evidence) => boolean;
};

const CHECKS: Checks = {
  absentGroup: (_, { records }) => records.length === 0,
  isNoneMissing: (isSaid, evidence) =>
    !isSaid ||
    segmentsOf(evidence).every(({ id }) =>
      liveRecords(evidence).every((r) => trueStates(evidence.world, id, r).join() !== 'missed'),
    ),
  differences: (all, evidence) =>
    all.every((each) => each.copies.every((name) => isDifferent(evidence, each, name))),
  vdl: (vdl, { ledger }) =>
    vdl === null
      ? ledger.vdlOwner === null
      : [...ledger.records.values()].every(
          (record) => record.isAnnulled || ledger.isDurable(record) === record.lsn <= vdl,
        ),
  recovering: (id, { world }) => getInstance(world, id).state.startsWith('recovering'),
  completeCopies(count, evidence) {
    const { world, ledger } = evidence;
    const durable = liveRecords(evidence).filter((record) => ledger.isDurable(record));
    const complete = segmentsOf(evidence).filter(({ id }) =>
      durable.every(({ lsn }) => isOnDisk(world, id, lsn)),
    );
    // Without a record, a destroyed copy is complete only in the ledger.
    return allows(count, durable.length > 0 ? complete.length : 0, complete.length);
  },
  blocking({ lsn, group, acked, vcl }, { ledger, log }) {
    const record = ledger.records.get(lsn)!;
    const acks = log.view.groups[group]!.segments.filter(
      ({ id }) => (ledger.ackedScls.get(id) ?? 0) >= lsn,
    );
    const isWaiting = record.group === group && !ledger.isDurable(record);
    return isWaiting && acks.length === acked && vcl === lsn - 1;
  },
  merged({ highestScl, keptLsn }, { ledger }) {
    const { group, isAnnulled } = ledger.records.get(keptLsn)!;
    const replies = ledger.replies.filter((each) => each.group === group);
    return !isAnnulled && keptLsn > highestScl && highestScl === max(replies, ({ scl }) => scl);
  },
};

export function* judgeClaims(evidence: Evidence): Iterable<Verdict> {
  for (const { text, claim } of [evidence.log.differences, evidence.log.durability])
    for (const [name, value] of Object.entries(claim)) {
      const holds = CHECKS[name as keyof LogClaim](value as never, evidence);
      yield check(`log claim ${name}`, holds, `${JSON.stringify(value)} in “${text}”`);
    }
}
