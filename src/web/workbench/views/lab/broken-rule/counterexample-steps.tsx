import type {
  Counterexample,
  CounterexampleStep,
} from '../../../../../analysis/experiments/broken-rule/counterexample.ts';
import { formatClockTime } from '../../../../../sim/aurora/narration/clock-text.ts';
import styles from './counterexample-steps.module.css';
import { useBrokenRuleExperiment } from './use-broken-rule-experiment.ts';

export const RUN_VARIANT_LABELS: Readonly<Record<CounterexampleStep['side'], string>> = {
  broken: 'Rule broken',
  whole: 'Rule in place',
  both: 'Both',
};

/** Lists the counterexample's steps. Clicking a step opens the run at that position. */
export function CounterexampleSteps({
  counterexample,
}: {
  readonly counterexample: Counterexample;
}) {
  const { open } = useBrokenRuleExperiment();
  return (
    <ol className={styles['lines']} aria-label="What happens">
      {counterexample.lines.map((line, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a counterexample's steps are never reordered.
        <li key={i} data-side={line.side}>
          <button
            type="button"
            onClick={() => open(line.side === 'whole' ? 'whole' : 'broken', line)}
          >
            <time>{formatClockTime(line.at.timeUs)}</time>
            {line.side === 'both' ? null : <b>{RUN_VARIANT_LABELS[line.side]}: </b>}
            {line.says}
          </button>
        </li>
      ))}
    </ol>
  );
}
