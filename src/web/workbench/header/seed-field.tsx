import { type FormEvent, useRef } from 'react';
import { openWhenPrepared } from '../../../app/run/large-run.ts';
import { formatNumber } from '../../../text/format.ts';
import { usePage, useRunSummary } from '../../kit/hooks/page.ts';
import styles from './scenarios.module.css';

const MAX_SEED = 4_294_967_295;

/** Edits the run's random seed. Changing the seed restarts the run. */
export function SeedField() {
  const { player, store } = usePage().app;
  const seed = useRunSummary((summary) => summary.seed);
  const field = useRef<HTMLInputElement>(null);
  const apply = (event?: FormEvent): void => {
    event?.preventDefault();
    const text = field.current?.value.trim() ?? '';
    const next = Number(text);
    if (text === '' || !Number.isInteger(next) || next < 0 || next > MAX_SEED) {
      const problem = `The seed must be a whole number from 0 to ${formatNumber(MAX_SEED)}.`;
      store.getState().toast(problem, { tone: 'problem' });
      if (field.current) field.current.value = String(seed);
    } else if (next !== seed) {
      const { scenario, interventions } = player.run();
      const run = { scenario, seed: next, interventions };
      void openWhenPrepared(run, () => player.keepPlayingAcross(() => player.open(run)));
    }
  };
  return (
    <form onSubmit={apply}>
      <label className={styles['seed']}>
        Seed
        <input
          ref={field}
          key={seed}
          inputMode="numeric"
          autoComplete="off"
          defaultValue={seed}
          onBlur={() => apply()}
        />
      </label>
    </form>
  );
}
