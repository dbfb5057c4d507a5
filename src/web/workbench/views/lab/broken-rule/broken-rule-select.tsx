import { MUTATIONS_BY_IMPACT } from '../../../../../analysis/lab/broken-rule/impact.ts';
import { SettingRow } from '../../frame/panel.tsx';
import { useBrokenRuleExperiment } from './use-broken-rule-experiment.ts';

/**
 * Lists the rules that can be broken, grouped by impact. Selecting a rule starts the search for it.
 */
export function BrokenRuleSelect() {
  const { rule, start } = useBrokenRuleExperiment();
  const choose = (id: string): void => {
    const selected = MUTATIONS_BY_IMPACT.flatMap(({ rules }) => rules).find(
      (each) => each.id === id,
    );
    if (selected) start(selected);
  };
  return (
    <SettingRow name="Rule">
      <select value={rule.id} onChange={({ target }) => choose(target.value)}>
        {MUTATIONS_BY_IMPACT.map(({ title, rules }) => (
          <optgroup key={title} label={title}>
            {rules.map(({ id, title: name }) => (
              <option key={id} value={id}>
                {name}
              </option>
            ))}
          </optgroup>
        ))}
      </select>
    </SettingRow>
  );
}
