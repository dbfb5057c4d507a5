import {
  formatExperimentQuery,
  parseExperimentQuery,
} from '../../../../analysis/lab/experiment-query.ts';
import { useAppState, usePage } from '../../../kit/hooks/page.ts';

/** Returns an experiment's settings as a link has them. They are empty while another is selected. */
export function useExperimentSettings(experiment: string) {
  const { store } = usePage();
  const query = parseExperimentQuery(useAppState((state) => state.labQuery));
  const settings = query.experiment === experiment ? query.settings : new Map<string, string>();
  return {
    settings,
    /** Merges changes into the settings. A null value resets that setting to its default. */
    update(changes: Readonly<Record<string, string | null>>): void {
      const next = new Map(settings);
      for (const [name, value] of Object.entries(changes))
        if (value === null) next.delete(name);
        else next.set(name, value);
      store.getState().setLabQuery(formatExperimentQuery({ experiment, settings: next }));
    },
  };
}
