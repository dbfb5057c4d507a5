/** Finds the time in which an entry's consequence can be seen. */

import { max, min } from 'd3-array';
import type { Micros, Position } from '../../../sim/engine/time.ts';
import type { Period } from '../../events/period.ts';
import { joinPeriods } from '../../events/period.ts';
import type { AccountEntry } from '../account.ts';
import { firstSentAfter } from '../clients/series.ts';
import type { MachineHistory } from '../machines/machine.ts';
import { type EntryWords, type Facts, isBefore, NEVER, outagesArising } from './facts.ts';

/** The statuses that a machine leaves by itself. */
const PASSING = ['starting', 'restarting', 'recovering', 'attaching', 'copying', 'catching up'];

const union = (fromUs: Micros, periods: readonly Period[]): Period => ({
  fromUs: min(periods, (each) => Math.min(fromUs, each.fromUs)) ?? fromUs,
  toUs: max(periods, (each) => Math.max(fromUs, each.toUs)) ?? fromUs,
  isOpen: periods.some(({ isOpen }) => isOpen),
});

/** Returns a machine's start, recovery, copy or catch-up around a time, if it has one. */
function workAround({ spans }: MachineHistory, us: Micros): readonly Period[] {
  const passing = spans.filter(({ status }) => PASSING.includes(status.name));
  const streaks = joinPeriods(passing, (earlier, later) => earlier.toUs === later.fromUs);
  return streaks.filter(({ fromUs, toUs }) => fromUs <= us && us <= toUs);
}

/** Returns the first write that was sent after an action, if it committed before another outage. */
function firstWrite(facts: Facts, at: Position): readonly Period[] {
  const commit = firstSentAfter(facts.commits, at);
  if (!commit) return [];
  const isHeldUp = outagesArising(facts, at, { timeUs: commit.timeUs, n: 0 }).length > 0;
  return isHeldUp ? [] : [{ fromUs: at.timeUs, toUs: commit.timeUs, isOpen: false }];
}

function periodsOf(entry: EntryWords, to: Position, facts: Facts): readonly Period[] {
  const { machines, untilUs } = facts;
  const { at, action, answer, since, starts = [] } = entry;
  if (entry.isAhead || (action && action.status !== 'applied') || at.timeUs > untilUs) return [];
  if (since) {
    const isOpen = !isBefore(since, at);
    return [{ fromUs: since.timeUs, toUs: isOpen ? untilUs : at.timeUs, isOpen }];
  }
  if (answer !== undefined)
    return [{ fromUs: at.timeUs, toUs: answer?.at.timeUs ?? untilUs, isOpen: !answer }];
  const ids = entry.machines ?? starts.map(({ machine }) => machine);
  const work = machines
    .filter(({ id }) => ids.includes(id))
    .flatMap((each) => workAround(each, at.timeUs));
  if (!action) return work;
  // The entry stands after its act's events, and an outage's onset can be one of them.
  const outages = outagesArising(facts, { timeUs: at.timeUs, n: 0 }, to);
  const effects = [...work, ...outages];
  return effects.length > 0 ? effects : firstWrite(facts, at);
}

/** Actions at one moment share what follows, but an outage belongs to the one that caused it. */
const supersedes = (later: EntryWords, entry: EntryWords): boolean =>
  later.at.timeUs > entry.at.timeUs || (later.tone === 'stopped' && entry.tone !== 'stopped');

export function withSpans(entries: readonly EntryWords[], facts: Facts): AccountEntry[] {
  return entries.map((entry, index) => {
    const next = entries.find(
      (each, k) => k > index && each.action?.status === 'applied' && supersedes(each, entry),
    )?.at;
    const to = next ? { timeUs: next.timeUs, n: 0 } : NEVER;
    const { since: _, ...words } = entry;
    return { ...words, span: union(entry.at.timeUs, periodsOf(entry, to, facts)) };
  });
}
