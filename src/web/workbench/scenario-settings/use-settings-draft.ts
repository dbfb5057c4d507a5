import { useEffect, useState } from 'react';
import { deepEqual } from '../../../base/json-values.ts';
import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';
import { usePage } from '../../kit/hooks/page.ts';
import type { SettingsDraft } from './fields.tsx';

export const unchangedDraft = (config: ClusterConfig): SettingsDraft => ({
  config,
  problems: new Map(),
});

/** The changes to the run's settings, which outlive the dialog until they are applied or discarded. */
export function useSettingsDraft() {
  const { kept, player } = usePage();
  const [over] = useState(player.run().scenario.config);
  const [restored] = useState((): SettingsDraft | null => {
    const stored = kept.read('settings');
    if (!stored || !deepEqual(stored.over, over)) return null;
    return { config: stored.config, problems: new Map(stored.problems) };
  });
  const [initial] = useState(restored ?? unchangedDraft(over));
  const [draft, setDraft] = useState(initial);
  const isChanged = draft.problems.size > 0 || !deepEqual(draft.config, over);
  useEffect(() => {
    // Merely opening the dialog must not drop the changes to another run's settings.
    if (draft === initial) return;
    const value = { over, config: draft.config, problems: [...draft.problems] };
    const label = 'your changes to the scenario settings';
    kept.put('settings', () => (isChanged ? { value, label } : null));
  }, [kept, over, initial, draft, isChanged]);
  return {
    draft,
    setDraft,
    isRestored: restored !== null && isChanged,
    discard: () => setDraft(unchangedDraft(over)),
    forget: () => kept.put('settings', () => null),
  };
}
