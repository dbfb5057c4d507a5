import { deepEqual } from '../../../base/json-values.ts';
import { createMemo } from '../../../base/memoize.ts';
import type { Run } from '../../../scenario/run.ts';
import type { Intervention } from '../../../sim/aurora/intervention.ts';
import type { Fix, Incident } from '../../incidents/incident.ts';
import { withInterventions } from '../../incidents/incident-run.ts';
import type { QuestionMoment } from '../../kit/question.ts';
import { extendedEndUs, triedFixes, userInterventions } from './attempt-runs.ts';
import { Recording } from './recording.ts';

/** An incident, or a failover drill, which has no fixes to choose from. */
export interface Replay extends Omit<Incident, 'fixes'> {
  readonly fixes: readonly Fix[];
}

export interface Attempt {
  readonly fix: Fix | null;
  readonly recording: Recording;
  /** True once the attempt has been played to its end, so that its outcome may be shown. */
  isPlayed: boolean;
}

/** The attempts at an incident, oldest first. The last one is the run that the player has open. */
export interface AttemptStack {
  readonly all: readonly Attempt[];
  readonly current: Attempt;
  /** The faults and commands that the user added to the incident. */
  readonly added: readonly Intervention[];
}

/** True if the user's own acts end the incident even without a fix, so that the run proves no fix. */
export const isResolvedByUser = ({ all: [unfixed], added }: AttemptStack): boolean =>
  added.length > 0 && unfixed?.recording.outcome?.isResolved === true;

export interface AttemptsMoment extends Pick<QuestionMoment, 'run' | 'sliderSteps'> {
  readonly view: Pick<QuestionMoment['view'], 'timeUs'>;
}

/** Derives the stack of attempts from the player's run, and keeps the recordings that still apply. */
export class Attempts {
  readonly #replay: Replay;
  readonly #memo = createMemo<AttemptStack>();

  constructor(replay: Replay) {
    this.#replay = replay;
  }

  at({ run, sliderSteps, view }: AttemptsMoment): AttemptStack {
    const stack = this.#memo([run, sliderSteps], (last) => this.#build(run, sliderSteps, last));
    stack.current.isPlayed ||= view.timeUs >= stack.current.recording.run.scenario.lengthUs;
    return stack;
  }

  /** Returns the run in which `fix` meets the same seed and the same added faults as `like`. */
  runWith(fix: Fix | null, like: Run, added: readonly Intervention[]): Run {
    const run = { ...this.#replay.run, seed: like.seed };
    return withInterventions(fix?.apply(run) ?? run, added);
  }

  #build(run: Run, steps: readonly number[], previous?: AttemptStack): AttemptStack {
    const fixes = [null, ...triedFixes(this.#replay.fixes, steps)];
    const fix = fixes.at(-1) ?? null;
    const added = userInterventions(run, this.runWith(fix, run, []));
    const lengthUs = extendedEndUs(run, added);
    const record = (each: Run): Recording => {
      const extended = { ...each, scenario: { ...each.scenario, lengthUs } };
      const known = previous?.all.find((old) => deepEqual(old.recording.run, extended));
      return known?.recording ?? new Recording(extended, this.#replay.assess);
    };
    const earlier = fixes.slice(0, -1).map((each) => ({
      fix: each,
      recording: record(this.runWith(each, run, added)),
      isPlayed: true,
    }));
    const current = { fix, recording: record(run), isPlayed: false };
    return { all: [...earlier, current], current, added };
  }
}
