import {
  formatExperimentQuery,
  parseExperimentQuery,
} from '../../../../analysis/experiments/asked.ts';
import { useApp, usePage } from '../../hooks/page.ts';

/** What a question is asked with, as it stands in links, and how to change it. */
interface UsedSettings {
  readonly settings: ReadonlyMap<string, string>;
  /** Null takes a setting away: then it is as usual. */
  change(changes: Readonly<Record<string, string | null>>): void;
}

/** The settings of a question; none while another is asked. */
export function useExperimentSettings(experiment: string): UsedSettings {
  const { store } = usePage();
  const query = parseExperimentQuery(useApp((state) => state.labQuery));
  const settings = query.experiment === experiment ? query.settings : new Map<string, string>();
  return {
    settings,
    change: (changes) => {
      const next = new Map(settings);
      for (const [name, value] of Object.entries(changes))
        if (value === null) next.delete(name);
        else next.set(name, value);
      store.getState().setLabQuery(formatExperimentQuery({ experiment, settings: next }));
    },
  };
}
