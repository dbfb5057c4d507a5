import type { ExperimentState } from '../../analysis/lab/experiment-runner.ts';
import { formatCount, formatNumber } from '../../text/format.ts';

interface ExperimentProgressProps {
  /** The singular name of the items being counted, such as "run". */
  readonly unit: string;
  /** The verb in the accessible label, such as "Rendering". */
  readonly verb?: string;
  readonly state: Pick<
    ExperimentState<unknown, unknown>,
    'completedCount' | 'totalCount' | 'remainingMs'
  >;
}

/** Shows a progress bar with the number of items completed and the estimated time remaining. */
export function ExperimentProgress({ unit, verb = 'Running', state }: ExperimentProgressProps) {
  const { completedCount, totalCount, remainingMs } = state;
  const total = formatCount(totalCount, unit);
  return (
    <>
      <progress aria-label={`${verb} ${total}`} value={completedCount} max={totalCount} />
      <span>
        {formatNumber(completedCount)} of {total}
        {remainingMs === null ? '' : `, ${formatTimeRemaining(remainingMs)}`}
      </span>
    </>
  );
}

const formatTimeRemaining = (ms: number): string => {
  const seconds = Math.ceil(ms / 1_000);
  return seconds < 90 ? `about ${seconds} s left` : `about ${Math.ceil(seconds / 60)} min left`;
};
