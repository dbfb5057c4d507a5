import { useId } from 'react';
import {
  describePriceSource,
  PRICE_NAMES,
  type PriceName,
  PUBLISHED_PRICES,
  pricesWithOverrides,
} from '../../../../scenario/cost/prices.ts';
import { useApp, usePage } from '../../hooks/page.ts';
import { useTyping } from '../../hooks/use-typing.ts';
import { Button } from '../../kit/button.tsx';
import { readNumber } from '../../scenario-settings/switches.ts';
import styles from './bill.module.css';

/** Every price with its source, to be changed; what was typed stays with this browser. */
export function PriceFields() {
  const { store } = usePage();
  const typed = useApp((state) => state.settings.prices);
  const hasOverrides = Object.keys(typed).length > 0;
  return (
    <details>
      <summary>Prices: {describePriceSource(typed)}</summary>
      <div className={styles['prices']}>
        {PRICE_NAMES.map((name) => (
          <PriceField key={name} name={name} />
        ))}
        {hasOverrides ? (
          <Button onClick={() => store.getState().updateSettings({ prices: {} })}>
            Reset to published prices
          </Button>
        ) : null}
      </div>
    </details>
  );
}

function PriceField({ name }: { readonly name: PriceName }) {
  const { store } = usePage();
  const id = useId();
  const typed = useApp((state) => state.settings.prices);
  const { title, unit, value, page, ...range } = PUBLISHED_PRICES[name];
  const read = (text: string) => readNumber({ ...range, unit: '' }, text);
  const typing = useTyping(String(pricesWithOverrides(typed)[name]), (text) => {
    const parsed = read(text);
    if ('problem' in parsed) return;
    const { [name]: _, ...others } = typed;
    const prices = parsed.value === value ? others : { ...others, [name]: parsed.value };
    store.getState().updateSettings({ prices });
  });
  const shown = read(typing.value);
  const problem = 'problem' in shown ? shown.problem : null;
  return (
    <div>
      <label htmlFor={id}>{title}</label>
      <input
        id={id}
        inputMode="decimal"
        autoComplete="off"
        {...typing}
        aria-invalid={problem !== null}
        aria-describedby={`${id}-source`}
      />
      <span>{unit}</span>
      <small id={`${id}-source`}>
        {problem ? <strong>{problem} </strong> : null}
        {typed[name] === undefined ? null : `The published value is ${value}. `}
        <a href={page.url}>{page.title}</a>
      </small>
    </div>
  );
}
