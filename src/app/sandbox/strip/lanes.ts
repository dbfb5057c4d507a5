import type { Account } from '../../../analysis/account/account.ts';
import type { Stretch, Success } from '../../../analysis/account/clients/experience.ts';
import type { MysqlAccount } from '../../../analysis/account/mysql/mysql-account.ts';
import { findUnstated } from '../../../analysis/account/stated-caveats.ts';
import { listFailures } from '../../../analysis/account/words/read-routes.ts';
import { type Phase, withoutUnscaledTime } from '../../../analysis/failover/phases.ts';
import type { FirstRequest } from '../../../analysis/metrics/first-requests.ts';
import type { AppendLog } from '../../../sim/engine/containers/append-log.ts';
import type { Micros, Position } from '../../../sim/engine/time.ts';
import { capitalize } from '../../../text/format.ts';
import { formatSpan } from '../../../text/time.ts';
import { layOutDots } from './commit-dots.ts';
import { drawnRepairPhases } from './failover-axis.ts';
import { isToScale } from './knots.ts';
import { type Box, layOutFailures, layOutLane, type StripSpace } from './layout.ts';
import { layOutPhases } from './phase-bars.ts';
import { layOutBars, layOutTints } from './request-bars.ts';
import { type Selection, withSelectedPhases } from './selection.ts';
import type { Requests } from './strip-text.ts';
import { requestsOf, type WidenedSpan } from './widen-writes.ts';

/** Half of the handle's grip, and a margin. */
export const GRIP_PX = 16;

export const percent = (fraction: number): string => `${(100 * fraction).toFixed(2)}%`;

export interface Lane {
  readonly name: string;
  /** A repair has a lane of its own, because writes go on meanwhile. */
  readonly requests: Requests | 'repair';
  readonly stretches: readonly Stretch[];
  readonly phases?: readonly Phase[];
  /** Each is drawn as a dot. */
  readonly successes: AppendLog<Success> | null;
  /** The reads that failed outside a stop. */
  readonly failures?: readonly Position[];
  /** The widened requests that it draws as bars. */
  readonly bars?: readonly FirstRequest[];
  readonly isTall: boolean;
  /** Set if the lane ends before the others. */
  readonly untilUs?: Micros;
  readonly isFarBehind?: boolean;
}

/** Uneventful reads have no stretches. They get a lane only beside a run whose reads have one. */
function readsLaneOf(account: Account, name: string): Lane | null {
  const { reads, readRoutes, untilUs } = account;
  const successes = readRoutes?.answered.length ? readRoutes.answered : null;
  if (reads.length === 0 && !successes) return null;
  const count = successes?.length ?? 0;
  const steady: Stretch = {
    kind: 'normal',
    fromUs: 0,
    toUs: untilUs,
    count,
    medianWaitUs: null,
    isOpen: true,
  };
  const stretches = reads.length > 0 ? reads : [steady];
  return {
    name,
    requests: 'reads',
    stretches,
    successes,
    failures: listFailures(account),
    isTall: false,
  };
}

/** Returns the lanes of the run that is shown, and then those of the run that it is compared with. */
export function listLanes(
  accounts: readonly Account[],
  mysql: MysqlAccount | null,
  spans: readonly WidenedSpan[] = [],
  selection: Selection | null = null,
): readonly Lane[] {
  const chosen = accounts[0]?.entries.find(({ action }) => action?.status === 'chosen')?.action;
  const nameOf = (system: string | null, k: number): string => {
    if (!chosen) return system ?? 'Writes';
    return capitalize(`${system ?? ''} ${k === 0 ? 'without' : 'with'} ${chosen.number}`.trim());
  };
  // MySQL's reads are not recorded, and a lane for only one side would be no comparison.
  const showsReads = !mysql && accounts.some(({ reads }) => reads.length > 0);
  const readsName = chosen ? 'its reads' : 'Reads';
  const phases = drawnRepairPhases(accounts, mysql);
  const repair: Lane[] =
    phases.length > 0
      ? [
          {
            name: 'Repair',
            requests: 'repair',
            stretches: [],
            phases,
            successes: null,
            isTall: false,
          },
        ]
      : [];
  const lanes = accounts.flatMap((account, k): Lane[] => {
    const name = nameOf(mysql && 'Aurora', k);
    const reads = showsReads ? readsLaneOf(account, readsName) : null;
    const writes = withSelectedPhases(account, selection);
    const lane: Lane = {
      name,
      requests: 'writes',
      ...writes,
      ...(mysql && { phases: writes.phases.map(withoutUnscaledTime) }),
      successes: account.commits,
      isTall: !reads && !mysql && repair.length === 0,
    };
    const bars = k === 0 ? requestsOf(spans) : [];
    if (!reads) return [{ ...lane, bars }];
    return [lane, reads].map((each) => ({
      ...each,
      bars: bars.filter(({ isRead }) => isRead === (each === reads)),
    }));
  });
  if (!mysql) return [...lanes, ...repair];
  const isBehind = mysql.untilUs < (accounts[0]?.untilUs ?? 0);
  const runs = chosen && mysql.original ? [mysql, mysql.original] : [mysql];
  const mysqlLanes = runs.map(
    ({ writes, failovers, commits, untilUs, isFarBehind }, k): Lane => ({
      name: nameOf('MySQL', k),
      requests: 'writes',
      ...withSelectedPhases({ failovers, writes }, selection),
      successes: commits,
      bars: k === 0 ? spans.flatMap(({ counterpart }) => counterpart ?? []) : [],
      isTall: false,
      isFarBehind,
      ...(isBehind && { untilUs }),
    }),
  );
  return [...lanes, ...mysqlLanes];
}

/** Keeps only those caveats of the stops of writes that the rest of the screen does not state. */
export const withUnstatedCaveats = (lanes: readonly Lane[], stated: string): readonly Lane[] =>
  lanes.map((lane) => ({
    ...lane,
    stretches: lane.stretches.map((each) =>
      each.caveat && lane.requests === 'writes'
        ? { ...each, caveat: findUnstated(stated, each.caveat.split(', ')).join(', ') }
        : each,
    ),
  }));

/** The phases take the place of an outage's own figure. Returns its wordings, longest first. */
function describeTotals(lanes: readonly Lane[]): readonly string[] {
  const writes = lanes.filter(({ requests }) => requests === 'writes');
  const stops = writes.map(({ stretches }) => stretches.filter(({ phases }) => phases));
  const figures = writes.flatMap(({ name, isFarBehind }, k) => {
    const stop = stops[k]?.at(-1);
    if (!stop) return [];
    const span = formatSpan(stop.toUs - stop.fromUs);
    if (stop.isOpen && isFarBehind) return `at least ${span} (${name})`;
    const length = span + (stop.isOpen ? ' so far' : '');
    return writes.length > 1 ? `${length} (${name})` : length;
  });
  if (figures.length === 0) return [];
  const verb = stops.some(({ length }) => length > 1) ? 'last stopped' : 'stopped';
  const total = figures.join(', ');
  return [`writes ${verb} for ${total}`, `${verb} for ${total}`, total];
}

/** Returns the line below the lanes. Too little room shortens it, but never parts a figure from its caveat. */
export function noteOf(space: StripSpace, lanes: readonly Lane[], roomPx = space.widthPx): string {
  const qualified = lanes
    .flatMap(({ requests, stretches }) => (requests === 'writes' ? stretches : []))
    .filter(({ caveat }) => caveat);
  const caveats = [...new Set(qualified.flatMap(({ caveat = '' }) => caveat.split(', ')))].join(
    ', ',
  );
  const totals = describeTotals(lanes);
  const isFootnote = qualified.some(({ phases }) => !phases);
  const facts = (total = ''): string =>
    isFootnote ? `${total}    * ${caveats}` : [total, caveats].filter(Boolean).join(', ');
  const after = (scale: string): string =>
    `${isToScale(space.axis) ? '' : scale}    ${facts(totals[0]).trim()}`.trim();
  const hasPhases = lanes.some(({ requests, phases }) => requests === 'writes' && phases?.length);
  const hasWrite = lanes.some(({ bars }) => bars?.some(({ isRead }) => !isRead));
  const long = after(
    hasPhases ? 'to scale only within a failover' : 'not to scale: single writes are magnified',
  );
  // Only a note within half of the width can make way for the handle.
  if ((hasPhases || hasWrite) && space.measure(long) + GRIP_PX <= space.widthPx / 2) return long;
  // A caveat needs its subject: a figure in the note, or an asterisk in a lane.
  const notes = [after('not to scale'), ...[...totals, ...(isFootnote ? [''] : [])].map(facts)]
    .map((each) => each.trim())
    .filter(Boolean);
  const required = isFootnote ? notes.at(-1) : undefined;
  return notes.find((each) => space.measure(each) <= roomPx) ?? required ?? '';
}

/** Returns a lane's boxes, each after those that it covers. */
export function layOutRow(space: StripSpace, lane: Lane, untilUs: Micros): readonly Box[] {
  const { requests, stretches, successes, phases = [], failures = [], bars = [], isTall } = lane;
  if (requests === 'repair') return layOutPhases(space, phases, untilUs, []);
  const boxes = layOutLane(space, stretches, { untilUs, ...lane, requests, hasDots: !!successes });
  return [
    ...boxes,
    ...layOutPhases(space, phases, lane.untilUs ?? untilUs, boxes),
    ...layOutTints(space, space.spans ?? [], boxes),
    ...(successes ? layOutDots(space, successes, boxes, isTall) : []),
    ...layOutBars(space, bars, boxes),
    ...layOutFailures(space, failures),
  ];
}
