import {
  appliedActions,
  withoutBookkeeping,
} from '../../../../../analysis/account/actions/list-actions.ts';
import { describeActWithTime } from '../../../../../scenario/acts/acts.ts';
import { formatClockTime } from '../../../../../sim/aurora/narration/clock-text.ts';
import { formatCount, formatNumber } from '../../../../../text/format.ts';
import { usePage } from '../../../../kit/hooks/page.ts';
import { ExperimentProgress } from '../../../../kit/progress.tsx';
import { PanelNote } from '../../frame/panel.tsx';
import { StalledRunLink } from '../../frame/stalled-run-link.tsx';
import { useSeedRuns } from './use-seed-runs.ts';

/**
 * Shows the progress or summary of the runs with other seeds. Renders nothing until they have been
 * started.
 */
export function SeedRunsStatus() {
  const { state } = useSeedRuns();
  const { isRunning, result, error } = state;
  if (error !== null)
    return (
      <PanelNote>
        {error} <StalledRunLink stall={state.stall} />
      </PanelNote>
    );
  if (!isRunning && !result) return null;
  return (
    <section aria-label="Other seeds">
      <PanelNote>
        {isRunning ? <ExperimentProgress unit="seed" state={state} /> : <SeedRunsSummary />}
      </PanelNote>
    </section>
  );
}

/** Describes which seeds and time range were run, and any caveats about the results. */
function SeedRunsSummary() {
  const { player } = usePage();
  const { setup, result, completedCount } = useSeedRuns().state;
  if (!setup || !result) return null;
  const { run, slices } = setup;
  const { waiting, refused, broken } = result;
  const actions = appliedActions(run, slices.toUs);
  const rejectedActs = withoutBookkeeping(run.interventions).filter(
    ({ at }) => at.timeUs <= slices.toUs && refused.has(at.timeUs),
  );
  return (
    <>
      {`Seeds 1 to ${formatNumber(completedCount)} of this scenario`}
      {actions.length > 0 ? ` with its ${formatCount(actions.length, 'action')}` : ''}
      {`, ${formatClockTime(slices.fromUs)} to ${formatClockTime(slices.toUs)}. The band spans p5 to p95, and its line is the median. `}
      {rejectedActs.map(({ act, at }, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a run's interventions are never reordered.
        <span key={i}>
          {`In ${formatCount(refused.get(at.timeUs) ?? 0, 'seed')}, “${describeActWithTime(act, at.timeUs, player.writerAt(at))}” had no effect. `}
        </span>
      ))}
      {waiting > 0
        ? `The results exclude ${formatCount(waiting, 'commit')} still waiting at the end. `
        : ''}
      {broken > 0
        ? `${formatCount(broken, 'seed')} ended early because of a bug in the simulator.`
        : ''}
    </>
  );
}
