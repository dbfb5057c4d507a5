import {
  formatExperimentQuery,
  parseExperimentQuery,
} from '../../../../analysis/lab/experiment-query.ts';
import { useAppState, usePage } from '../../../kit/hooks/page.ts';

/** An experiment's settings in the string form used in links, and a function to change them. */
interface ExperimentSettingsState {
  readonly settings: ReadonlyMap<string, string>;
  /** Merges changes into the settings. A null value resets that setting to its default. */
  update(changes: Readonly<Record<string, string | null>>): void;
}

/**
 * Returns the settings of the given experiment. They are empty while a different experiment is
 * selected.
 */
export function useExperimentSettings(experiment: string): ExperimentSettingsState {
  const { store } = usePage();
  const query = parseExperimentQuery(useAppState((state) => state.labQuery));
  const settings = query.experiment === experiment ? query.settings : new Map<string, string>();
  return {
    settings,
    update: (changes) => {
      const next = new Map(settings);
      for (const [name, value] of Object.entries(changes))
        if (value === null) next.delete(name);
        else next.set(name, value);
      store.getState().setLabQuery(formatExperimentQuery({ experiment, settings: next }));
    },
  };
}
