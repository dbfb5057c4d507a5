import type { CounterexampleStep } from '../../../../../analysis/lab/broken-rule/counterexample.ts';
import { formatClockTime } from '../../../../../text/time.ts';
import { DataTable } from '../../frame/data-table.tsx';
import styles from './counterexample-steps.module.css';
import type { BrokenRuleState } from './use-broken-rule-experiment.ts';

const RUN_VARIANT_LABELS: Readonly<Record<CounterexampleStep['side'], string>> = {
  broken: 'Rule broken',
  whole: 'Rule in place',
  both: 'Both',
};

/** Lists the counterexample's steps. Clicking a step opens the run at that position. */
export function CounterexampleSteps({ counterexample, open }: BrokenRuleState) {
  return (
    <ol className={styles['lines']} aria-label="What happens">
      {counterexample?.lines.map((line, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a counterexample's steps are never reordered.
        <li key={i} data-side={line.side}>
          <button
            type="button"
            onClick={() => open(line.side === 'whole' ? 'whole' : 'broken', line.at)}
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

export const CounterexampleTable = ({ rule, counterexample }: BrokenRuleState) =>
  counterexample && (
    <DataTable
      caption={`“${rule.title}”: the same actions with the rule broken and in place (simulated).`}
      headers={['Step', 'Time', 'Run', 'What happens']}
      rows={counterexample.lines.map(({ at, side, says }, i) => [
        i + 1,
        formatClockTime(at.timeUs),
        RUN_VARIANT_LABELS[side],
        says,
      ])}
    />
  );
