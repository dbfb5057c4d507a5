import { ChevronDown } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import styles from './rows.module.css';

interface ChoiceProps<T> {
  readonly label: string;
  readonly options: readonly (readonly [T, string])[];
  readonly selected: T;
  choose(option: T): void;
}

/** A setting of which one value counts. */
export function Choice<T>({ label, options, selected, choose }: ChoiceProps<T>) {
  return (
    <label className={styles['row']}>
      {label}
      <select
        value={options.findIndex(([option]) => option === selected)}
        onChange={({ target }) => {
          const option = options[Number(target.value)];
          if (option) choose(option[0]);
        }}
      >
        {options.map(([, text], at) => (
          <option key={text} value={at}>
            {text}
          </option>
        ))}
      </select>
      <ChevronDown aria-hidden="true" />
    </label>
  );
}

interface WrittenProps {
  readonly label: string;
  readonly value: string;
  readonly maxLength?: number;
  readonly placeholder?: string;
  write(value: string): void;
}

/** A setting that is typed. */
export function Written({ label, write, ...field }: WrittenProps) {
  return (
    <label className={styles['row']}>
      {label}
      <input {...field} onChange={({ target }) => write(target.value)} />
    </label>
  );
}

interface FoldProps {
  readonly label: string;
  /** What is chosen in it. */
  readonly value?: string;
  readonly children: ReactNode;
}

/** What takes more room than a row: it is made once somebody opens it. */
export function Fold({ label, value, children }: FoldProps) {
  const [open, setOpen] = useState(false);
  return (
    <details
      className={styles['fold']}
      onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
    >
      <summary className={styles['row']}>
        {label}
        <span>{value}</span>
        <ChevronDown aria-hidden="true" />
      </summary>
      {open ? <div className={styles['inside']}>{children}</div> : null}
    </details>
  );
}

type Parts<K extends string> = Readonly<Record<K, boolean>>;

interface SeveralProps<K extends string> {
  readonly label: string;
  readonly options: readonly (readonly [K, string])[];
  readonly selected: Parts<K>;
  /** What is said while nothing is chosen. */
  readonly none: string;
  readonly children?: ReactNode;
  choose(chosen: Parts<K>): void;
}

/** A setting of which several parts may count. */
export function Several<K extends string>(props: SeveralProps<K>) {
  const { label, options, selected, none, children, choose } = props;
  const checkedLabels = options.filter(([part]) => selected[part]).map(([, each]) => each);
  return (
    <Fold label={label} value={checkedLabels.join(', ') || none}>
      {options.map(([part, each]) => (
        <label key={part} className={styles['check']}>
          <input
            type="checkbox"
            checked={selected[part]}
            onChange={({ target }) => choose({ ...selected, [part]: target.checked })}
          />
          {each}
        </label>
      ))}
      {children}
    </Fold>
  );
}
