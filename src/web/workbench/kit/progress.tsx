import type { ExperimentState } from '../../../analysis/experiments/experiment-runner.ts';
import { formatCount, formatNumber } from '../../../text/format.ts';

interface ExperimentProgressProps {
  /** What is counted: "run". */
  readonly unit: string;
  /** What is done to them. */
  readonly verb?: string;
  readonly state: Pick<
    ExperimentState<unknown, unknown>,
    'completedCount' | 'totalCount' | 'remainingMs'
  >;
}

/** How far a study is, and how long it will take. */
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
