/** Puts a run into words, from what the recorders have seen of it. */

import type { Run } from '../../../scenario/run.ts';
import type { Act, Intervention } from '../../../sim/aurora/intervention.ts';
import { comparePositions, type Position } from '../../../sim/engine/time.ts';
import { findCondition } from '../../../status/cluster/condition.ts';
import { formatSpan } from '../../../text/time.ts';
import type { Account } from '../account.ts';
import type { RunAction } from '../actions/action.ts';
import { isRequest, listActions } from '../actions/list-actions.ts';
import type { ClientRecorder } from '../clients/client-recorder.ts';
import type { Stretch } from '../clients/experience.ts';
import { experienceOf } from '../clients/experience-of.ts';
import type { AppliedAct } from '../cluster/cluster-history.ts';
import type { ClusterRecorder } from '../cluster/cluster-recorder.ts';
import { hasQuorum, lacksWriter } from '../cluster/cluster-state.ts';
import { explainOutages, findLockWaits, withBlockedEnd } from '../cluster/outages.ts';
import { isRepairing, listStarts } from '../cluster/progress.ts';
import { phasesOfBatch } from '../cluster/repairs.ts';
import type { LagRecorder } from '../machines/lag-recorder.ts';
import type { MachineRecorder } from '../machines/machine-recorder.ts';
import { describeAction } from './action-line.ts';
import { foldAuroraEntries, listAuroraEntries } from './aurora-entries.ts';
import { labelCauses } from './causes.ts';
import { describeCaveat } from './caveats.ts';
import { withSpans } from './entry-span.ts';
import { consequenceOf, type EntryWords, type Facts, isBefore, NEVER } from './facts.ts';
import { withLoss } from './losses.ts';
import { describeReadCaveat } from './read-stops.ts';
import { summarize } from './summary.ts';
import { nameAction } from './titles.ts';

export interface Recorders {
  readonly clients: ClientRecorder;
  readonly cluster: ClusterRecorder;
  readonly machines: MachineRecorder;
  readonly lags: LagRecorder;
}

type PastAct = AppliedAct & { readonly act: Act };

const LEFT_OUT_LINES = {
  chosen: 'Left out',
  opposite: 'Also left out: it has nothing to undo',
  inapplicable: 'Left out: it no longer applies',
} as const;

const keyOf = ({ number }: RunAction): string => `action-${number}`;

/** The entry of an action that is left out, or that the account has not reached. */
function absentEntry(action: RunAction, { history, playedTo }: Facts): EntryWords {
  const { interventions, status } = action;
  const at = interventions[0]?.at ?? NEVER;
  const acts = interventions.map(({ act }) => act);
  const targets = new Set(acts.flatMap((act) => ('target' in act && act.target) || []));
  const isAhead = status === 'applied' && !(playedTo && isBefore(at, playedTo));
  const schedule = isAhead ? `Scheduled for ${formatSpan(at.timeUs)}` : '';
  return {
    ...nameAction(acts, [...targets], history.stateBefore(at).writer, isAhead, action.word),
    key: keyOf(action),
    action,
    at,
    ...consequenceOf(status === 'applied' ? schedule : LEFT_OUT_LINES[status]),
    tone: 'normal',
    isAhead,
  };
}

/** `past` holds the action's acts so far, and `to` is the position of the next action. */
function actionEntry(
  action: RunAction,
  past: readonly PastAct[],
  to: Position,
  facts: Facts,
): EntryWords {
  const [first, last] = [past[0], past.at(-1)];
  if (!first || !last) return absentEntry(action, facts);
  const { history } = facts;
  const { act, at, index: actIndex, machine } = last;
  const before = history.stateBefore(first.at);
  const after = isRequest(act) ? history.stateBefore(at) : history.stateAfter(at);
  const machines = [...new Set(past.map((each) => each.machine))];
  const promoted = findCondition(before, 'recovering')?.instance;
  const shownAt = first.at.timeUs === at.timeUs ? at : first.at;
  const acts = past.map((each) => each.act);
  const writer = promoted === machine ? machine : before.writer;
  const done = after && {
    acts: past,
    act,
    actIndex,
    machine,
    from: first.at,
    at,
    to,
    before,
    after,
  };
  return {
    ...nameAction(acts, machines, writer, false, action.word),
    ...(done
      ? withLoss(describeAction(done, facts), first.at, isRequest(act) ? first.at : after.at, facts)
      : { ...consequenceOf('about to take effect'), tone: 'normal' }),
    ...(act.op === 'sql' && { answer: history.sqlResults.get(actIndex) ?? null }),
    key: keyOf(action),
    action,
    starts: listStarts(past, history),
    at: history.stateAfter(shownAt)?.at ?? shownAt,
    isAhead: false,
  };
}

/** Inserts Aurora's entries by their time. The actions keep their order. */
function merge(actions: readonly EntryWords[], own: readonly EntryWords[]): readonly EntryWords[] {
  return [...actions, ...own].sort(
    (a, b) =>
      a.at.timeUs - b.at.timeUs || (a.action && b.action ? 0 : comparePositions(a.at, b.at)),
  );
}

function qualifyWrites(facts: Facts): readonly Stretch[] {
  const outagesByStart = new Map(facts.outages.map((each) => [each.fromUs, each]));
  return facts.writes.map((each) => {
    const outage = each.kind === 'stopped' && outagesByStart.get(each.fromUs);
    if (!outage) return each;
    const { parts, phases } = outage;
    const [cause, caveat] = [labelCauses(parts), describeCaveat(parts, facts)];
    return {
      ...each,
      ...(cause && { cause }),
      ...(caveat && { caveat }),
      ...(phases && { phases }),
    };
  });
}

const qualifyReads = (facts: Facts): readonly Stretch[] =>
  facts.reads.map((each) => {
    const caveat = each.kind === 'stopped' && describeReadCaveat(each, facts);
    return caveat ? { ...each, caveat } : each;
  });

export function tellRun(
  run: Run,
  recorders: Recorders,
  until: Position,
  playedTo?: Position,
): Account {
  const history = recorders.cluster.upTo(until);
  const applied = new Map<Intervention | undefined, AppliedAct>(
    history.acts.map((each) => [run.interventions[each.index], each]),
  );
  const actions = listActions(run);
  const pasts = actions.map(({ interventions }) =>
    interventions.flatMap((each) => {
      const past = applied.get(each);
      return past ? { ...past, act: each.act } : [];
    }),
  );
  const starts = pasts.flatMap(([first]) => first?.at ?? []);
  // The chosen action still starts a stretch, so that a comparison counts only the writes after it.
  const chosen = actions.find(({ status }) => status === 'chosen')?.interventions[0]?.at;
  const experience = experienceOf(
    recorders.clients,
    starts.concat(chosen ?? []).map(({ timeUs }) => timeUs),
    until,
  );
  const { commits } = recorders.clients.log.series;
  const machines = recorders.machines.upTo(until);
  const replicas = recorders.lags.upTo(machines, until);
  const facts: Facts = {
    ...experience,
    history,
    playedTo,
    machines,
    replicas,
    untilUs: until.timeUs,
    outages: explainOutages(experience.writes, history, commits),
    lockWaits: findLockWaits(history, until.timeUs),
    readStops: experience.reads.filter(({ kind }) => kind === 'stopped'),
    config: run.scenario.config,
    commitsAt: (at) => recorders.clients.commitCheck.resultAt(at),
  };
  let reached = 0;
  const entries = actions.map((action, k) => {
    const past = pasts[k] ?? [];
    if (past.length > 0) reached++;
    return actionEntry(action, past, starts[reached] ?? NEVER, facts);
  });
  const since = entries.find(({ isAhead, at }) => !isAhead && !isBefore(until, at))?.at;
  const done = entries.filter((_, k) => pasts[k]?.length);
  const hasGrowAct = run.interventions.some(({ act }) => act.op === 'grow');
  const end = history.stateBefore(NEVER);
  const listed = since ? foldAuroraEntries(merge(entries, listAuroraEntries(facts))) : entries;
  return {
    ...experience,
    machines,
    replicas,
    writes: qualifyWrites(facts).map((each) => withBlockedEnd(each, history, commits, until)),
    reads: qualifyReads(facts),
    states: history.states,
    failovers: history.failovers,
    repairPhases: history.repairs.flatMap((batch) =>
      phasesOfBatch(batch, until.timeUs, history.states),
    ),
    isHealing:
      (lacksWriter(end) && hasQuorum(end)) ||
      isRepairing(history) ||
      entries.some((entry) => entry.starts?.some(({ endUs }) => endUs === null)),
    untilUs: until.timeUs,
    entries: withSpans(listed, facts),
    summary: since ? summarize(since, done, facts, hasGrowAct) : null,
  };
}
