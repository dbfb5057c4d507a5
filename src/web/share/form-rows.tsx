import { ChevronDown } from 'lucide-react';
import { type ComponentProps, type ReactNode, useState } from 'react';
import styles from './form-rows.module.css';

interface SelectRowProps<T> {
  readonly label: string;
  readonly options: readonly (readonly [T, string])[];
  readonly selected: T;
  onChange(option: T): void;
}

export function SelectRow<T>({ label, options, selected, onChange }: SelectRowProps<T>) {
  return (
    <label className={styles['row']}>
      {label}
      <select
        value={options.findIndex(([option]) => option === selected)}
        onChange={({ target }) => {
          const option = options[Number(target.value)];
          if (option) onChange(option[0]);
        }}
      >
        {options.map(([, text], index) => (
          <option key={text} value={index}>
            {text}
          </option>
        ))}
      </select>
      <ChevronDown className="icon" aria-hidden="true" />
    </label>
  );
}

interface TextInputRowProps
  extends Pick<ComponentProps<'input'>, 'value' | 'maxLength' | 'placeholder'> {
  readonly label: string;
  onChange(value: string): void;
}

export function TextInputRow({ label, onChange, ...field }: TextInputRowProps) {
  return (
    <label className={styles['row']}>
      {label}
      <input {...field} onChange={({ target }) => onChange(target.value)} />
    </label>
  );
}

interface DisclosureRowProps {
  readonly label: string;
  /** A summary of the current selection, shown next to the label. */
  readonly value?: string;
  readonly children: ReactNode;
}

/** An expandable row. Its children are rendered only while it is open. */
export function DisclosureRow({ label, value, children }: DisclosureRowProps) {
  const [open, setOpen] = useState(false);
  return (
    <details
      className={styles['disclosure']}
      onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
    >
      <summary className={styles['row']}>
        {label}
        <span>{value}</span>
        <ChevronDown className="icon" aria-hidden="true" />
      </summary>
      {open ? <div className={styles['content']}>{children}</div> : null}
    </details>
  );
}

type CheckedOptions<K extends string> = Readonly<Record<K, boolean>>;

interface CheckboxGroupRowProps<K extends string> {
  readonly label: string;
  readonly options: readonly (readonly [K, string])[];
  readonly selected: CheckedOptions<K>;
  /** The summary to show when no option is checked. */
  readonly emptyText: string;
  readonly children?: ReactNode;
  onChange(chosen: CheckedOptions<K>): void;
}

export function CheckboxGroupRow<K extends string>(props: CheckboxGroupRowProps<K>) {
  const { label, options, selected, emptyText, children, onChange } = props;
  const checkedLabels = options.filter(([option]) => selected[option]).map(([, each]) => each);
  return (
    <DisclosureRow label={label} value={checkedLabels.join(', ') || emptyText}>
      {options.map(([option, each]) => (
        <label key={option} className={styles['checkbox']}>
          <input
            type="checkbox"
            checked={selected[option]}
            onChange={({ target }) => onChange({ ...selected, [option]: target.checked })}
          />
          {each}
        </label>
      ))}
      {children}
    </DisclosureRow>
  );
}
