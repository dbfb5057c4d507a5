import type { Account } from '../../../analysis/account/account.ts';
import type { Stretch, Success } from '../../../analysis/account/clients/experience.ts';
import type { MysqlAccount } from '../../../analysis/account/mysql/mysql-account.ts';
import { findUnstated } from '../../../analysis/account/stated-caveats.ts';
import { listFailures } from '../../../analysis/account/words/read-routes.ts';
import { type Phase, phasesOf } from '../../../analysis/failover/phases.ts';
import type { FirstRequest } from '../../../analysis/metrics/first-requests.ts';
import { layOutDots } from '../../../app/sandbox/strip/commit-dots.ts';
import { drawnRepairPhases } from '../../../app/sandbox/strip/failover-axis.ts';
import { isToScale } from '../../../app/sandbox/strip/knots.ts';
import {
  type Box,
  layOutFailures,
  layOutLane,
  layOutMarks,
  type Mark,
  type StripSpace,
} from '../../../app/sandbox/strip/layout.ts';
import { layOutPhaseNames, layOutPhases } from '../../../app/sandbox/strip/phase-bars.ts';
import { layOutBars, layOutTints } from '../../../app/sandbox/strip/request-bars.ts';
import type { Requests } from '../../../app/sandbox/strip/strip-text.ts';
import { requestsOf, type WidenedSpan } from '../../../app/sandbox/strip/widen-writes.ts';
import { createElement, setText, setTickingText } from '../../../graphics/host/dom.ts';
import type { AppendLog } from '../../../sim/engine/containers/append-log.ts';
import type { Micros, Position } from '../../../sim/engine/time.ts';
import { capitalize } from '../../../text/format.ts';
import { formatSpan } from '../../../text/span.ts';
import styles from './strip.module.css';

/** Half of the handle's grip, and a margin. */
const GRIP_PX = 16;

export const percent = (fraction: number): string => `${(100 * fraction).toFixed(2)}%`;

interface Lane {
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
    const { writes: stretches, commits: successes } = account;
    const name = nameOf(mysql && 'Aurora', k);
    const reads = showsReads ? readsLaneOf(account, readsName) : null;
    const lane: Lane = {
      name,
      requests: 'writes',
      stretches,
      successes,
      phases: phasesOf(account),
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
      stretches: writes,
      phases: phasesOf({ failovers, writes }),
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
  const last = caveats && !isFootnote ? '' : notes.at(-1);
  return notes.find((each) => space.measure(each) <= roomPx) ?? last ?? '';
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

/** Keeps `count` children in `parent`. They are reused, so that unchanged text keeps its translation. */
function childrenOf(parent: HTMLElement, count: number): readonly HTMLElement[] {
  while (parent.children.length > count) parent.lastElementChild?.remove();
  while (parent.children.length < count) parent.append(createElement('div', undefined));
  return [...parent.children] as HTMLElement[];
}

/** The drawn part of the strip. The slider's value and the list say the same to a screen reader. */
export class StripRows {
  readonly #marks = createElement('div', styles['marks']);
  readonly #names = createElement('div', styles['names']);
  readonly #lanes = createElement('div', styles['lanes']);
  readonly #note = createElement('div', styles['note']);
  readonly root = createElement(
    'div',
    styles['rows'],
    this.#marks,
    this.#names,
    this.#lanes,
    this.#note,
  );
  readonly #drawn = new WeakMap<HTMLElement, string>();
  #noted: { readonly space: StripSpace; readonly lanes: readonly Lane[] } | undefined;
  marks: readonly Mark[] = [];

  constructor() {
    this.root.ariaHidden = 'true';
  }

  draw(
    space: StripSpace,
    lanes: readonly Lane[],
    marks: readonly Mark[],
    untilUs: Micros,
    hasNames: boolean,
  ): void {
    this.marks = marks;
    const boxes = lanes.map((lane) => layOutRow(space, lane, untilUs));
    const above = layOutMarks(space, marks);
    this.#drawRow(this.#marks, [...above, ...layOutPhaseNames(space, boxes.flat(), above)], space);
    const [names, rows] = [this.#names, this.#lanes].map((each) => childrenOf(each, lanes.length));
    for (const [k, lane] of lanes.entries()) {
      const [name, row] = [names?.[k], rows?.[k]];
      if (!name || !row) continue;
      setText(name, hasNames || lanes.length > 1 ? lane.name : '');
      for (const each of [name, row]) each.toggleAttribute('data-tall', lane.isTall);
      row.dataset['requests'] = lane.requests;
      this.#drawRow(row, boxes[k] ?? [], space);
    }
    this.#noted = { space, lanes };
  }

  /** Fits the note beside the handle's grip, at the other end if the grip is near. */
  makeWayFor(handlePx: number): void {
    if (!this.#noted) return;
    const { space, lanes } = this.#noted;
    const note = noteOf(space, lanes, Math.max(handlePx, space.widthPx - handlePx) - GRIP_PX);
    const notePx = Math.min(space.measure(note) + GRIP_PX, space.widthPx / 2);
    setTickingText(this.#note, note);
    this.#note.toggleAttribute('data-displaced', handlePx < notePx);
  }

  /** True at the height of the reads, or of the run that this one is compared with. */
  isBelowOwnWrites({ clientY }: PointerEvent): boolean {
    return clientY >= (this.#lanes.children[1]?.getBoundingClientRect().top ?? Infinity);
  }

  #drawRow(row: HTMLElement, boxes: readonly Box[], { widthPx }: StripSpace): void {
    const elements = childrenOf(row, boxes.length);
    for (const [k, { kind, left, right, text }] of boxes.entries()) {
      const element = elements[k];
      const key = `${kind} ${left} ${right} ${widthPx} ${text}`;
      if (!element || this.#drawn.get(element) === key) continue;
      this.#drawn.set(element, key);
      element.dataset['kind'] = kind;
      // Percentages also fit a printed sheet, which is laid out without a new drawing.
      element.style.left = percent(left / widthPx);
      element.style.width = percent((right - left) / widthPx);
      setTickingText(element, text);
    }
  }
}
