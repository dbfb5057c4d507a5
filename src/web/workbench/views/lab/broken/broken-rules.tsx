import { MUTATIONS_BY_IMPACT } from '../../../../../analysis/experiments/broken/harm.ts';
import { Setting } from '../../frame/panel.tsx';
import { useBroken } from './use-broken.ts';

/** Every rule that can be broken, by the harm that it does; choosing one breaks it. */
export function BreakableRules() {
  const { rule, begin } = useBroken();
  const choose = (id: string): void => {
    const selected = MUTATIONS_BY_IMPACT.flatMap(({ rules }) => rules).find(
      (each) => each.id === id,
    );
    if (selected) begin(selected);
  };
  return (
    <Setting name="Rule">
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
    </Setting>
  );
}
