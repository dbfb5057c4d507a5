/**
 * Adapts an incident to the runner of the questions. The player holds the current attempt's run, and
 * the slider steps hold the fixes that have been tried, so links and history need nothing new.
 *
 * `attempts.ts` derives the other attempts from those two. Each attempt has a `Recording`, from which
 * its strip (`picture.ts`) and its outcome are computed.
 */
import type { OperationsRecord } from '../../../analysis/incidents/record.ts';
import type { MeasureText } from '../../../graphics/scene/drawing/display-list.ts';
import type { Run } from '../../../scenario/run.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { CLUSTER_ENDPOINT } from '../../../sim/aurora/volume/topology.ts';
import { APPLICATION_ID } from '../../../sim/database/statements/connections.ts';
import { type Micros, START_POSITION, seconds } from '../../../sim/engine/time.ts';
import { findInstanceView, isNodeReachable } from '../../../status/components/nodes.ts';
import { formatCount, plural } from '../../../text/format.ts';
import type { Fix, Outcome } from '../../incidents/incident.ts';
import type {
  PauseCondition,
  Question,
  QuestionCaption,
  QuestionMoment,
  QuestionOpening,
  QuestionRenderer,
} from '../../kit/question.ts';
import {
  type AttemptStack,
  Attempts,
  type AttemptsMoment,
  isResolvedByUser,
  type Replay,
} from './attempts.ts';
import { findMilestones } from './milestones.ts';
import { createIncidentRenderer } from './picture.ts';

/** The real time for which a whole run plays, in seconds. */
const PLAYBACK_SECONDS = 4;
/** The real time for which the first attempt shows the setting before the fault, in seconds. */
const SETTING_SECONDS = 2;

const playbackRate = (endUs: Micros): Micros => Math.round(endUs / PLAYBACK_SECONDS);

/** Plays to the end of a run. The time before `slowUntilUs` plays slowly enough to read the setting. */
export function playToEnd(endUs: Micros, slowUntilUs = 0): PauseCondition {
  const rateUs = playbackRate(endUs);
  return {
    matches: ({ timeUs }) => timeUs >= slowUntilUs,
    timeoutUs: endUs,
    rateUs: slowUntilUs > 0 ? Math.min(rateUs, Math.ceil(slowUntilUs / SETTING_SECONDS)) : rateUs,
    endUs,
    next: { matches: ({ timeUs }) => timeUs >= endUs, timeoutUs: endUs, rateUs },
  };
}

/** True if a request that ended within the second before `nowUs` failed or read a stale row. */
const hasRecentFailure = (record: OperationsRecord | null, nowUs: Micros): boolean =>
  (record?.requests ?? []).some(
    ({ endUs, outcome }) =>
      outcome !== 'succeeded' && endUs !== null && endUs <= nowUs && endUs > nowUs - seconds(1),
  );

/** The record has no storage state, so an outcome cannot name this cause. */
const describeLostQuorum = ({ groups }: ClusterView): string | null =>
  groups.every(({ writesOk }) => writesOk)
    ? null
    : 'Storage has lost its write quorum, so nothing can commit.';

/** Counts the connections that have had no error so far, although their instance cannot serve them. */
function countUnaware({ view, inspect }: QuestionMoment): number {
  const blocked = inspect(({ network }) => network.blocked);
  const unaware = view.application?.connections.filter(({ state, endpoint, instance: id }) => {
    const instance = findInstanceView(view, id);
    const canServe =
      instance &&
      isNodeReachable(instance) &&
      (endpoint !== CLUSTER_ENDPOINT || instance.role === 'writer') &&
      !blocked.some(({ from, to }) => from === id && to === APPLICATION_ID);
    return state === 'healthy' && !canServe;
  });
  return unaware?.length ?? 0;
}

/** Summarizes the state of the application's connections, or returns '' if there is no application. */
function describeConnections(moment: QuestionMoment, record: OperationsRecord | null): string {
  const { application, timeUs } = moment.view;
  const states = application?.connections.map(({ state }) => state) ?? [];
  const count = (state: string): number => states.filter((each) => each === state).length;
  const share = (n: number): string => `${n} of ${formatCount(states.length, 'connection')}`;
  const [failing, hanging, healthy] = [count('failing'), count('hanging'), count('healthy')];
  if (failing > 0) return `${share(failing)} ${plural(failing, 'returns', 'return')} errors.`;
  if (hanging > 0) return `${share(hanging)} ${plural(hanging, 'hangs', 'hang')}.`;
  const unaware = countUnaware(moment);
  if (unaware > 0)
    return unaware === states.length
      ? 'The connection pool has not noticed yet.'
      : `${share(unaware)} ${plural(unaware, 'has', 'have')} not noticed yet.`;
  if (healthy > 0 && healthy === states.length && hasRecentFailure(record, timeUs))
    return 'The connections are healthy, yet requests fail.';
  return application ? `${share(healthy)} ${plural(healthy, 'is', 'are')} healthy.` : '';
}

function explainOutcome(attempts: AttemptStack, { isResolved, detail }: Outcome): string {
  const { fix } = attempts.current;
  if (!fix) return detail;
  if (isResolved && isResolvedByUser(attempts))
    return 'After your own changes, the incident also ends without this fix.';
  // An explanation describes the scripted failure, which the user's own faults may have changed.
  const isExplained = attempts.added.length === 0 && fix.resolves === isResolved;
  return isExplained ? fix.explanation : detail;
}

export class IncidentQuestion implements Question {
  readonly title: string;
  readonly replay: Replay;
  readonly #attempts: Attempts;

  constructor(title: string, replay: Replay) {
    this.title = title;
    this.replay = replay;
    this.#attempts = new Attempts(replay);
  }

  /** Opens the run without a fix. A given run is its own opening, so that undo cannot remove a fault. */
  opening(run: Run = this.replay.run): QuestionOpening {
    const { lengthUs } = run.scenario;
    const faultUs = findMilestones(run, null)[0]?.atUs ?? 0;
    const until = playToEnd(lengthUs, faultUs);
    return { run, at: START_POSITION, rateUs: playbackRate(lengthUs), until };
  }

  /** True if `run` is an attempt at this incident, as opposed to a run that was opened elsewhere. */
  owns({ scenario }: Run): boolean {
    return scenario.id === this.replay.run.scenario.id;
  }

  attempts(moment: AttemptsMoment): AttemptStack {
    return this.#attempts.at(moment);
  }

  /** Returns the opening that replays the failure with `fix`, below the earlier attempts. */
  openingWith(fix: Fix, moment: QuestionMoment): QuestionOpening {
    const { all, current, added } = this.attempts(moment);
    const { fixes } = this.replay;
    const tried = [...all.flatMap((each) => (each.fix && each.fix !== fix ? each.fix : [])), fix];
    const run = this.#attempts.runWith(fix, moment.run, added);
    const { lengthUs } = current.recording.run.scenario;
    return {
      // A new scenario object gives the attempt its own entry in the browser's history.
      run: { ...run, scenario: { ...run.scenario } },
      at: START_POSITION,
      rateUs: playbackRate(lengthUs),
      until: playToEnd(lengthUs),
      sliderSteps: tried.map((each) => fixes.indexOf(each)),
    };
  }

  caption(moment: QuestionMoment): QuestionCaption {
    const { view } = moment;
    const attempts = this.attempts(moment);
    const { fix, recording } = attempts.current;
    const lostQuorum = describeLostQuorum(view);
    const { run, outcome } = recording;
    if (outcome && view.timeUs >= run.scenario.lengthUs) {
      return {
        id: outcome.isResolved ? 'incident.resolved' : 'incident.unresolved',
        headline: outcome.headline,
        detail: lostQuorum ?? explainOutcome(attempts, outcome),
        claim: {},
        isAnswered: true,
      };
    }
    const milestone = findMilestones(run, recording.record()).findLast(
      ({ atUs }) => atUs <= view.timeUs,
    );
    if (milestone) {
      const detail = lostQuorum ?? describeConnections(moment, recording.record());
      return { id: 'incident.milestone', headline: milestone.headline, detail, claim: {} };
    }
    return fix
      ? { id: 'incident.fix', headline: fix.label, detail: 'Same failure, same seed.', claim: {} }
      : { id: 'incident.setting', headline: this.title, detail: this.replay.setting, claim: {} };
  }

  createRenderer(measure: MeasureText): QuestionRenderer {
    return createIncidentRenderer(measure, this.replay.plot, (moment) => this.attempts(moment).all);
  }
}
