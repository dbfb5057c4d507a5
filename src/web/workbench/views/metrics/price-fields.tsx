import { useId } from 'react';
import type { BilledInstances } from '../../../../scenario/cost/instance-classes.ts';
import {
  describePriceSource,
  PRICE_NAMES,
  type PriceName,
  PUBLISHED_PRICES,
  pricesWithOverrides,
} from '../../../../scenario/cost/prices.ts';
import { Button } from '../../../kit/button.tsx';
import { useAppState, usePage } from '../../../kit/hooks/page.ts';
import { useDraftInput } from '../../hooks/use-draft-input.ts';
import { parseNumberSetting } from '../../scenario-settings/setting-definitions.ts';
import styles from './bill.module.css';

export function PriceFields({ instances }: { readonly instances: BilledInstances }) {
  const { store } = usePage();
  const overrides = useAppState((state) => state.settings.prices);
  const hasOverrides = Object.keys(overrides).length > 0;
  return (
    <details>
      <summary>Prices: {describePriceSource(overrides)}</summary>
      <div className={styles['prices']}>
        {PRICE_NAMES.map((name) => (
          <PriceField key={name} name={name} instances={instances} />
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

function instanceTitle({ classes }: BilledInstances): string {
  const [name, ...others] = new Set(classes);
  return `Instance, ${others.length > 0 ? 'mean of all classes' : name}`;
}

function PriceField({ name, instances }: { name: PriceName; instances: BilledInstances }) {
  const { store } = usePage();
  const id = useId();
  const overrides = useAppState((state) => state.settings.prices);
  const { title, unit, page, ...range } = PUBLISHED_PRICES[name];
  const value = pricesWithOverrides({}, instances.publishedPrice)[name];
  const parse = (text: string) => parseNumberSetting({ ...range, unit: '' }, text);
  const price = pricesWithOverrides(overrides, instances.publishedPrice)[name];
  const inputProps = useDraftInput(String(price), (text) => {
    const parsed = parse(text);
    if ('problem' in parsed) return;
    const { [name]: _, ...others } = overrides;
    const prices = parsed.value === value ? others : { ...others, [name]: parsed.value };
    store.getState().updateSettings({ prices });
  });
  const current = parse(inputProps.value);
  const problem = 'problem' in current ? current.problem : null;
  return (
    <div>
      <label htmlFor={id}>{name === 'instance' ? instanceTitle(instances) : title}</label>
      <input
        id={id}
        inputMode="decimal"
        autoComplete="off"
        {...inputProps}
        aria-invalid={problem !== null}
        aria-describedby={`${id}-source`}
      />
      <span>{unit}</span>
      <small id={`${id}-source`}>
        {problem ? <strong>{problem} </strong> : null}
        {overrides[name] === undefined ? null : `The published value is ${value}. `}
        <a href={page.url}>{page.title}</a>
      </small>
    </div>
  );
}
