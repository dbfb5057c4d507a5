import {
  formatExperimentQuery,
  parseExperimentQuery,
} from '../../../../analysis/experiments/experiment-query.ts';
import { useAppState, usePage } from '../../hooks/page.ts';

/** What a question is asked with, as it stands in links, and how to change it. */
interface ExperimentSettingsState {
  readonly settings: ReadonlyMap<string, string>;
  /** Null takes a setting away: then it is as usual. */
  update(changes: Readonly<Record<string, string | null>>): void;
}

/** The settings of a question; none while another is asked. */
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
